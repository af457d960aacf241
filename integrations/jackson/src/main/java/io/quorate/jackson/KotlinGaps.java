package io.quorate.jackson;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.deser.BeanDeserializer;
import com.fasterxml.jackson.databind.deser.DefaultDeserializationContext;
import com.fasterxml.jackson.databind.deser.ValueInstantiator;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.jsontype.NamedType;
import com.fasterxml.jackson.databind.ser.BeanSerializer;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What a mapper without Jackson's Kotlin module would lose of the Kotlin classes in a value. It asks Jackson about the declared types, and makes no instances.
 * It does not judge a class with a serializer or deserializer of its own, an ignored property, or one that is computed.
 */
final class KotlinGaps {

    private final ObjectMapper mapper;
    private final Set<JavaType> seenTypes = new HashSet<>();
    private final Set<Class<?>> seen = new HashSet<>();
    private final List<String> unreadable = new ArrayList<>();
    private boolean needsModule;

    KotlinGaps(final ObjectMapper mapper, final Class<?> type) {
        this.mapper = mapper;
        visit(mapper.constructType(type));
    }

    /** What is written but cannot be read back, for people. */
    List<String> unreadable() {
        return unreadable;
    }

    /** Whether anything would be lost. That includes a property such as {@code isPartOf} that is no Boolean, which Jackson does not even write. */
    boolean exist() {
        return needsModule || !unreadable.isEmpty();
    }

    private void visit(final JavaType type) {
        if (!seenTypes.add(type)) {
            return;
        }
        if (type.getContentType() != null) {
            visit(type.getContentType());
            return;
        }
        type.getBindings().getTypeParameters().forEach(this::visit);
        final Class<?> raw = type.getRawClass();
        if (raw.isPrimitive() || raw.isEnum() || raw.getName().startsWith("java.") || !seen.add(raw)) {
            return;
        }
        try {
            visitClass(type);
        } catch (final JsonMappingException | IllegalArgumentException | LinkageError e) {
            // The module may mend that. If not, Jackson reports it when a value has this class.
            needsModule |= KotlinNames.isKotlin(raw);
        }
    }

    private void visitClass(final JavaType type) throws JsonMappingException {
        final BeanDescription writing = mapper.getSerializationConfig().introspect(type);
        final Collection<NamedType> subtypes = mapper.getSubtypeResolver()
                .collectAndResolveSubtypesByClass(mapper.getSerializationConfig(), writing.getClassInfo());
        subtypes.forEach(subtype -> visit(mapper.constructType(subtype.getType())));
        final boolean isBase = subtypes.stream()
                .map(NamedType::getType)
                .anyMatch(subtype -> subtype != type.getRawClass() && type.isTypeOrSuperTypeOf(subtype));
        if (!(mapper.getSerializerProviderInstance().findValueSerializer(type) instanceof BeanSerializer serializer)) {
            return;
        }
        final DefaultDeserializationContext context = ((DefaultDeserializationContext)
                        mapper.getDeserializationContext())
                .createDummyInstance(mapper.getDeserializationConfig());
        if (!(context.findNonContextualValueDeserializer(type) instanceof BeanDeserializer deserializer)
                || deserializer.getValueInstantiator().canCreateUsingDelegate()) {
            return;
        }
        final Set<String> written = new HashSet<>();
        serializer.properties().forEachRemaining(property -> written.add(property.getName()));
        final BeanDescription reading = mapper.getDeserializationConfig().introspect(type);
        final Set<String> ignored = ignoredIn(reading);
        final List<BeanPropertyDefinition> read = reading.findProperties().stream()
                .filter(property -> property.getMutator() != null && !ignored.contains(property.getName()))
                .toList();
        for (final BeanPropertyDefinition property : read) {
            if (written.contains(property.getName()) && !isConverted(property.getMutator())) {
                visit(property.getPrimaryType());
            }
        }
        // A base class may never be stored itself, and its subtypes are judged with what they inherit.
        if (KotlinNames.isKotlin(type.getRawClass()) && !isBase) {
            final ValueInstantiator creators = deserializer.getValueInstantiator();
            final boolean feedsConstructor = creators.canCreateFromObjectWith()
                    && Arrays.stream(creators.getFromObjectArguments(mapper.getDeserializationConfig()))
                            .allMatch(argument -> written.contains(argument.getName()));
            read.forEach(property -> written.remove(property.getName()));
            written.removeIf(name -> ignored.contains(name)
                    || deserializer.findProperty(name) != null
                    || reading.findAnySetterAccessor() != null);
            judge(
                    type.getRawClass(),
                    creators,
                    feedsConstructor,
                    writing.findProperties().stream()
                            .filter(property -> written.contains(property.getName()))
                            .filter(property -> !ignored.contains(property.getInternalName()) && !isReadOnly(property))
                            .toList());
        }
    }

