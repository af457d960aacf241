package io.quorate.load.internal.plugin;

import java.util.Set;

/** What plugins see of this program: the JDK, the API of targets and the slf4j API. Everything else may be there in other versions. */
final class SharedClasses extends ClassLoader {

    static {
        registerAsParallelCapable();
    }

    private static final Set<String> TARGET_API = Set.of("io.quorate.target.", "io.quorate.target.internal.");
    private static final String SLF4J = "org.slf4j.";

    SharedClasses() {
        super("quorate-shared", ClassLoader.getPlatformClassLoader());
    }

    @Override
    protected Class<?> findClass(final String name) throws ClassNotFoundException {
        final boolean isTargetApi = TARGET_API.contains(name.substring(0, name.lastIndexOf('.') + 1));
        if (isTargetApi || name.startsWith(SLF4J)) {
            return Class.forName(name, false, SharedClasses.class.getClassLoader());
        }
        throw new ClassNotFoundException(name);
    }
}
