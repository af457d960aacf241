package io.quorate.bench;

import io.quorate.bench.internal.Usage;
import java.util.Collection;
import java.util.List;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.profile.InternalProfiler;
import org.openjdk.jmh.results.AggregationPolicy;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.results.ScalarResult;

/**
 * Reports the processor time of the benchmark's JVM for each operation, as {@code cpu.ns.per.op}.
 *
 * <pre>java -jar benchmarks/target/benchmarks.jar GrpcQuorum -foe true -prof gc -prof io.quorate.bench.CpuProfiler</pre>
 *
 * <p>This covers the whole JVM during an iteration, user and kernel time, including JIT compilers and GC, so warm up first. Waiting
 * threads, such as JMH's own, cost nothing. If the nodes run in another JVM, this is the client's time.
 */
public final class CpuProfiler implements InternalProfiler {

    private static final String LABEL = "cpu.ns.per.op";

    private long beforeNs;

    /** Creates the profiler; JMH does. */
    public CpuProfiler() {}

    @Override
    public String getDescription() {
        return "Processor time per operation";
    }

    @Override
    public void beforeIteration(final BenchmarkParams benchmark, final IterationParams iteration) {
        beforeNs = Usage.cpuNs();
    }

    @Override
    public Collection<? extends Result<?>> afterIteration(
            final BenchmarkParams benchmark, final IterationParams iteration, final IterationResult result) {
        final long usedNs = Usage.cpuNs() - beforeNs;
        final long operations = result.getMetadata().getAllOps();
        return operations == 0
                ? List.of()
                : List.of(new ScalarResult(LABEL, (double) usedNs / operations, "ns/op", AggregationPolicy.AVG));
    }
}
