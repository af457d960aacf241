package io.quorate.session;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Whom a session belongs to: its namespace, the applications of one name, or those of one main class.
 *
 * <p>It is stored as attributes, which an older release reads and keeps. The texts are in their names and not in their values, since
 * such a release may copy an attribute with any serializer. 0.10.0 refuses a name other than its own, so the namespace, which the
 * key has already, goes without a name, and a main class stands beside the empty one.
 *
 * @param name null for the namespace; empty for an application without a name
 * @param mainClass of an application without a name; null if 0.10.0 has created the session
 */
record Owner(@Nullable String name, @Nullable String mainClass) {
    static final Owner NAMESPACE = new Owner(null, null);

    private static final String NAME = "io.quorate.session.OWNER:";
    private static final String MAIN_CLASS = "io.quorate.session.MAIN_CLASS:";

    Owner {
        // At a login, 0.10.0 replaces the name and leaves the former owner's main class behind.
        mainClass = "".equals(name) ? mainClass : null;
    }

    static boolean isAttribute(final String attribute) {
        return attribute.startsWith(NAME) || attribute.startsWith(MAIN_CLASS);
    }

    static Owner in(final Map<String, byte[]> attributes) {
        return new Owner(textAfter(NAME, attributes), textAfter(MAIN_CLASS, attributes));
    }

    private static @Nullable String textAfter(final String prefix, final Map<String, byte[]> attributes) {
        return attributes.keySet().stream()
                .filter(attribute -> attribute.startsWith(prefix))
                .map(attribute -> attribute.substring(prefix.length()))
                .findFirst()
                .orElse(null);
    }

    List<String> attributes() {
        return Stream.concat(
                        Stream.ofNullable(name).map(NAME::concat),
                        Stream.ofNullable(mainClass).map(MAIN_CLASS::concat))
                .toList();
    }
}