    private Set<String> ignoredIn(final BeanDescription reading) {
        final Set<String> ignored = new HashSet<>(reading.getIgnoredPropertyNames());
        final JsonIgnoreProperties.Value ofClass = mapper.getDeserializationConfig()
                .getDefaultPropertyIgnorals(reading.getBeanClass(), reading.getClassInfo());
        if (ofClass != null) {
            ignored.addAll(ofClass.findIgnoredForDeserialization());
        }
        return ignored;
    }

    private static boolean isReadOnly(final BeanPropertyDefinition property) {
        final JsonProperty annotation = property.getAccessor().getAnnotation(JsonProperty.class);
        return annotation != null && annotation.access() == JsonProperty.Access.READ_ONLY;
    }

    /** Whether an annotation changes what becomes of the property's declared type. */
    private static boolean isConverted(final AnnotatedMember member) {
        return member.hasAnnotation(JsonDeserialize.class) || member.hasAnnotation(JsonIgnoreProperties.class);
    }

    private void judge(
            final Class<?> type,
            final ValueInstantiator creators,
            final boolean feedsConstructor,
            final List<BeanPropertyDefinition> unread) {
        if (!creators.canCreateUsingDefault() && !creators.canCreateFromObjectWith()) {
            unreadable.add(type.getName() + " has no constructor that Jackson can call");
            return;
        }
        // Without a parameter to pass on, a class gives constants to its superclass.
        final boolean passesOn = Arrays.stream(type.getDeclaredConstructors())
                .anyMatch(constructor -> !constructor.isSynthetic()
                        && constructor.getParameterCount() > countTakenBy(constructor, fieldsOf(type)));
        final List<Field> state = Stream.<Class<?>>iterate(
                        type, each -> each != null && KotlinNames.isKotlin(each), Class::getSuperclass)
                .flatMap(KotlinGaps::stateOf)
                .filter(field -> !Modifier.isFinal(field.getModifiers())
                        || (!feedsConstructor && (passesOn || field.getDeclaringClass() == type)))
                .toList();
        final Set<String> stored = state.stream()
                .map(field -> KotlinNames.beanNameOf(type, field.getName()))
                .collect(Collectors.toSet());
        unread.stream()
                // The getter of a value class has a suffix.
                .filter(property -> stored.contains(property.getInternalName().replaceFirst("-.*", "")))
                .forEach(property ->
                        unreadable.add(type.getName() + " would lose its property \"" + property.getName() + '"'));
        needsModule |= state.stream().anyMatch(field -> KotlinNames.isFalseIsGetter(field.getName(), field.getType()));
    }

    /** The fields that can change, and those of the constructor. Any other is a constant, or is computed from those. */
    private static Stream<Field> stateOf(final Class<?> type) {
        final List<Field> fields = fieldsOf(type);
        final int ofConstructor = Arrays.stream(type.getDeclaredConstructors())
                .filter(constructor -> !constructor.isSynthetic())
                .mapToInt(constructor -> countTakenBy(constructor, fields))
                .max()
                .orElse(0);
        return IntStream.range(0, fields.size())
                .filter(i ->
                        i < ofConstructor || !Modifier.isFinal(fields.get(i).getModifiers()))
                .mapToObj(fields::get)
                .filter(field -> !Modifier.isTransient(field.getModifiers()));
    }

    private static List<Field> fieldsOf(final Class<?> type) {
        return Arrays.stream(type.getDeclaredFields())
                .filter(field -> !Modifier.isStatic(field.getModifiers()))
                .toList();
    }

    /** Kotlin declares the properties of a constructor first, in its order. */
    private static int countTakenBy(final Constructor<?> constructor, final List<Field> fields) {
        int taken = 0;
        for (final Class<?> parameter : constructor.getParameterTypes()) {
            taken += taken < fields.size() && fields.get(taken).getType() == parameter ? 1 : 0;
        }
        return taken;
    }
}
