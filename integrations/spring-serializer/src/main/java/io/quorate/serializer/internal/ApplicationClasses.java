package io.quorate.serializer.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;

/** Finds the application's own classes, which need no setting. */
final class ApplicationClasses {
    /** An application in one of these packages shares it with libraries, and so with gadget classes. */
    private static final Set<String> SHARED =
            Set.of("ch", "com", "io", "net", "org", "com.sun", "org.apache", "org.springframework");

    private ApplicationClasses() {}

    /** Patterns for the packages below the application's class, and for its session-scoped beans. */
    static List<String> patternsOf(final ConfigurableListableBeanFactory beans) {
        final List<String> patterns = new ArrayList<>();
        if (AutoConfigurationPackages.has(beans)) {
            AutoConfigurationPackages.get(beans)
                    .forEach(name -> patterns.add(name + (SHARED.contains(name) ? ".*" : ".**")));
        }
        for (final String name : beans.getBeanDefinitionNames()) {
            final Class<?> type =
                    "session".equals(beans.getBeanDefinition(name).getScope()) ? beans.getType(name, false) : null;
            if (type != null) {
                patterns.add(type.getName());
            }
        }
        return patterns;
    }
}
