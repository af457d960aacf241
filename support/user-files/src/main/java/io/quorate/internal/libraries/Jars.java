package io.quorate.internal.libraries;

import java.net.URL;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Tells which jars an application has.
 *
 * <p><b>Threads.</b> Any.
 */
public final class Jars {
    /** The innermost one, since Spring Boot keeps jars in a jar. */
    private static final Pattern JAR = Pattern.compile(".*/([^/]+\\.jar)");

    private Jars() {}

    /**
     * {@return the names of the jars with these classes, which usually show their versions; separated by commas}
     *
     * @param classes full names; those that are missing are named so
     */
    public static String of(final ClassLoader loader, final List<String> classes) {
        return classes.stream().map(name -> of(loader, name)).distinct().collect(Collectors.joining(", "));
    }

    /**
     * {@return whether a class is there}
     *
     * @param className its full name
     */
    public static boolean has(final ClassLoader loader, final String className) {
        try {
            Class.forName(className, false, loader);
            return true;
        } catch (final ClassNotFoundException e) {
            return false;
        }
    }

    private static String of(final ClassLoader loader, final String className) {
        final URL place = loader.getResource(className.replace('.', '/') + ".class");
        if (place == null) {
            return "no " + className;
        }
        final Matcher jar = JAR.matcher(place.toString());
        return jar.lookingAt() ? jar.group(1) : place.toString();
    }
}
