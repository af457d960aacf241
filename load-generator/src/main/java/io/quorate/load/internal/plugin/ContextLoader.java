package io.quorate.load.internal.plugin;

/** Makes a plugin's class loader that of the current thread, until it is closed. The plugin's libraries find their resources by it. */
final class ContextLoader implements AutoCloseable {
    private final Thread thread = Thread.currentThread();
    private final ClassLoader before = thread.getContextClassLoader();

    ContextLoader(final ClassLoader loader) {
        thread.setContextClassLoader(loader);
    }

    @Override
    public void close() {
        thread.setContextClassLoader(before);
    }
}
