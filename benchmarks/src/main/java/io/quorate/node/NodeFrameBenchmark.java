package io.quorate.node;

import io.quorate.bench.internal.ShortOperation;
import io.quorate.ring.NodeDescriptor;
import io.quorate.serving.internal.requests.ReplyPacker;
import io.quorate.time.SystemEnv;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.internal.frame.FrameFormat;
import io.quorate.transport.internal.frame.RequestFrameReader;
import io.quorate.transport.internal.frame.RequestFrameWriter;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/**
 * What a request costs an in-memory node as part of a frame.
 *
 * <pre>java -jar benchmarks/target/benchmarks.jar node.NodeFrameBenchmark -foe true -prof gc</pre>
 *
 * <p>Measured: decoding, prefetching, the lookup, and packing the answer, over 2^16 keys with values of 100 bytes. A store
 * repeats the held version and brings the previous value. {@code baselineOneByOne} does the same without a
 * {@link NodeFrame}. Not measured: sockets, rights, limits.
 */
@State(Scope.Thread)
public class NodeFrameBenchmark extends ShortOperation implements ReplySink {
    private static final int KEY_COUNT = 1 << 16;
    private static final int REQUESTS = NodeFrame.MAX_ANNOUNCED;
    private static final int VALUE_BYTES = 100;
    /** Odd, so that it visits all keys, in another order than they lie in memory. */
    private static final int STRIDE = 40_503;

    /** Whether the requests are stores or reads. */
    @Param({"false", "true"})
    public boolean stores;

    private final SystemEnv env = new SystemEnv("not started");
    private final StorageNode node =
            new StorageNode(NodeConfig.of("a:1", List.of(NodeDescriptor.of("a:1"))), new MemoryEngine(env), env);
    private int packedBytes;
    private final ReplyPacker packer = new ReplyPacker((bytes, length) -> packedBytes = length);
    private final NodeFrame frame = new NodeFrame(node, packer);
    private final ByteBuffer[] frames = new ByteBuffer[KEY_COUNT / REQUESTS];
    private final RequestFrameReader reader = new RequestFrameReader();
    private final NodeReply reply = new NodeReply();
    private int next;

    /** Stores every key, and encodes the frames. */
    @Setup
    public void fill() {
        for (int i = 0; i < KEY_COUNT; i++) {
            node.handle(request(i, true), reply, this);
        }
        packer.send();
        final int entryBytes = (int) RequestFrameWriter.entryLength(request(0, stores));
        for (int i = 0; i < frames.length; i++) {
            frames[i] = ByteBuffer.allocate(FrameFormat.REQUEST_FRAME_HEADER_BYTES + REQUESTS * entryBytes);
            RequestFrameWriter.header(frames[i], 0, REQUESTS);
            for (int j = 0; j < REQUESTS; j++) {
                final NodeRequest request = request(Math.floorMod((i * REQUESTS + j) * STRIDE, KEY_COUNT), stores);
                RequestFrameWriter.entry(
                        request, j, frames[i], FrameFormat.REQUEST_FRAME_HEADER_BYTES + j * entryBytes);
            }
        }
    }

    private static NodeRequest request(final int number, final boolean isStore) {
        final byte[] key = ByteBuffer.allocate(2 * Long.BYTES).putInt(number).array();
        return isStore
                ? new NodeRequest()
                        .begin(ReplicaRequest.STORE)
                        .flags(ReplicaRequest.FLAG_WANT_PREVIOUS)
                        .version(1, 1)
                        .keyAndValue(key, new byte[VALUE_BYTES])
                : new NodeRequest().begin(ReplicaRequest.READ).key(key);
    }

    /** Requests that share a frame's work. */
    @Benchmark
    @OperationsPerInvocation(REQUESTS)
    public int inFrame() {
        frame.begin();
        frame.announceFrom(frames[next]);
        reader.wrap(frames[next], 0, frames[next].limit());
        while (reader.next()) {
            frame.announce(reader);
        }
        frame.prefetch();
        frame.include(reply);
        final int bytes = baselineOneByOne();
        frame.end();
        return bytes;
    }

    /** Requests that share nothing. */
    @Benchmark
    @OperationsPerInvocation(REQUESTS)
    public int baselineOneByOne() {
        reader.wrap(frames[next], 0, frames[next].limit());
        next = (next + 1) % frames.length;
        while (reader.next()) {
            node.handle(reader, reply, this);
        }
        packer.send();
        return packedBytes;
    }

    @Override
    public void onReply(final NodeReply answered) {
        packer.reply(0, answered);
    }

    @Override
    public void onFailure(final NodeReply failed, final int fate, final int code, final @Nullable String detail) {
        throw new IllegalStateException(detail);
    }
}
