package io.quorate.bench.figures;

import io.quorate.bench.Rounds;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/**
 * A comparison with a results file of its own. Parts run in this order: those of {@code benchmarks/compare} share their
 * JVMs, and the plain path comes first, before others have changed its compiled code.
 */
enum Part {
    HEADLINE(""),
    WRITES(""),
    DISK(""),
    QUORUMS(""),
    FLEET(""),
    TRIPS(""),
    MEMORY(""),
    PAUSES(""),
    OVERLOAD(""),
    CLUSTERS(""),
    DELAY(""),
    YCSB(""),
    START(""),
    TRANSPORTS("--sides quorate-stream,quorate-direct,minimal-tcp --ops get"),
    BLOCKING("--sides quorate-direct-blocking,quorate-direct --ops get --in-flight 1,16"),
    CPU("--sides quorate-direct-12-nodes,quorate-direct --ops get --in-flight 1,128"),
    IDLE("--sides quorate-direct-client-polling,quorate-direct-polling,quorate-direct-client-spinning,quorate-direct"
            + " --ops get"),
    READS("--sides quorate-direct-quorum-reads,quorate-direct --ops get"),
    FAULTS("--faults --sides quorate-direct-quorum-reads,quorate-direct --ops get --rate 2000"),
    NODES("--sides quorate-direct-30-nodes,quorate-direct --in-flight 128"),
    SIZES("--sides quorate-direct,quorate-stream,node-tcp --in-flight 16 --value-bytes 65536"),
    TLS("--sides quorate-direct-tls,quorate-direct --ops get --in-flight 1,128"),
    DURABLE("--sides quorate-direct-durable,lettuce-durable --ops put"),
    REDIS("--sides quorate-redis,lettuce-fan-out --in-flight 1,128"),
    ATOMIC(""),
    STEPS(""),
    UNARY("--sides quorate-stream,quorate-unary,tuned-unary"),
    PEERS("");

    private final String options;

    Part(final String options) {
        this.options = options;
    }

    /** The options of {@code benchmarks/compare}, if that measures it. */
    List<String> compareOptions(final Rounds rounds) {
        // Only closed loops warm up until they are steady.
        return List.of((options + " --warm-up-rounds " + (this == FAULTS ? 1 : 0) + " --warm-up-seconds "
                        + rounds.maxWarmUp().toMillis() / 1e3 + " --rounds " + rounds.count() + " --seconds "
                        + rounds.seconds())
                .split(" ", -1));
    }

    /** What the docs need. It is fixed here, so that nobody measures until a result pleases. */
    Rounds publishedRounds() {
        return this == HEADLINE ? Rounds.HEADLINE : Rounds.PUBLISHED;
    }

    Path file(final Path results) {
        return results.resolve(this + ".json");
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
