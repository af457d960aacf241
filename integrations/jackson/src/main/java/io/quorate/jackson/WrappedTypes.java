package io.quorate.jackson;

import com.fasterxml.jackson.databind.AnnotationIntrospector;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBase;
import com.fasterxml.jackson.databind.deser.DefaultDeserializationContext;
import com.fasterxml.jackson.databind.deser.SettableBeanProperty;
import com.fasterxml.jackson.databind.deser.ValueInstantiator;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedMethod;
import com.fasterxml.jackson.databind.introspect.AnnotationIntrospectorPair;
import com.fasterxml.jackson.databind.introspect.NopAnnotationIntrospector;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.BeanPropertyWriter;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes a property whose type is a value class, or unsigned, in the form in which it is read. Jackson's Kotlin module always converts such a property to its
 * value class when it writes. But it reads the wrapped type if the property goes to a setter, to a field, or to a parameter of the wrapped type. Without the
 * conversion, such a property also has the same form as with a mapper that lacks the module.
 */
final class WrappedTypes {

    private WrappedTypes() {}

    /** {@code usual} is the introspector of a mapper without the module. It knows the converters that a class itself declares. */
    static void writeAsRead(final ObjectMapper withModule, final AnnotationIntrospector usual) {
        final ObjectMapper reading = withModule.copy();
        withModule
                .setAnnotationIntrospector(
                        new Converters(withModule.getSerializationConfig().getAnnotationIntrospector(), usual))
                .registerModule(new SimpleModule("quorate-wrapped-types").setSerializerModifier(new Marker(reading)));
    }

    /** The getter of a value class has a suffix, unless {@code @JvmName} has removed that. Jackson alone then writes the wrapped type under the right name. */
    private static boolean hasPlainName(final Annotated getter) {
        return !getter.getName().contains("-");
    }

    /** An introspector sees only the getter. How the property is read depends on the subclass that is written. */
    @Retention(RetentionPolicy.RUNTIME)
    private @interface Unconverted {}

    @Unconverted
    private static final class Marker extends BeanSerializerModifier {
        private static final long serialVersionUID = 1L;
        private static final Unconverted MARK = Marker.class.getAnnotation(Unconverted.class);

        private final ObjectMapper reading;

        Marker(final ObjectMapper reading) {
            this.reading = reading;
        }

        @Override
        public List<BeanPropertyWriter> changeProperties(
                final SerializationConfig config, final BeanDescription bean, final List<BeanPropertyWriter> writers) {
            if (!KotlinSupport.isKotlin(bean.getBeanClass())) {
                return writers;
            }
            final BeanDeserializerBase reader = readerOf(bean.getType());
            for (final BeanPropertyWriter writer : writers) {
                final SettableBeanProperty read = reader == null ? null : reader.findProperty(writer.getName());
                if (writer.getMember() instanceof AnnotatedMethod getter
                        && (read == null ? hasPlainName(getter) : read.getType().hasRawClass(getter.getRawType()))) {
                    getter.getAllAnnotations().add(MARK);
                }
            }
            return writers;
        }

        /** What reads the properties of the type, or those of its builder or its delegate; null if Jackson does not know them. */
        private @Nullable BeanDeserializerBase readerOf(final JavaType type) {
            final BeanDeserializerBase reader = beanReaderOf(type);
            if (reader == null) {
                return null;
            }
            final ValueInstantiator creators = reader.getValueInstantiator();
            return creators.canCreateUsingDelegate()
                    ? beanReaderOf(creators.getDelegateType(reading.getDeserializationConfig()))
                    : reader;
        }

        private @Nullable BeanDeserializerBase beanReaderOf(final JavaType type) {
            final DefaultDeserializationContext context = ((DefaultDeserializationContext)
                            reading.getDeserializationContext())
                    .createDummyInstance(reading.getDeserializationConfig());
            try {
                return context.findNonContextualValueDeserializer(type) instanceof BeanDeserializerBase reader
                        ? reader
                        : null;
            } catch (final JsonMappingException | IllegalArgumentException e) {
                // A program may only write such values.
                return null;
            }
        }
    }

    private static final class Converters extends AnnotationIntrospectorPair {
        private static final long serialVersionUID = 1L;

        private final AnnotationIntrospector usual;

        Converters(final AnnotationIntrospector all, final AnnotationIntrospector usual) {
            super(all, NopAnnotationIntrospector.instance);
            this.usual = usual;
        }

        @Override
        public @Nullable Object findSerializationConverter(final Annotated annotated) {
            // Jackson sets up a property's own serializer before the property can be marked.
            final boolean hasOwnSerializer = annotated instanceof AnnotatedMethod
                    && hasPlainName(annotated)
                    && usual.findSerializer(annotated) != null;
            return hasOwnSerializer || annotated.hasAnnotation(Unconverted.class)
                    ? usual.findSerializationConverter(annotated)
                    : super.findSerializationConverter(annotated);
        }
    }
}
