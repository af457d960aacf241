package io.quorate.cli.support.internal.program;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles Ctrl-C, SIGTERM and the end of the terminal, so that a command can stop in order and choose its exit code. The JVM's default
 * would run shutdown hooks while the program continues, and hide which signal it was.
 */
public final class Signals {

    /** Ctrl-C. */
    public static final String INTERRUPT = "INT";

    /** The stop request of service managers. */
    public static final String TERMINATE = "TERM";

    /** The terminal was closed, for example by a broken connection. */
    public static final String HANG_UP = "HUP";

    private static final Logger LOG = LoggerFactory.getLogger(Signals.class);

    private Signals() {}

    /** Calls the handler with the name of each of these signals, on a JVM thread. */
    public static void handle(final Consumer<String> handler) {
        handle(List.of(INTERRUPT, TERMINATE, HANG_UP), handler);
    }

    /** The same for any signals. Those that the system lacks or the JVM needs are skipped. */
    public static void handle(final List<String> names, final Consumer<String> handler) {
        for (final String name : names) {
            try {
                register(name, () -> handler.accept(name));
            } catch (final ReflectiveOperationException e) {
                LOG.info("signal {} cannot be handled here", name, e);
            }
        }
    }

    /** Uses reflection, because javac warns about every use of these classes. */
    private static void register(final String name, final Runnable handler) throws ReflectiveOperationException {
        final Class<?> signalType = Class.forName("sun.misc.Signal");
        final Class<?> handlerType = Class.forName("sun.misc.SignalHandler");
        final InvocationHandler calls = (proxy, method, arguments) -> switch (method.getName()) {
            case "handle" -> {
                handler.run();
                yield null;
            }
            case "equals" -> proxy == arguments[0];
            case "hashCode" -> System.identityHashCode(proxy);
            default -> "handler of signal " + name;
        };
        signalType
                .getMethod("handle", signalType, handlerType)
                .invoke(
                        null,
                        signalType.getConstructor(String.class).newInstance(name),
                        Proxy.newProxyInstance(Signals.class.getClassLoader(), new Class<?>[] {handlerType}, calls));
    }
}
