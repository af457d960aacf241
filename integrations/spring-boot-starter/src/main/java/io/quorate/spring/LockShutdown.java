package io.quorate.spring;

import io.quorate.QuorateClient;
import io.quorate.metrics.ClientListener;
import io.quorate.shedlock.QuorateLockProvider;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanNameAware;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.scheduling.concurrent.ExecutorConfigurationSupport;

/**
 * Lets a job that ends during the shutdown release its lock, whatever has scheduled it.
 *
 * <ol>
 *   <li>When the schedulers have stopped, it waits for the jobs, while the beans that they use still work. With virtual threads, nobody else waits.
 *   <li>It has the client destroyed last, because some schedulers await or interrupt their jobs only when they are destroyed.
 *   <li>It gives interrupted jobs a moment, and logs the locks that are left.
 * </ol>
 */
@SuppressWarnings("checkstyle:Clock") // never simulated
final class LockShutdown
        implements SmartLifecycle, ApplicationListener<ContextClosedEvent>, BeanNameAware, DisposableBean {
    private static final Logger LOG = LoggerFactory.getLogger(LockShutdown.class);
    private static final Duration AFTER_INTERRUPT = Duration.ofSeconds(3);

    /** A client uses beans of these types. Spring does not know that of those that come by an ObjectProvider. */
    private static final List<Class<?>> CLIENT_PARTS = List.of(
            QuorateClient.class,
            QuorateClientCustomizer.class,
            ClientListener.class,
            QuorateAutoConfiguration.TestCluster.class,
            PackagedFiles.class);

    private final ConfigurableApplicationContext context;
    private final ConfigurableListableBeanFactory beans;
    private final Duration timeout;
    private final List<QuorateClient> clients = new ArrayList<>();
    private String ownName = "";
    private volatile boolean isRunning;

    /** Null until the context closes. It may also stop and start again. */
    private @Nullable Long closedNs;

    LockShutdown(final ConfigurableApplicationContext context, final Duration timeout) {
        this.context = context;
        this.beans = context.getBeanFactory();
        this.timeout = timeout;
    }

    @Override
    public void setBeanName(final String name) {
        ownName = name;
    }

    @Override
    public int getPhase() {
        return ExecutorConfigurationSupport.DEFAULT_PHASE - 1;
    }

    @Override
    public void start() {
        isRunning = true;
    }

    @Override
    public boolean isRunning() {
        return isRunning;
    }

    @Override
    public boolean supportsAsyncExecution() {
        return false;
    }

    @Override
    public void onApplicationEvent(final ContextClosedEvent event) {
        if (context.equals(event.getApplicationContext())) {
            closedNs = System.nanoTime();
            // Spring does not stop a context twice.
            if (!isRunning) {
                stop();
            }
        }
    }

    @Override
    public void stop() {
        isRunning = false;
        if (closedNs == null) {
            return;
        }
        for (final String name : beans.getBeanNamesForType(QuorateClient.class, false, false)) {
            if (beans.getSingleton(name) instanceof QuorateClient client) {
                clients.add(client);
                awaitJobs(client, timeout.minusNanos(System.nanoTime() - closedNs));
            }
        }
        destroyOthersFirst();
    }

    private static void awaitJobs(final QuorateClient client, final Duration left) {
        final List<String> held = QuorateLockProvider.awaitUnlocks(client, Duration.ZERO);
        if (!held.isEmpty() && !left.isNegative()) {
            LOG.info("waiting up to {} ms for the jobs that hold the locks {}", left.toMillis(), held);
            QuorateLockProvider.awaitUnlocks(client, left);
        }
    }

    private void destroyOthersFirst() {
        final Set<String> needed = new HashSet<>();
        addWithDependencies(needed, ownName);
        CLIENT_PARTS.forEach(type -> addWithDependencies(needed, beans.getBeanNamesForType(type, false, false)));
        // From the newest to the oldest, which is Spring's own order.
        final String[] all = beans.getSingletonNames();
        for (int i = all.length - 1; i >= 0; i--) {
            if (!needed.contains(all[i])) {
                beans.registerDependentBean(ownName, all[i]);
            }
        }
        needed.remove(ownName);
        needed.forEach(name -> beans.registerDependentBean(name, ownName));
    }

    private void addWithDependencies(final Set<String> found, final String... names) {
        for (final String name : names) {
            if (found.add(name)) {
                addWithDependencies(found, beans.getDependenciesForBean(name));
            }
        }
    }

    @Override
    public void destroy() {
        for (final QuorateClient client : clients) {
            for (final String name : QuorateLockProvider.awaitUnlocks(client, AFTER_INTERRUPT)) {
                LOG.warn(
                        "the lock {} stays until its lockAtMostFor, since its job has not released it by the end of the shutdown:"
                                + " to wait longer, raise quorate.lock.shutdown-timeout",
                        name);
            }
        }
    }
}
