package io.quorate.bench.internal;

import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.infra.Blackhole;

/** What the gate must tell apart. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class AllocatingBenchmark {

    private static final int FIRST_MEASURED = AllocationGate.WARMUP_ITERATIONS + 1;

    private long state = 1;
    private int iteration;
    private boolean isDue;

    @Setup(Level.Iteration)
    public void countIteration() {
        iteration++;
        isDue = iteration == FIRST_MEASURED;
    }

    @Benchmark
    public Object allocatesLittleOnce() {
        return allocateOnce(500_000);
    }

    @Benchmark
    public Object allocatesMuchOnce() {
        return allocateOnce(4_000_000);
    }

    @Benchmark
    public byte[] allocatesAlways() {
        return new byte[1];
    }

    @Benchmark
    public Object allocatesSometimes() {
        state++;
        return (state & 15) == 0 ? new byte[1] : this;
    }

    @Benchmark
    public long allocatesNothing() {
        state = state * 31 + 7;
        return state;
    }

    /** Slow, so that few operations share the bytes. */
    private Object allocateOnce(final int bytes) {
        Blackhole.consumeCPU(50_000);
        final Object result = isDue ? new byte[bytes] : this;
        isDue = false;
        return result;
    }
}
