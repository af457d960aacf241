package io.quorate.ring;

import io.quorate.bench.internal.Keys;
import io.quorate.bench.internal.RandomOrder;
import io.quorate.bench.internal.ShortOperation;
import java.util.SplittableRandom;
import java.util.zip.CRC32;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/**
 * What it costs to hash keys whose lengths differ, as those of an application do.
 *
 * <pre>java -jar benchmarks/target/benchmarks.jar ring.MixedKeyHashBenchmark -foe true -prof gc</pre>
 *
 * <p>Measured: one hash of a key of 8 to 64 bytes, each length as likely, in an order that the processor cannot learn. A hash branches on the length, so
 * this includes the mispredictions that {@link KeyHashBenchmark} leaves out.
 */
@State(Scope.Thread)
public class MixedKeyHashBenchmark extends ShortOperation {

    private static final int KEY_COUNT = 1 << 8;
    private static final int SHORTEST = 8;
    private static final int LONGEST = 64;

    private final KeyHash xxh3 = KeyHash.XXH3_64;
    private final CRC32 crc32 = new CRC32();

    /** With both alignments, as in {@link KeyHashBenchmark}. */
    private final Keys keys = new Keys(KEY_COUNT, LONGEST + Long.BYTES);

    private final int[] lengths =
            new SplittableRandom(1).ints(KEY_COUNT, SHORTEST, LONGEST + 1).toArray();
    private int next;

    /** XXH3-64, the default. */
    @Benchmark
    public long xxh3() {
        final int key = nextKey();
        return xxh3.hash(keys.bytes(), keys.offset(key), lengths[key]);
    }

    /** The JDK's CRC32. */
    @Benchmark
    public long baselineCrc32() {
        final int key = nextKey();
        crc32.reset();
        crc32.update(keys.bytes(), keys.offset(key), lengths[key]);
        return crc32.getValue();
    }

    private int nextKey() {
        return RandomOrder.at(next++) & (KEY_COUNT - 1);
    }
}
