package io.quorate.jackson;

import com.fasterxml.jackson.databind.PropertyName;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedField;
import com.fasterxml.jackson.databind.introspect.NopAnnotationIntrospector;
import java.lang.reflect.Method;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Shows a reader without Jackson's Kotlin module the fields whose getters it does not recognize. Such a getter has a suffix because it returns a value
 * class, or is named like {@code isPartOf} but returns no Boolean.
 */
final class KotlinFields extends NopAnnotationIntrospector {

    private static final long serialVersionUID = 1L;

    @Override
    public @Nullable PropertyName findNameForDeserialization(final Annotated annotated) {
        return namesOfHidden(annotated).isEmpty() ? null : PropertyName.USE_DEFAULT;
    }

    @Override
    public @Nullable List<PropertyName> findPropertyAliases(final Annotated annotated) {
        final List<PropertyName> names = namesOfHidden(annotated);
        return names.isEmpty() ? null : names;
    }

    private static List<PropertyName> namesOfHidden(final Annotated annotated) {
        if (!(annotated instanceof AnnotatedField field) || !KotlinNames.isKotlin(field.getDeclaringClass())) {
            return List.of();
        }
        return KotlinNames.gettersOf(field.getDeclaringClass(), field.getName())
                .filter(getter -> isHidden(getter, field.getName()))
                .map(getter -> PropertyName.construct(KotlinNames.beanNameOf(getter, field.getName())))
                .toList();
    }

    private static boolean isHidden(final Method getter, final String property) {
        return getter.getName().contains("-") || KotlinNames.isFalseIsGetter(property, getter.getReturnType());
    }
}
