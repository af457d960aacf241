package io.quorate.cli.internal.data;

import io.quorate.cli.support.internal.option.Numbers;
import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.internal.net.PeerText;
import io.quorate.target.internal.KeySource;
import io.quorate.target.internal.SourceKey;
import io.quorate.validation.internal.KeyText;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** One scan of a source: it converts the selected keys, and names and counts those that it cannot. */
final class SourceScan {
    private final KeySource source;
    private final Selection selection;
    private final RedisValues values;
    private final List<Obstacle.Kind> skipped;
    private final Consumer<String> out;
    private final Map<Obstacle.Kind, Long> obstacleCounts = new EnumMap<>(Obstacle.Kind.class);
    private long selectedCount;

    /** Gets the keys. */
    interface Sink {
        void onKey(String type, Item item);

        /** For each key that cannot be copied. The type of a key with a bad name is not read. */
        default void onLeftOut(final String type) {
            // Only a dry run counts them by type.
        }

        /** For a key with a valid name that {@code --skip} leaves out. */
        default void onSkipped(final byte[] name) {
            // Only a pass that looks at the cluster cares.
        }
    }

    SourceScan(
            final KeySource source,
            final Selection selection,
            final RedisValues values,
            final List<Obstacle.Kind> skipped,
            final Consumer<String> out) {
        this.source = source;
        this.selection = selection;
        this.values = values;
        this.skipped = skipped;
        this.out = out;
    }

    /** {@code beforeKey} paces it, and may end it by an exception. */
    void run(final Runnable beforeKey, final Sink sink) throws InterruptedException {
        for (List<byte[]> names = source.nextNames(); names != null; names = source.nextNames()) {
            final List<byte[]> wanted = new ArrayList<>();
            for (final byte[] name : names) {
                beforeKey.run();
                if (selection.includes(name) && hasValidName(name, sink)) {
                    wanted.add(name);
                }
            }
            source.read(wanted, values.rules().policy().maxValueBytes(), key -> take(key, sink));
        }
    }

    private boolean hasValidName(final byte[] name, final Sink sink) throws InterruptedException {
        selectedCount++;
        try {
            values.checkName(selection.targetOf(name));
            final List<byte[]> rivals = selection.rivalsOf(name);
            final int first = rivals.isEmpty() ? -1 : source.exist(rivals).indexOf(true);
            if (first >= 0) {
                throw new Obstacle(
                        Obstacle.Kind.NAME,
                        "--rename gives it the same name as " + SafeText.escaped(rivals.get(first)));
            }
            return true;
        } catch (final Obstacle e) {
            note(name, e);
            sink.onLeftOut("(bad name)");
            return false;
        }
    }

    private void take(final SourceKey key, final Sink sink) {
        final byte[] name = selection.targetOf(key.name());
        try {
            sink.onKey(key.type(), values.itemOf(key, name));
        } catch (final Obstacle e) {
            note(key.name(), e);
            sink.onLeftOut(PeerText.clean(key.type()));
            if (skipped.contains(e.kind())) {
                sink.onSkipped(name);
            }
        }
    }

    private void note(final byte[] name, final Obstacle obstacle) {
        obstacleCounts.merge(obstacle.kind(), 1L, Long::sum);
        if (!skipped.contains(obstacle.kind())) {
            final int longest = 2 * values.rules().policy().maxKeyBytes();
            out.accept("cannot copy " + (name.length > longest ? KeyText.withItsEnd(name) : SafeText.escaped(name))
                    + ": " + obstacle.getMessage());
        }
    }

    boolean isEmpty() {
        return selectedCount == 0;
    }

    /** Prints what it has skipped, and fails if it has left out any other key. */
    void requireAll() {
        final List<String> failing = new ArrayList<>();
        long failedCount = 0;
        for (final Map.Entry<Obstacle.Kind, Long> count : obstacleCounts.entrySet()) {
            if (skipped.contains(count.getKey())) {
                out.accept("--skip " + count.getKey() + " leaves out " + Numbers.counted(count.getValue(), "key"));
            } else {
                failing.add(count.getKey().toString());
                failedCount += count.getValue();
            }
        }
        if (failedCount > 0) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    Numbers.counted(failedCount, "key")
                            + " cannot be copied: change or delete them in Redis, or add --skip "
                            + String.join(",", failing)
                            + " to leave them out");
        }
    }
}
