package io.quorate.load.plugin;

import io.quorate.target.Capabilities;
import io.quorate.target.Eviction;
import io.quorate.target.NodeListener;
import io.quorate.target.NodeReporter;
import io.quorate.target.Promise;
import io.quorate.target.ServerSpace;
import io.quorate.target.Target;
import io.quorate.target.TargetConfig;
import io.quorate.target.TargetException;
import io.quorate.target.TargetProvider;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * A plugin's target with what its libraries expect around them: its own class loader as the thread's.
 *
 * <p><b>Allocation.</b> Operations go to the plugin directly.
 */
final class PluginTarget implements Target, NodeReporter {

    private final Target target;
    private final TargetConfig config;
    private final ClassLoader loader;

    private PluginTarget(final Target target, final TargetConfig config, final ClassLoader loader) {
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
    public Capabilities capabilities() {
        return target.capabilities();
    }

    @Override
    public Promise promise() {
        return target.promise();
    }

    @Override
    public Eviction eviction() {
        return target.eviction();
    }

    @Override
    public List<ServerSpace> space() {
        return target.space();
    }

    @Override
    public Map<String, String> facts() {
        return target.facts();
    }

    @Override
    public boolean hasCounters() {
        return target.hasCounters();
    }

    @Override
    public boolean hasLocks() {
        return target.hasLocks();
    }

    @Override
    public boolean hasRateLimits() {
        return target.hasRateLimits();
    }

    @Override
    public boolean hasTtls() {
        return target.hasTtls();
    }

    @Override
    public boolean hasMultiGets() {
        return target.hasMultiGets();
    }

    @Override
    public void reportTo(final NodeListener listener) {
        if (target instanceof NodeReporter reporter) {
            reporter.reportTo(listener);
        }
    }

    @Override
    public Call newCall(final Completion completion) {
        return target.newCall(completion);
    }

    @Override
    public void close() {
        within(loader, () -> {
            target.close();
            return target;
        });
    }
}
