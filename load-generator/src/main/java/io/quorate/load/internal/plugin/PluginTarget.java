package io.quorate.load.internal.plugin;

import io.quorate.load.internal.target.ForwardingTarget;
import io.quorate.target.NodeListener;
import io.quorate.target.NodeReporter;
import io.quorate.target.Target;
import io.quorate.target.TargetConfig;
import io.quorate.target.TargetException;
import io.quorate.target.TargetProvider;
import java.util.function.Supplier;

/**
 * A plugin's target with what its libraries expect around them: its own class loader as the thread's.
 *
 * <p><b>Allocation.</b> Operations go to the plugin directly.
 */
final class PluginTarget extends ForwardingTarget implements NodeReporter {

    private final Target target;
    private final TargetConfig config;
    private final ClassLoader loader;

    private PluginTarget(final Target target, final TargetConfig config, final ClassLoader loader) {
        super(target);
        this.target = target;
        this.config = config;
        this.loader = loader;
    }

    static Target create(final TargetProvider provider, final TargetConfig config) {
        final ClassLoader loader = provider.getClass().getClassLoader();
        return new PluginTarget(within(loader, () -> provider.create(config)), config, loader);
    }

    private static <T> T within(final ClassLoader loader, final Supplier<T> action) {
        final Thread thread = Thread.currentThread();
        final ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(loader);
        try {
            return action.get();
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    @Override
    public void connect() throws TargetException, InterruptedException {
        final Thread thread = Thread.currentThread();
        final ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(loader);
        try {
            target.connect();
        } catch (final RuntimeException | LinkageError e) {
            throw new TargetException("the plugin of " + config.scheme() + ":// has failed: " + e, e);
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    @Override
    public void reportTo(final NodeListener listener) {
        if (target instanceof NodeReporter reporter) {
            reporter.reportTo(listener);
        }
    }

    @Override
    public void close() {
        within(loader, () -> {
            target.close();
            return target;
        });
    }
}
