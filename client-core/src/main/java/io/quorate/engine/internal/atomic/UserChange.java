package io.quorate.engine.internal.atomic;

import io.quorate.quorum.internal.atomic.Change;
import io.quorate.quorum.internal.atomic.Entry;
import io.quorate.quorum.internal.atomic.StepAborted;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The change of an update, whose function or codec may block. Usually it runs at once, amid its driver's step. If it
 * may not run on this thread, or its thread is evicted, the step is aborted, and the driver waits. The repeated step then
 * finds the result here. So a slow function delays only the writes of its own key.
 *
 * <p><b>Threads.</b> Confined to the {@link Mailbox}, but for the function itself.
 */
final class UserChange implements Change {
    /** What the function has made of a value. */
    private record Result(
            @Nullable Entry input,
            @Nullable Edit edit,
            @Nullable Throwable fault) {
        boolean isFor(final @Nullable Entry present) {
            return (input == null || present == null)
                    ? (input == null && present == null)
                    : Arrays.equals(input.value(), present.value());
        }
    }

    /** A codec takes less time for a smaller value than the way to another thread and back does. */
    private static final int LARGE_VALUE_BYTES = 4096;

    private final Change function;
    /** The function behind its condition. A result is kept for equal bytes, so a condition on the version must be asked anew each time. */
    private final Change conditional;

    private final KeyDrivers drivers;
    /** The thread of a caller that blocks, which takes the work on large values off the event loop. */
    private final @Nullable Executor caller;

    @SuppressWarnings("NullAway.Init") // set before the call is posted
    private AtomicCall call;

    private volatile @Nullable Result last;
    private volatile boolean isRunning;

    UserChange(
            final Change function,
            final UnaryOperator<Change> condition,
            final KeyDrivers drivers,
            final @Nullable Executor caller) {
        this.function = function;
        this.conditional = condition.apply(this::keptEditOf);
        this.drivers = drivers;
        this.caller = caller;
    }

    void belongTo(final AtomicCall newCall) {
        call = newCall;
    }

    /** Whether its driver has to wait for it. */
    boolean isAwaited() {
        return isRunning && call.driver != null;
    }

    @Override
    public Kind kind() {
        return Kind.UPDATING;
    }

    @Override
    public String name() {
        return function.name();
    }

    @Override
    public @Nullable Edit editOf(final @Nullable Entry present) {
        return conditional.editOf(present);
    }

    private @Nullable Edit keptEditOf(final @Nullable Entry present) {
        if (last == null || !last.isFor(present)) {
            evaluate(present);
        }
        final Result result = Objects.requireNonNull(last);
        return result.fault() == null ? result.edit() : UserChange.<RuntimeException>rethrow(result.fault());
    }

    private void evaluate(final @Nullable Entry present) {
        final Mailbox mailbox = drivers.mailbox;
        final KeyDriver driver = Objects.requireNonNull(call.driver);
        driver.lastFunction = this;
        isRunning = true;
        if (caller != null && present != null && present.value().length >= LARGE_VALUE_BYTES) {
            caller.execute(() -> applyAndResume(present, driver.times));
            throw new StepAborted();
        }
        if (!mailbox.mayRunUserCode(call.origin)) {
            mailbox.tell(call.origin, Mailbox.TaskKind.UPDATE_FUNCTION, () -> applyAndResume(present, driver.times));
            throw new StepAborted();
        }
        final long userCode = mailbox.beginUserCode();
        try {
            apply(present, driver.times);
        } finally {
            endOrResume(userCode);
        }
    }

    private void applyAndResume(final @Nullable Entry present, final KeyTimes times) {
        apply(present, times);
        resumeDriver();
    }

    private void endOrResume(final long userCode) {
        try {
            drivers.mailbox.endUserCode(userCode);
        } catch (final Mailbox.Evicted evicted) {
            try {
                resumeDriver();
            } catch (final Throwable fault) {
                // Only the eviction may leave this thread. The driver's timer still ends the call.
                evicted.addSuppressed(fault);
            }
            throw evicted;
        }
    }

    private void apply(final @Nullable Entry present, final KeyTimes times) {
        final long startNs = drivers.env.nowNs();
        // Once its call has ended, the driver may serve another key.
        if (call.driver != null) {
            times.onFunctionStart();
        }
        try {
            last = new Result(present, function.editOf(present), null);
        } catch (final Throwable fault) {
            last = new Result(present, null, fault);
        } finally {
            if (call.driver != null) {
                times.onFunctionEnd(drivers.env.nowNs() - startNs);
            }
            isRunning = false;
        }
    }

    private void resumeDriver() {
        drivers.mailbox.postAsCaller(call.origin, () -> {
            if (call.driver != null) {
                drivers.due(call.driver);
            }
        });
    }

    @SuppressWarnings("unchecked") // the caller gets the very exception, also a checked one from another language
    private static <T extends Throwable> Edit rethrow(final Throwable fault) throws T {
        throw (T) fault;
    }
}
