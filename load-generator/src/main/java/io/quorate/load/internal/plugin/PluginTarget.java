package io.quorate.load.internal.plugin;

import io.quorate.load.internal.target.ForwardingTarget;
import io.quorate.target.NodeListener;
import io.quorate.target.NodeReporter;
import io.quorate.target.Target;
import io.quorate.target.TargetConfig;
import io.quorate.target.TargetException;
import io.quorate.target.TargetProvider;

/**
 * A plugin's target with what its libraries expect around them: its own class loader as the thread's.
 *
 * <p><b>Allocation.</b> Operations go to the plugin directly.
 */
@SuppressWarnings("try") // the loader is only there to be closed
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
        try (ContextLoader ignored = new ContextLoader(loader)) {
            return new PluginTarget(provider.create(config), config, loader);
        }
    }

    @Override
    public void connect() throws TargetException, InterruptedException {
        try (ContextLoader ignored = new ContextLoader(loader)) {
            target.connect();
        } catch (final RuntimeException | LinkageError e) {
            throw new TargetException("the plugin of " + config.scheme() + ":// has failed: " + e, e);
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
        try (ContextLoader ignored = new ContextLoader(loader)) {
            target.close();
        }
    }
}
