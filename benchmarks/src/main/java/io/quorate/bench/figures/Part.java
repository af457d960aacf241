package io.quorate.bench.figures;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * A comparison with a results file of its own. Parts run in this order: those of {@code benchmarks/compare} share their
 * JVMs, and the plain path comes first, before others have left their traces in its compiled code.
 */
enum Part {
    HEADLINE,
    START,
    TRANSPORTS("--sides quorate-direct,quorate-stream,minimal-tcp", "--warm-up-seconds 45 --rounds 5 --seconds 0.4"),
    IDLE(
            "--sides quorate-direct-client-polling,quorate-direct-polling,quorate-direct-client-spinning,quorate-direct"
                    + " --ops get",
            "--warm-up-seconds 14 --rounds 5 --seconds 0.3"),
    READS(
            "--sides quorate-direct-quorum-reads,quorate-direct --ops get",
            "--warm-up-seconds 12 --rounds 5 --seconds 0.4"),
    FAULTS(
            "--faults --sides quorate-direct-quorum-reads,quorate-direct --ops get --rate 2000",
            "--warm-up-rounds 1 --rounds 3 --seconds 1.5"),
    NODES(
            "--sides quorate-direct-30-nodes,quorate-direct --in-flight 128",
            "--warm-up-seconds 12 --rounds 5 --seconds 0.4"),
    SIZES(
            "--sides quorate-direct,quorate-stream,node-tcp --in-flight 16 --value-bytes 65536",
            "--warm-up-seconds 24 --rounds 5 --seconds 0.4"),
    TLS(
            "--sides quorate-direct-tls,quorate-direct,quorate-tls,quorate-stream --ops get",
            "--warm-up-seconds 28 --rounds 5 --seconds 0.3"),
    DURABLE(
            "--sides quorate-direct-durable,quorate-durable,lettuce-durable --ops put",
            "--warm-up-seconds 28 --rounds 5 --seconds 0.4"),
    REDIS("--sides quorate-redis,lettuce-fan-out", "--warm-up-seconds 24 --rounds 5 --seconds 0.4"),
    ATOMIC,
    MEMORY("--memory 30000,300000", ""),
    UNARY("--sides quorate-stream,quorate-unary,tuned-unary", "--warm-up-seconds 150 --rounds 7 --seconds 1.2"),
    PEERS;

    private static final String BRIEFLY = "--warm-up-seconds 0.01 --rounds 1 --seconds 0.05";

    private final String what;
    private final String howLong;

    /** A part that is not measured by {@code benchmarks/compare}. */
    Part() {
        this("", "");
    }

    /** A part that is measured by {@code benchmarks/compare}, with these options. */
    Part(final String what, final String howLong) {
        this.what = what;
        this.howLong = howLong;
    }

    /** Those that run if none is named. */
    static List<Part> usual() {
        return Arrays.stream(values())
                .filter(part -> part != UNARY && part != PEERS)
                .toList();
    }

    /** The options of {@code benchmarks/compare}. */
    List<String> compareOptions(final Pace pace) {
        final String times = pace == Pace.SMOKE ? BRIEFLY : howLong;
        final String rounds = times.contains("--warm-up-rounds") ? "" : " --warm-up-rounds 0";
        return List.of((what + rounds + " " + times).strip().split(" ", -1));
    }

    Path file(final Path results) {
        return results.resolve(this + ".json");
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
