package io.quorate.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.CallOptions;
import io.quorate.QuorateClient;
import io.quorate.error.ClientClosedException;
import io.quorate.error.QuorumNotMetException;
import io.quorate.quorum.Consistency;
import io.quorate.transport.inprocess.EmbeddedCluster;
import io.quorate.transport.inprocess.FaultPlan;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

@EmbeddedQuorate
class EmbeddedQuorateTest {

    @BeforeEach
    void greet(final QuorateClient client, final EmbeddedCluster cluster) {
        if (cluster.node(0).faults().requests().equals(FaultPlan.NONE)) {
            assertFalse(client.get("name").found());
            client.put("name", "Zoë");
        }
    }

    @RepeatedTest(2)
    void shouldHaveWhatWasSetUpWhenANodeCrashes(final EmbeddedCluster cluster, final QuorateClient client) {
        cluster.node(2).crash();

        assertEquals("Zoë", client.get("name").text());
    }

    @Test
    @EmbeddedQuorate(nodes = 1, linearizable = true)
    void shouldFitTheClientWhenTheMethodAsksForAnotherCluster(final QuorateClient client) {
        assertEquals(1, client.nodes().size());
        assertEquals(Consistency.LINEARIZABLE, client.replication().consistency());
        assertEquals(1, client.atomic().increment("visits", 1).value().number());
    }

    @Nested
    class Inner {
        @Test
        void shouldUseTheOuterOptionsWhenAClassIsNested(final EmbeddedCluster cluster) {
            assertEquals(3, cluster.nodes().size());
        }
    }

    @Test
    void shouldNameTheSeedAndCloseWhenATestWithFaultsFails() {
        final Throwable failure = failureOf(LosesEverything.class);

        assertInstanceOf(QuorumNotMetException.class, failure);
        assertEquals("the faults had @EmbeddedQuorate(seed = 7L)", failure.getSuppressed()[0].getMessage());
        assertThrows(ClientClosedException.class, () -> LosesEverything.used.get("name"));
    }

    @Test
    void shouldSayWhereToTakeTheClientWhenAConstructorAsksForIt() {
        assertTrue(failureOf(AsksTooEarly.class).getMessage().contains("take it in the test"));
    }

    private static Throwable failureOf(final Class<?> tests) {
        final SummaryGeneratingListener summary = new SummaryGeneratingListener();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(DiscoverySelectors.selectClass(tests))
                                .build(),
                        summary);
        return summary.getSummary().getFailures().get(0).getException();
    }

    @EmbeddedQuorate(drop = 1, maxDelayMs = 1, seed = 7)
    static class LosesEverything {
        static QuorateClient used;

        @Test
        void shouldFailWhenNothingArrives(final QuorateClient client) {
            used = client;
            client.get("name", CallOptions.DEFAULT.withTimeout(Duration.ofMillis(50)));
        }
    }

    @EmbeddedQuorate
    static class AsksTooEarly {
        private final QuorateClient client;

        AsksTooEarly(final QuorateClient client) {
            this.client = client;
        }

        @Test
        void shouldNotRunWhenThereIsNoInstance() {
            assertNull(client);
        }
    }
}
