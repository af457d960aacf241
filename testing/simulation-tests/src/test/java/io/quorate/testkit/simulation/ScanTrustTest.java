package io.quorate.testkit.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.quorate.CallOptions;
import io.quorate.KeyEntry;
import io.quorate.QuorateClient;
import io.quorate.ScanOptions;
import io.quorate.engine.internal.node.Correlation;
import io.quorate.error.QuorateException;
import io.quorate.transport.ReplicaConnection;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.Transport;
import io.quorate.transport.inprocess.EmbeddedCluster;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A page passes the checks of a get: its request names the ring, and only a member's known store may answer it. */
@ExtendWith(QuietLogs.class)
final class ScanTrustTest {

    @Test
    void shouldFailWhenOtherStoresAnswerThePages() {
        final UnaryOperator<ReplicaListener> misled = listener -> intercept(
                ReplicaListener.class,
                listener,
                "onReply",
                call -> {
                    if (Correlation.isOfPage((long) call[0])) {
                        call[1] = fromAnotherStore((ReplicaReply) call[1]);
                    }
                },
                UnaryOperator.identity());
        final ScanOptions brief = ScanOptions.DEFAULT.with(CallOptions.DEFAULT.withTimeout(Duration.ofMillis(200)));
        try (EmbeddedCluster cluster = EmbeddedCluster.start(3);
                QuorateClient client = connect(cluster, misled, request -> {})) {
            client.put("k", "v");

            assertThrows(QuorateException.class, () -> keys(client.scan("", brief)));
        }
    }

    @Test
    void shouldNameTheEpochOfItsRingWhenItAsksForAPage() {
        final Set<Long> epochs = ConcurrentHashMap.newKeySet();
        final Consumer<ReplicaRequest> note = request -> {
            if (request.kind() == ReplicaRequest.SCAN) {
                epochs.add(request.ringEpoch());
            }
        };
        try (EmbeddedCluster cluster = EmbeddedCluster.start(3);
                QuorateClient client = connect(cluster, UnaryOperator.identity(), note)) {
            client.put("k", "v");

            assertEquals(List.of("k"), keys(client.scan("")));

            assertEquals(Set.of(cluster.epoch()), epochs);
        }
    }

    private static QuorateClient connect(
            final EmbeddedCluster cluster,
            final UnaryOperator<ReplicaListener> listeners,
            final Consumer<ReplicaRequest> onSend) {
        final Transport transport = intercept(
                Transport.class,
                cluster.transport(),
                "open",
                call -> call[1] = listeners.apply((ReplicaListener) call[1]),
                connection -> intercept(
                        ReplicaConnection.class,
                        (ReplicaConnection) connection,
                        "send",
                        call -> onSend.accept((ReplicaRequest) call[1]),
                        UnaryOperator.identity()));
        return cluster.clientBuilder().transport(transport).connect();
    }

    private static ReplicaReply fromAnotherStore(final ReplicaReply reply) {
        return intercept(ReplicaReply.class, reply, "incarnationLow", call -> {}, low -> (long) low + 1);
    }

    /** Forwards every call to the target, and changes the arguments and the result of one method. */
    private static <T> T intercept(
            final Class<T> type,
            final T target,
            final String name,
            final Consumer<Object[]> before,
            final UnaryOperator<Object> after) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, call) -> {
            if (!method.getName().equals(name)) {
                return method.invoke(target, call);
            }
            before.accept(call);
            return after.apply(method.invoke(target, call));
        }));
    }

    private static List<String> keys(final Stream<KeyEntry> entries) {
        try (entries) {
            return entries.map(KeyEntry::key).toList();
        }
    }
}
