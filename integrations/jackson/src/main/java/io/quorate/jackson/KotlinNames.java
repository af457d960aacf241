package io.quorate.jackson;

import com.fasterxml.jackson.databind.AnnotationIntrospector;
import com.fasterxml.jackson.databind.PropertyName;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.introspect.AnnotatedField;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.AnnotatedMethod;
import com.fasterxml.jackson.databind.introspect.AnnotatedParameter;
import com.fasterxml.jackson.databind.introspect.AnnotationIntrospectorPair;
import com.fasterxml.jackson.databind.introspect.NopAnnotationIntrospector;
import com.fasterxml.jackson.databind.introspect.PotentialCreator;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * Gives the properties of Kotlin classes the names that Jackson derives from their getters, such as {@code locked} for {@code isLocked}. Those are the names
 * without Jackson's Kotlin module, so stored values stay readable with and without it.
 */
final class KotlinNames extends AnnotationIntrospectorPair {

    private static final long serialVersionUID = 1L;
    private static final String IS = "is";
    private static final String GET = "get";
    private static final String SET = "set";

    /** {@code others} include those of the Kotlin module, which knows the names of constructor parameters. */
    KotlinNames(final AnnotationIntrospector others) {
        super(others, NopAnnotationIntrospector.instance);
    }

    @Override
    public @Nullable String findImplicitPropertyName(final AnnotatedMember member) {
        final String name = super.findImplicitPropertyName(member);
        if (!KotlinSupport.isKotlin(member.getDeclaringClass())) {
            return name;
        }
        if (name == null) {
            return member instanceof AnnotatedField ? beanNameOf(member.getDeclaringClass(), member.getName()) : null;
        }
        return beanNameOf(member.getDeclaringClass(), name);
    }

    /** The module would call the primary constructor also if that takes something other than stored properties, and the class has one for Jackson. */
    @Override
    public @Nullable PotentialCreator findDefaultCreator(
            final MapperConfig<?> config,
            final AnnotatedClass type,
            final List<PotentialCreator> constructors,
            final List<PotentialCreator> factories) {
        final PotentialCreator primary = super.findDefaultCreator(config, type, constructors, factories);
        if (primary == null || type.getDefaultConstructor() == null) {
            return primary;
        }
        final boolean takesProperties = IntStream.range(0, primary.paramCount())
                .mapToObj(index -> super.findImplicitPropertyName(primary.param(index)))
                .allMatch(name -> name == null || hasProperty(type, name));
        return takesProperties ? primary : null;
    }

    private static boolean hasProperty(final AnnotatedClass type, final String name) {
        return gettersOf(type.getRawType(), name).findAny().isPresent()
                || StreamSupport.stream(type.fields().spliterator(), false)
                        .anyMatch(field -> field.getName().equals(name));
    }

    /** The Kotlin module would link the field of an is-getter under the getter's name. Here it has its name already. */
    @Override
    public @Nullable PropertyName findRenameByField(
            final MapperConfig<?> config, final AnnotatedField field, final PropertyName implicitName) {
        return null;
    }

    /**
     * Without the module, Jackson does not see an annotation on a constructor parameter when it writes. It also takes the suffix that the getter of a value class has
     * for a part of the name.
     */
    @Override
    public @Nullable List<PropertyName> findPropertyAliases(final Annotated annotated) {
        final List<PropertyName> declared = super.findPropertyAliases(annotated);
        if (declared == null
                && annotated instanceof AnnotatedMethod method
                && KotlinSupport.isKotlin(method.getDeclaringClass())) {
            return aliasesOfSetter(method);
        }
        if (!(annotated instanceof AnnotatedParameter parameter)
                || !KotlinSupport.isKotlin(parameter.getDeclaringClass())) {
            return declared;
        }
        final String name = super.findImplicitPropertyName(parameter);
        if (name == null) {
            return declared;
        }
        final Stream<PropertyName> written = gettersOf(parameter.getDeclaringClass(), name)
                .map(getter -> PropertyName.construct(beanNameOf(getter, name)));
        return Stream.concat(Objects.requireNonNullElse(declared, List.<PropertyName>of()).stream(), written)
                .toList();
    }

    /** A delegated {@code isPartOf} has no field, so it is read only through {@code setPartOf}. */
    private static @Nullable List<PropertyName> aliasesOfSetter(final AnnotatedMethod method) {
        if (method.getParameterCount() != 1 || !method.getName().startsWith(SET)) {
            return null;
        }
        final String property = IS + method.getName().substring(SET.length());
        final boolean isHidden = gettersOf(method.getDeclaringClass(), property)
                .anyMatch(getter -> isFalseIsGetter(property, getter.getReturnType()));
        return isHidden ? List.of(PropertyName.construct(property)) : null;
    }

    /** The name in JSON of a property of a Kotlin class, unless an annotation changes it. */
    private static String beanNameOf(final Class<?> type, final String property) {
        return gettersOf(type, property)
                .filter(getter -> !getter.getName().contains("-"))
                .map(getter -> beanNameOf(getter, property))
                .findFirst()
                .orElse(property);
    }

    /** Whether a property is named like {@code isPartOf} but is no Boolean, so that Jackson alone does not see its getter. */
    private static boolean isFalseIsGetter(final String property, final Class<?> type) {
        return hasIsPrefix(property) && type != boolean.class && type != Boolean.class;
    }

    private static boolean hasIsPrefix(final String property) {
        return property.length() > IS.length()
                && property.startsWith(IS)
                && !Character.isLowerCase(property.charAt(IS.length()));
    }

    private static Stream<Method> gettersOf(final Class<?> type, final String property) {
        final String name = hasIsPrefix(property) || property.isEmpty()
                ? property
                : GET + Character.toUpperCase(property.charAt(0)) + property.substring(1);
        return Arrays.stream(type.getMethods())
                .filter(method -> method.getParameterCount() == 0)
                .filter(method ->
                        method.getName().equals(name) || method.getName().startsWith(name + "-"));
    }

    /** Jackson drops the prefix, and makes all leading capitals small. A method that it does not take for a getter keeps its name. */
    private static String beanNameOf(final Method getter, final String property) {
        if (isFalseIsGetter(property, getter.getReturnType())) {
            return getter.getName();
        }
        final char[] name = getter.getName()
                .substring((hasIsPrefix(property) ? IS : GET).length())
                .toCharArray();
        for (int i = 0; i < name.length && Character.toLowerCase(name[i]) != name[i]; i++) {
            name[i] = Character.toLowerCase(name[i]);
        }
        return new String(name);
    }
}
