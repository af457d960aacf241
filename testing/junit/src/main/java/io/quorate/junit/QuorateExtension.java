package io.quorate.junit;

import io.quorate.QuorateClient;
import io.quorate.ring.RingConfig;
import io.quorate.transport.inprocess.Delay;
import io.quorate.transport.inprocess.EmbeddedCluster;
import io.quorate.transport.inprocess.FaultPlan;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.platform.commons.support.AnnotationSupport;

/** Does what {@link EmbeddedQuorate} promises. It closes clusters itself, because JUnit's own way differs between its versions. */
final class QuorateExtension implements ParameterResolver, AfterEachCallback, TestExecutionExceptionHandler {

    private static final Namespace NAMESPACE = Namespace.create(QuorateExtension.class);

    private record Running(EmbeddedCluster cluster, QuorateClient client, long seed, boolean hasFaults) {}

    @Override
    public boolean supportsParameter(final ParameterContext parameter, final ExtensionContext context) {
        final Class<?> type = parameter.getParameter().getType();
        return type == EmbeddedCluster.class || type == QuorateClient.class;
    }

    @Override
    public Object resolveParameter(final ParameterContext parameter, final ExtensionContext context) {
        if (context.getTestMethod().isEmpty()) {
            throw new ParameterResolutionException("@EmbeddedQuorate starts a cluster for each test, so "
                    + parameter.getDeclaringExecutable().getName()
                    + " cannot have one: take it in the test, or in a @BeforeEach method");
        }
        Running running = context.getStore(NAMESPACE).get(Running.class, Running.class);
        if (running == null) {
            running = start(optionsOf(context));
            context.getStore(NAMESPACE).put(Running.class, running);
        }
        return parameter.getParameter().getType() == EmbeddedCluster.class ? running.cluster() : running.client();
    }

    @Override
    public void handleTestExecutionException(final ExtensionContext context, final Throwable failure) throws Throwable {
        final Running running = context.getStore(NAMESPACE).get(Running.class, Running.class);
        if (running != null && running.hasFaults()) {
            failure.addSuppressed(
                    new AssertionError("the faults had @EmbeddedQuorate(seed = " + running.seed() + "L)"));
        }
        throw failure;
    }

    @Override
    public void afterEach(final ExtensionContext context) {
        final Running running = context.getStore(NAMESPACE).remove(Running.class, Running.class);
        if (running != null) {
            try {
                running.client().close(Duration.ZERO);
            } finally {
                running.cluster().close();
            }
        }
    }

    /** The nearest annotation: of the method, its class, or a class around that. */
    private static EmbeddedQuorate optionsOf(final ExtensionContext context) {
        return AnnotationSupport.findAnnotation(context.getElement(), EmbeddedQuorate.class)
                .orElseGet(() -> optionsOf(context.getParent().orElseThrow()));
    }

    private static Running start(final EmbeddedQuorate options) {
        final FaultPlan dropping = FaultPlan.NONE.withDrop(options.drop());
        final FaultPlan faults = options.maxDelayMs() == 0
                ? dropping
                : dropping.withDelay(Delay.uniform(Duration.ZERO, Duration.ofMillis(options.maxDelayMs())));
        final long seed = options.seed() == 0 ? ThreadLocalRandom.current().nextLong() : options.seed();
        final RingConfig usual = RingConfig.DEFAULT;
        final EmbeddedCluster cluster = EmbeddedCluster.builder()
                .nodes(options.nodes())
                .placement(
                        new RingConfig(
                                usual.hash(),
                                usual.vnodesPerWeight(),
                                Math.min(options.replicationFactor(), options.nodes())),
                        options.linearizable())
                .seed(seed)
                .start();
        try {
            // Before the faults, which are meant for the test and not for its start.
            final QuorateClient client = cluster.client();
            cluster.nodes().forEach(node -> node.faults().requests(faults).replies(faults));
            return new Running(cluster, client, seed, !faults.equals(FaultPlan.NONE));
        } catch (final RuntimeException e) {
            cluster.close();
            throw e;
        }
    }
}
