package io.quorate.transport.direct;

import io.quorate.bench.internal.ShortOperation;
import io.quorate.transport.internal.frame.RequestFrameWriter;
import java.nio.ByteBuffer;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/**
 * What it costs to write one store into the frames of three replicas.
 *
 * <pre>java -jar benchmarks/target/benchmarks.jar EncodedRequestBenchmark -foe true -prof gc</pre>
 *
 * <p>Measured, with a key of 16 bytes and a value of 100: encoding the entry once and copying it, against encoding it for
 * each replica. Not measured: copying key and value into the request.
 */
@State(Scope.Thread)
public class EncodedRequestBenchmark extends ShortOperation {
    private static final int REPLICAS = 3;
    private static final int KEY_BYTES = 16;
    private static final int VALUE_BYTES = 100;
    private static final int ENTRY_BYTES = Store.HEADER_BYTES + KEY_BYTES + VALUE_BYTES;

    private final Store request = new Store();
    private final byte[] array = new byte[REPLICAS * ENTRY_BYTES];
    private final ByteBuffer frames = ByteBuffer.wrap(array);

    /** As the engine and the direct transport do it. */
    @Benchmark
    public ByteBuffer encodeOnce() {
        request.number++;
        request.encodeEntry();
        for (int i = 0; i < REPLICAS; i++) {
            request.copyTo(i, array, i * ENTRY_BYTES);
        }
        return frames;
    }

    /** As for any other request. */
    @Benchmark
    public ByteBuffer encodeForEach() {
        request.number++;
        for (int i = 0; i < REPLICAS; i++) {
            RequestFrameWriter.entry(request, i, frames, i * ENTRY_BYTES);
        }
        return frames;
    }

    private static final class Store extends RequestFrameWriter.Encoded {
        private static final int HEADER_BYTES = KEY_OFFSET;

        private final byte[] entry = new byte[ENTRY_BYTES];
        private final ByteBuffer bytes = ByteBuffer.wrap(entry);
        private long number;

        void encodeEntry() {
            encode(entry);
        }

        @Override
        public byte kind() {
            return STORE;
        }

        @Override
        public int flags() {
            return 0;
        }

        @Override
        public long ringEpoch() {
            return 1;
        }

        @Override
        public long timestamp() {
            return number;
        }

        @Override
        public long writerId() {
            return 1;
        }

        @Override
        public long requestId() {
            return number;
        }

        @Override
        public ByteBuffer bytes() {
            return bytes;
        }

        @Override
        public int keyOffset() {
            return KEY_OFFSET;
        }

        @Override
        public int keyLength() {
            return KEY_BYTES;
        }

        @Override
        public int valueOffset() {
            return KEY_OFFSET + KEY_BYTES;
        }

        @Override
        public int valueLength() {
            return VALUE_BYTES;
        }
    }
}
