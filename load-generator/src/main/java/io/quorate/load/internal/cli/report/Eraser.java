package io.quorate.load.internal.cli.report;

import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.load.internal.cli.session.KeyReader;
import io.quorate.load.internal.workload.ValueOrigin;
import io.quorate.target.Outcome;
import io.quorate.target.Target;
import io.quorate.validation.internal.KeyText;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/** Reads keys in batches, and deletes those whose value is a run's. <b>Threads.</b> One. <b>Errors.</b> {@link CommandFailure}. */
final class Eraser {
    private static final int MAX_TRIES = 3;

    /** What became of a key. */
    enum Fate {
        ABSENT,
        REMOVED,
        OF_ANOTHER_LOAD,
        FOREIGN,
        UNREMOVABLE
    }

    private final Target target;
    private final long timeoutNs;
    private final IntPredicate isOwnRun;
    private final IntPredicate isOwnShortLength;
    private final Runnable beforeFirstDelete;
    private final Semaphore ended = new Semaphore(0);
    private final List<Lane> lanes = new ArrayList<>();
    private final Map<Fate, Long> counts = new EnumMap<>(Fate.class);

    /** A value that is too short for a stamp is known only by its length and its characters. */
    Eraser(
            final Target target,
            final long timeoutNs,
            final IntPredicate isOwnRun,
            final IntPredicate isOwnShortLength,
            final Runnable beforeFirstDelete) {
        this.beforeFirstDelete = beforeFirstDelete;
        this.target = target;
        this.timeoutNs = timeoutNs;
        this.isOwnRun = isOwnRun;
        this.isOwnShortLength = isOwnShortLength;
    }

    long count(final Fate fate) {
        return counts.getOrDefault(fate, 0L);
    }

    /** Returns whether any of the keys had a value. */
    boolean eraseValues(final Iterator<byte[]> keys) throws InterruptedException {
        boolean hasFound = false;
        while (keys.hasNext()) {
            final List<Lane> batch = take(keys);
            final List<Lane> own = read(batch, Target.Call::get);
            if (!own.isEmpty() && count(Fate.REMOVED) == 0) {
                beforeFirstDelete.run();
            }
            send(own, Target.Call::delete);
            batch.forEach(lane -> counts.merge(lane.fate, 1L, Long::sum));
            hasFound |= batch.stream().anyMatch(lane -> lane.fate != Fate.ABSENT);
        }
        return hasFound;
    }

    void eraseCounters(final Iterator<byte[]> keys) throws InterruptedException {
        while (keys.hasNext()) {
            final List<Lane> own = read(take(keys), Target.Call::getCounter);
            send(own, Target.Call::deleteCounter);
            // A plugin may keep its counters where a delete does not reach.
            final long left = read(own, Target.Call::getCounter).size();
            counts.merge(Fate.REMOVED, own.size() - left, Long::sum);
            counts.merge(Fate.UNREMOVABLE, left, Long::sum);
        }
    }

    private List<Lane> take(final Iterator<byte[]> keys) {
        int count = 0;
        while (count < KeyReader.CONCURRENCY && keys.hasNext()) {
            if (count == lanes.size()) {
                lanes.add(new Lane());
            }
            lanes.get(count++).key = keys.next();
        }
        return lanes.subList(0, count);
    }

    /** Returns those that are to be removed. */
    private List<Lane> read(final List<Lane> batch, final BiConsumer<Target.Call, byte[]> get)
            throws InterruptedException {
        batch.forEach(lane -> lane.fate = Fate.ABSENT);
        send(batch, get);
        return batch.stream().filter(lane -> lane.fate == Fate.REMOVED).toList();
    }

    private void send(final List<Lane> batch, final BiConsumer<Target.Call, byte[]> operation)
            throws InterruptedException {
        final List<Lane> open = new ArrayList<>(batch);
        for (int tries = 0; !open.isEmpty(); tries++) {
            if (tries == MAX_TRIES) {
                throw failure(KeyText.withItsEnd(open.get(0).key) + ": " + open.get(0).problem);
            }
            open.forEach(lane -> operation.accept(lane.call, lane.key));
            if (!ended.tryAcquire(open.size(), timeoutNs, TimeUnit.NANOSECONDS)) {
                throw failure("an operation did not end by its deadline");
            }
            open.removeIf(lane -> lane.problem == null);
        }
    }

    private CommandFailure failure(final String problem) {
        return new CommandFailure(
                ExitCode.FAILED,
                "not all keys are removed (" + problem + "): fix that, then run the same command again");
    }

    /** The semaphore publishes its result. */
    private final class Lane implements Target.Completion {
        private final ValueOrigin origin = new ValueOrigin();
        private final Target.Call call = target.newCall(this);
        private byte[] key = {};
        private Fate fate = Fate.ABSENT;
        private @Nullable String problem;

        @Override
        public void onValue(final ByteBuffer source, final int offset, final int length) {
            if (origin.isStamped(source, offset, length)) {
                fate = isOwnRun.test(origin.stamp().run()) ? Fate.REMOVED : Fate.OF_ANOTHER_LOAD;
            } else {
                fate = ValueOrigin.shortText(source, offset, length) != null && isOwnShortLength.test(length)
                        ? Fate.REMOVED
                        : Fate.FOREIGN;
            }
        }

        @Override
        public void onCounter(final long number, final boolean changed) {
            fate = number == 0 ? Fate.ABSENT : Fate.REMOVED;
        }

        @Override
        public void onDone(final Outcome outcome, final @Nullable String message) {
            problem = outcome.isSuccess() ? null : Objects.requireNonNullElse(message, outcome.label());
            ended.release();
        }
    }
}
