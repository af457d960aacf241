package io.quorate.load.internal.plugin;

/** What plugins see of this program: the JDK, the API of targets and the slf4j API. Everything else may be there in other versions. */
final class SharedClasses extends ClassLoader {

    static {
        registerAsParallelCapable();
    }

    private static final String TARGET_API = "io.quorate.target.";
    private static final String SLF4J = "org.slf4j.";

    SharedClasses() {
        super("quorate-shared", ClassLoader.getPlatformClassLoader());
    }

    @Override
    protected Class<?> findClass(final String name) throws ClassNotFoundException {
        final boolean isTargetApi = name.startsWith(TARGET_API) && name.indexOf('.', TARGET_API.length()) < 0;
        if (isTargetApi || name.startsWith(SLF4J)) {
            return Class.forName(name, false, SharedClasses.class.getClassLoader());
        }
        throw new ClassNotFoundException(name);
    }
}
