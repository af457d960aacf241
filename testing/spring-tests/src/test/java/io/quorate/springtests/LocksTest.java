package io.quorate.springtests;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.QuorateClient;
import io.quorate.metrics.Counter;
import io.quorate.shedlock.QuorateLockProvider;
import io.quorate.spring.QuorateAutoConfiguration;
import io.quorate.spring.QuorateLockAutoConfiguration;
import io.quorate.transport.inprocess.EmbeddedCluster;
import io.quorate.transport.inprocess.FaultPlan;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import net.javacrumbs.shedlock.support.KeepAliveLockProvider;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.task.TaskSchedulingAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.concurrent.SimpleAsyncTaskScheduler;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/** Locks of applications that shut down, share a cluster, or lose it for a while. */
class LocksTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final EmbeddedCluster cluster = EmbeddedCluster.start(3);
    private final QuorateClient observer =
            cluster.clientBuilder().requestTimeout(MINUTE).connect();
    private final CountDownLatch began = new CountDownLatch(1);
    private final CountDownLatch mayEnd = new CountDownLatch(1);
    private final ScheduledExecutorService executor = Executors.newScheduledThreadPool(1);

    @Configuration(proxyBeanMethods = false)
    @EnableScheduling
    @EnableSchedulerLock(defaultLockAtMostFor = "1h")
    @ImportAutoConfiguration({
        QuorateAutoConfiguration.class,
        QuorateLockAutoConfiguration.class,
        TaskSchedulingAutoConfiguration.class
    })
    static class Application {}

    static class Report {
        private final CountDownLatch began;
        private final CountDownLatch mayEnd;

        Report(final CountDownLatch began, final CountDownLatch mayEnd) {
            this.began = began;
            this.mayEnd = mayEnd;
        }

        @Scheduled(fixedRate = 3_600_000)
        @SchedulerLock(name = "report")
        public void run() throws InterruptedException {
            began.countDown();
            mayEnd.await();
        }
    }

    @AfterEach
    void stop() {
        mayEnd.countDown();
        executor.shutdownNow();
        observer.close();
        cluster.close();
    }

    private ConfigurableApplicationContext start(
            final Consumer<GenericApplicationContext> beans, final String... arguments) {
        return new SpringApplicationBuilder(Application.class)
                .web(WebApplicationType.NONE)
                .properties("quorate.timeout=30s", "quorate.connect-in-background=false")
                .initializers(context -> {
                    context.getBeanFactory().registerSingleton("cluster", cluster);
                    beans.accept((GenericApplicationContext) context);
                })
                .run(arguments);
    }

    /** These beans are older than the client, so Spring would destroy them after it. */
    private ConfigurableApplicationContext startJob(
            final Consumer<GenericApplicationContext> beans, final String... arguments) throws InterruptedException {
        final ConfigurableApplicationContext context =
                start(beans.andThen(all -> all.registerBean(Report.class, () -> new Report(began, mayEnd))), arguments);
        assertTrue(began.await(1, TimeUnit.MINUTES));
        assertTrue(holder().matches("1 \\S+ on \\S+ since \\S+Z"), holder());
        return context;
    }

    private String holder() {
        return observer.atomic().get("shedlock/report").text();
    }

    /** Lets the job end only when the shutdown waits in that method. */
    private void assertReleasedDuring(final String method, final ConfigurableApplicationContext context)
            throws InterruptedException {
        final Thread closing = new Thread(context::close);
        closing.start();
        Awaitility.await().atMost(MINUTE).until(() -> Arrays.toString(closing.getStackTrace())
                .matches(".*parkNanos.*" + method + ".*"));
        assertNotNull(holder());
        mayEnd.countDown();
        closing.join();
        assertNull(holder());
    }

    @Test
    void shouldReleaseWhenBootsSchedulerAwaitsTheJob() throws InterruptedException {
        assertReleasedDuring("LifecycleGroup.stop", startJob(beans -> {}));
    }

    @Test
    void shouldReleaseWhenASchedulerAwaitsTheJobForLongerThanTheStarter() throws InterruptedException {
        final ThreadPoolTaskScheduler scheduler = new ThreadPoolTaskScheduler();
        scheduler.setWaitForTasksToCompleteOnShutdown(true);
        scheduler.setAwaitTerminationSeconds(120);

        assertReleasedDuring(
                "awaitTerminationIfNecessary",
                startJob(
                        beans -> beans.registerBean(ThreadPoolTaskScheduler.class, () -> scheduler),
                        "--quorate.lock.shutdown-timeout=0"));
    }

    @Test
    void shouldReleaseWhenNobodyAwaitsTheJobAndItsProviderIsNoBean() throws InterruptedException {
        final SimpleAsyncTaskScheduler scheduler = new SimpleAsyncTaskScheduler();
        scheduler.setVirtualThreads(Runtime.version().feature() >= 21);

        assertReleasedDuring("LockShutdown.stop", startJob(beans -> {
            beans.registerBean(SimpleAsyncTaskScheduler.class, () -> scheduler);
            beans.registerBean(
                    LockProvider.class,
                    () -> new KeepAliveLockProvider(
                            new QuorateLockProvider(beans.getBean(QuorateClient.class)), executor));
        }));
    }

    @Test
    void shouldReleaseWhenAnExecutorInterruptsTheJob() throws InterruptedException {
        startJob(
                        beans -> beans.registerBean(
                                ScheduledExecutorService.class,
                                () -> executor,
                                bean -> bean.setDestroyMethodName("shutdownNow")),
                        "--quorate.lock.shutdown-timeout=0")
                .close();

        assertNull(holder());
    }

    @Test
    void shouldKeepAndNameTheLockWhenItsJobOutlastsTheShutdown() throws InterruptedException {
        final ConfigurableApplicationContext context = startJob(
                beans -> beans.registerBean(SimpleAsyncTaskScheduler.class), "--quorate.lock.shutdown-timeout=100ms");
        final PrintStream console = System.out;
        final ByteArrayOutputStream log = new ByteArrayOutputStream();
        System.setOut(new PrintStream(log, true, StandardCharsets.UTF_8));
        try {
            context.close();
        } finally {
            System.setOut(console);
        }

        assertNotNull(holder());
        assertTrue(log.toString(StandardCharsets.UTF_8).contains("the lock report stays"));
    }

    @Test
    void shouldExcludeEachOtherOnlyWhenTheNamespaceIsTheSame() {
        try (ConfigurableApplicationContext shop = start(beans -> {}, "--quorate.lock.namespace=shop")) {
            final SimpleLock held = lock(shop.getBean(LockProvider.class)).orElseThrow();

            assertFalse(lock(new QuorateLockProvider(observer, "shop")).isPresent());
            assertTrue(lock(new QuorateLockProvider(observer, "blog")).isPresent());
            assertTrue(lock(new QuorateLockProvider(observer)).isPresent());
            assertThrows(IllegalArgumentException.class, () -> new QuorateLockProvider(observer, "a/b"));
            held.unlock();
        }
    }

    @Test
    void shouldExtendAndUnlockWhenTheClusterComesBackInTime() {
        final SimpleLock first = lock(new QuorateLockProvider(observer)).orElseThrow();

        final SimpleLock extended = duringOutage(() -> first.extend(Duration.ofHours(2), Duration.ZERO))
                .orElseThrow();
        assertNull(duringOutage(() -> {
            extended.unlock();
            return holder();
        }));
    }

    private <T> T duringOutage(final Supplier<T> call) {
        final long before = observer.metrics().value(Counter.ATOMIC_PHASES);
        cluster.nodes().forEach(node -> node.faults().requests(FaultPlan.NONE.withRefuse(1)));
        final CompletableFuture<T> result = CompletableFuture.supplyAsync(call, executor);
        Awaitility.await()
                .atMost(MINUTE)
                .until(() -> result.isDone() || observer.metrics().value(Counter.ATOMIC_PHASES) > before + 3);
        cluster.nodes().forEach(node -> node.faults().clear());
        return result.join();
    }

    private static Optional<SimpleLock> lock(final LockProvider provider) {
        return provider.lock(new LockConfiguration(Instant.now(), "report", Duration.ofHours(1), Duration.ZERO));
    }
}
