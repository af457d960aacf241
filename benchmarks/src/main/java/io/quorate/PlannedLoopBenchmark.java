package io.quorate;

/**
 * As {@link LentLoopBenchmark}, but the values count as large. So each get ranks its replicas by the costs of its frame, asks
 * one for the value, and is ready to hedge.
 *
 * <pre>java -jar benchmarks/target/benchmarks.jar PlannedLoopBenchmark -foe true -prof gc</pre>
 */
public class PlannedLoopBenchmark extends LentLoopBenchmark {

    @Override
    QuorateClientBuilder builder() {
        return QuorateClient.builder().largeValueBytes(1);
    }
}
