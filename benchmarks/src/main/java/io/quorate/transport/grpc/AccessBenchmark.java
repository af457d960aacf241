package io.quorate.transport.grpc;

import io.quorate.node.NodeReply;
import io.quorate.node.NodeRequest;
import io.quorate.node.ReplySink;
import io.quorate.serving.internal.access.AccessLog;
import io.quorate.serving.internal.access.Grant;
import io.quorate.serving.internal.access.GuardedNode;
import io.quorate.serving.internal.access.NodeHandler;
import io.quorate.serving.internal.access.Principal;
import io.quorate.serving.internal.access.Role;
import io.quorate.transport.ReplicaRequest;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/**
 * What it costs a node to check the rights of one request.
 *
 * <pre>java -jar benchmarks/target/benchmarks.jar grpc.AccessBenchmark -foe true -prof gc</pre>
 *
 * <p>Measured: a put by a principal whose keys have a prefix, up to the node, which does nothing here. {@code baselineOpen} is the same without
 * rights, as at a node without an access file. The difference is the cost.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(3)
@Warmup(iterations = 5, time = 1)
@Measurement(iterations = 5, time = 1)
public class AccessBenchmark {
    private static final String KEYS = "spiffe-orders-of-the-shop-number-1/";

    /** Characters of the prefix. */
    @Param({"0", "8", "32"})
    public int prefixLength = 8;

    private long handled;
    private final NodeRequest request = new NodeRequest()
            .begin(ReplicaRequest.STORE)
            .keyAndValue((KEYS + "4711").getBytes(StandardCharsets.US_ASCII), new byte[100]);
    private final NodeReply reply = new NodeReply();
    private final ReplySink sink = new Refusals();
    private final NodeHandler open = (asked, answer, taker) -> handled++;
    private @Nullable NodeHandler guarded;

    /** The request with its rights checked. */
    @Benchmark
    public long check() {
        NodeHandler node = guarded;
        if (node == null) {
            final byte[] prefix = KEYS.substring(0, prefixLength).getBytes(StandardCharsets.US_ASCII);
            node = new GuardedNode(
                    open, new Principal("orders", new Grant(Role.WRITE, prefix)), "127.0.0.1", new AccessLog());
            guarded = node;
        }
        node.handle(request, reply, sink);
        return handled;
    }

    /** The request without any check. */
    @Benchmark
    public long baselineOpen() {
        open.handle(request, reply, sink);
        return handled;
    }

    /** Nothing may be refused here. */
    private static final class Refusals implements ReplySink {
        @Override
        public void onReply(final NodeReply answer) {
            throw new IllegalStateException("the node does nothing");
        }

        @Override
        public void onFailure(final NodeReply answer, final int fate, final int code, final @Nullable String detail) {
            throw new IllegalStateException("refused: " + detail);
        }
    }
}
