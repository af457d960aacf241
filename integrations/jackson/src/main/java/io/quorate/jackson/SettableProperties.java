package io.quorate.jackson;

import com.fasterxml.jackson.databind.AnnotationIntrospector;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotationIntrospectorPair;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.introspect.NopAnnotationIntrospector;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.BeanPropertyWriter;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Keeps Jackson's Kotlin module from converting a property that is read through a setter or a field. The module would write such a property of a value class
 * or of an unsigned type in the form of that class, but read it as the type that the JVM sees. Without the conversion, the property is written as it is read,
 * and in the same form as by a mapper without the module.
 */
final class SettableProperties {

    private SettableProperties() {}

    /** {@code usual} is the introspector of a mapper without the module. It knows the converters that a class itself declares. */
    static ObjectMapper keepUnconverted(final ObjectMapper withModule, final AnnotationIntrospector usual) {
        final DeserializationConfig reading = withModule.getDeserializationConfig();
        return withModule
                .setAnnotationIntrospector(new Converters(reading.getAnnotationIntrospector(), usual))
                .registerModule(
                        new SimpleModule("quorate-settable-properties").setSerializerModifier(new Marker(reading)));
    }

    /** An introspector sees only the getter. Whether a constructor takes the property depends on the subclass that is written. */
    @Retention(RetentionPolicy.RUNTIME)
    private @interface Settable {}

    @Settable
    private static final class Marker extends BeanSerializerModifier {
        private static final long serialVersionUID = 1L;
        private static final Settable MARK = Marker.class.getAnnotation(Settable.class);

        private final DeserializationConfig reading;

        Marker(final DeserializationConfig reading) {
            this.reading = reading;
        }

        @Override
        public List<BeanPropertyWriter> changeProperties(
                final SerializationConfig config, final BeanDescription bean, final List<BeanPropertyWriter> writers) {
            if (KotlinNames.isKotlin(bean.getBeanClass())) {
                final Set<String> ofConstructor = reading.introspect(bean.getType()).findProperties().stream()
                        .filter(BeanPropertyDefinition::hasConstructorParameter)
                        .map(BeanPropertyDefinition::getName)
                        .collect(Collectors.toSet());
                bean.findProperties().stream()
                        .filter(property -> property.hasGetter() && !ofConstructor.contains(property.getName()))
                        .filter(property -> property.hasSetter() || property.hasField())
                        .forEach(property ->
                                property.getGetter().getAllAnnotations().add(MARK));
            }
            return writers;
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
            return annotated.hasAnnotation(Settable.class)
                    ? usual.findSerializationConverter(annotated)
                    : super.findSerializationConverter(annotated);
        }
    }
}
