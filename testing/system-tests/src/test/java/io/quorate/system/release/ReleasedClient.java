package io.quorate.system.release;

import io.quorate.testkit.check.Operation;
import io.quorate.testkit.check.Operation.End;
import io.quorate.testkit.check.Operation.Kind;
import io.quorate.version.Version;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** The client library in the jar of a program, loaded beside today's, so that the operations of both go into one history with one clock. */
final class ReleasedClient implements AutoCloseable {

    /**
     * No loader is ever closed or collected. Threads of the library still load classes while they end. And when the JVM unloads one copy of
     * Netty's native library, that copy unregisters the native methods of today's classes, which later tests in this JVM need.
     */
    private static final Map<Path, ClassLoader> LOADERS = new HashMap<>();

    private final Object client;
    private volatile String lastError = "";

    private ReleasedClient(final Object client) {
        this.client = client;
    }

    static ReleasedClient connect(final Path jar, final String target, final boolean onRedis, final Duration timeout)
            throws IOException, ReflectiveOperationException {
        return new ReleasedClient(load(jar, ClientOfAnyRelease.class, target, onRedis, timeout));
    }

    /** Calls the only constructor of a test's class, which then uses the library in the jar. */
    static Object load(final Path jar, final Class<?> type, final Object... arguments)
            throws IOException, ReflectiveOperationException {
        final ClassLoader loader = loaderOf(jar);
        final Thread thread = Thread.currentThread();
        final ClassLoader before = thread.getContextClassLoader();
        // The library's threads inherit it, and look for services with it.
        thread.setContextClassLoader(loader);
        try {
            return loader.loadClass(type.getName()).getConstructors()[0].newInstance(arguments);
        } catch (final InvocationTargetException e) {
            throw new IOException("the client of " + jar + " cannot connect: " + e.getCause(), e);
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    private static synchronized ClassLoader loaderOf(final Path jar) throws IOException {
        final URL[] path = {
            jar.toUri().toURL(),
            ReleasedClient.class.getProtectionDomain().getCodeSource().getLocation()
        };
        return LOADERS.computeIfAbsent(jar, key -> new URLClassLoader(path, ClassLoader.getPlatformClassLoader()));
    }

    @SuppressWarnings("unchecked") // that is what ClientOfAnyRelease implements
    Operation call(final int process, final Kind kind, final String key, final @Nullable String value) {
        final long invokedNs = System.nanoTime();
        final Map<String, Object> answer = ((Function<List<String>, Map<String, Object>>) client)
                .apply(List.of(kind.name(), key, String.valueOf(value)));
        final long endedNs = System.nanoTime();
        if (answer.get("error") instanceof String error) {
            lastError = error;
        }
        final Version version =
                answer.get("timestamp") instanceof Long timestamp && answer.get("writer") instanceof Long writer
                        ? new Version(timestamp, writer)
                        : null;
        final String seen = kind == Kind.GET ? (String) answer.get("value") : value;
        return new Operation(
                process, key, kind, seen, version, invokedNs, endedNs, End.valueOf(String.valueOf(answer.get("end"))));
    }

    @SuppressWarnings("unchecked") // as above
    void takeTurn(final LongConsumer tokens, final LongConsumer counts) {
        ((BiConsumer<LongConsumer, LongConsumer>) client).accept(tokens, counts);
    }

    boolean reachesAllNodes() {
        return ((BooleanSupplier) client).getAsBoolean();
    }

    String lastError() {
        return lastError;
    }

    @Override
    public void close() {
        try {
            ((AutoCloseable) client).close();
        } catch (final Exception e) {
            throw new IllegalStateException(e);
        }
    }
}
