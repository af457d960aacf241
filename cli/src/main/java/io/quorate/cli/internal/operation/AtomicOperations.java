package io.quorate.cli.internal.operation;

import io.quorate.AtomicFate;
import io.quorate.AtomicKeys;
import io.quorate.AtomicResult;
import io.quorate.AtomicValue;
import io.quorate.cli.support.internal.option.Numbers;
import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.error.ClockSkewException;
import io.quorate.error.InDoubtException;
import io.quorate.error.Outcome;
import io.quorate.error.QuorateException;
import io.quorate.validation.internal.KeyText;
import io.quorate.version.Version;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs a command's operation on an atomic key. One that has not taken effect ends the command, with advice. */
final class AtomicOperations {
    static final String HELP_ON_DOUBT = "Exit code 1 with INDETERMINATE in the message means that the change may or may"
            + " not take effect. Repeat it only if a second one does no harm.";

    private AtomicOperations() {}

    /**
     * A change that has taken effect. Of one that was in doubt, less is known.
     *
     * @param before what the key held, null if that is not known
     * @param after what the change has left, null if that is not known
     */
    record Applied(@Nullable AtomicValue before, @Nullable AtomicValue after) {
        String describeBefore() {
            return before == null ? "unknown" : describe(before);
        }
    }

    /** Runs a change, and settles it if it is in doubt. */
    static Applied change(final AtomicKeys keys, final byte[] key, final Supplier<AtomicResult> change) {
        try {
            final AtomicResult result = explained(change);
            return new Applied(result.previous(), result.value());
        } catch (final InDoubtException doubt) {
            return settle(keys, key, doubt);
        }
    }

    /** Ends the command if the condition of a change has failed. */
    static AtomicResult requireApplied(final byte[] key, final AtomicResult result) {
        if (!result.applied()) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "the condition failed: atomic key " + KeyText.withItsEnd(key) + " holds "
                            + describe(result.value()));
        }
        return result;
    }

    /** Adds what the library cannot know: the command that frees a blocked key. */
    static <T> T explained(final Supplier<T> operation) {
        try {
            return operation.get();
        } catch (final ClockSkewException e) {
            throw new CommandFailure(
                    ExitCode.of(e),
                    e.getMessage()
                            + ". If only this key is from the future, 'quorate purge --atomic' removes it, with its value",
                    e);
        }
    }

    private static Applied settle(final AtomicKeys keys, final byte[] key, final InDoubtException doubt) {
        return switch (fateOf(keys, key, doubt)) {
            case APPLIED -> new Applied(null, writtenBy(keys, key, doubt.attempts()));
            case NOT_APPLIED ->
                throw new CommandFailure(
                        ExitCode.FAILED,
                        "the change was not applied, and never will be (" + Outcome.NOT_APPLIED + "): repeat it",
                        doubt);
            case UNKNOWN ->
                throw new CommandFailure(
                        ExitCode.of(doubt),
                        doubt.getMessage()
                                + ". It may even take effect after a get has missed it: repeat it only if a second"
                                + " one does no harm",
                        doubt);
        };
    }

    private static AtomicFate fateOf(final AtomicKeys keys, final byte[] key, final InDoubtException doubt) {
        try {
            return keys.fateOf(key, doubt.attempts());
        } catch (final QuorateException e) {
            return AtomicFate.UNKNOWN;
        }
    }

    /** Returns the key's value if one of these attempts wrote it, else null. An attempt with a single change has that change's version. */
    private static @Nullable AtomicValue writtenBy(
            final AtomicKeys keys, final byte[] key, final List<Version> attempts) {
        try {
            final AtomicValue present = keys.get(key);
            return present.found() && attempts.contains(present.version()) ? present : null;
        } catch (final QuorateException e) {
            return null;
        }
    }

    private static String describe(final AtomicValue value) {
        final byte[] bytes = value.bytes();
        return bytes == null ? "nothing" : Numbers.counted(bytes.length, "byte") + " of version " + value.version();
    }
}
