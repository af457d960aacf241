package io.quorate.cli.internal.data;

import io.quorate.cli.support.internal.option.Numbers;
import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import java.nio.ByteBuffer;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Keeps many {@link KeyWrites} in flight, and counts what became of them. */
final class Importer {
    static final int IN_FLIGHT = 512;

    private static final long MAX_BYTES_IN_FLIGHT = 4 << 20;

    private final KeyWrites writes;
    private final Pipeline pipeline = new Pipeline(IN_FLIGHT);
    private final Set<ByteBuffer> keysInFlight = new HashSet<>();
    private final Map<Effect, Long> counts = new EnumMap<>(Effect.class);
    private long bytesInFlight;

    Importer(final KeyWrites writes) {
        this.writes = writes;
    }

    /** {@code onEnd} runs on this thread, in the order of the calls. */
    void add(final Item item, final Consumer<Effect> onEnd) {
        add(item, () -> writes.write(item), onEnd);
    }

    void add(final Item item, final Supplier<CompletableFuture<Effect>> operation, final Consumer<Effect> onEnd) {
        final ByteBuffer key = ByteBuffer.wrap(item.key());
        // Two lines with one key apply in their order.
        while (bytesInFlight > MAX_BYTES_IN_FLIGHT || !keysInFlight.add(key)) {
            pipeline.finishOldest();
        }
        final int bytes = writes.bytesFor(item);
        bytesInFlight += bytes;
        pipeline.start(operation, effect -> {
            keysInFlight.remove(key);
            bytesInFlight -= bytes;
            counts.merge(effect, 1L, Long::sum);
            onEnd.accept(effect);
        });
    }

    void finish() {
        pipeline.finishAll();
    }

    /** Fails if a line was left out, or a newer version has kept its write from taking effect. */
    void requireEffect() {
        FutureVersions.requireNone(counts.getOrDefault(Effect.FROM_THE_FUTURE, 0L));
        HiddenWrites.requireNone(counts.getOrDefault(Effect.HIDDEN, 0L));
        final Long leftOutCount = counts.get(Effect.LEFT_OUT);
        if (leftOutCount != null) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "all plain keys are imported, but " + Numbers.counted(leftOutCount, "atomic or transactional key")
                            + " stayed unchanged, so that no counter goes back and no deleted token returns; if you want that to happen, add "
                            + KeyWrites.REWIND);
        }
    }

    long count(final Predicate<Effect> isWanted) {
        return counts.keySet().stream().filter(isWanted).mapToLong(counts::get).sum();
    }

    String result() {
        return "wrote " + Numbers.counted(counts.getOrDefault(Effect.WRITTEN, 0L), "key")
                + parts(effect -> effect != Effect.WRITTEN);
    }

    /** Each part begins with a semicolon. */
    String parts(final Predicate<Effect> isWanted) {
        return counts.entrySet().stream()
                .filter(count -> count.getKey() != Effect.ABSENT && isWanted.test(count.getKey()))
                .map(count -> "; " + Numbers.counted(count.getValue(), "key") + " "
                        + count.getKey().words())
                .collect(Collectors.joining());
    }
}
