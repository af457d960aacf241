package io.quorate.load.internal.cli.judge;

import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.load.internal.check.CheckMode;
import io.quorate.load.internal.check.CheckSettings;
import io.quorate.load.internal.check.RegisterCheck;
import io.quorate.load.internal.check.ViolationSink;
import io.quorate.load.internal.cli.option.load.TargetName;
import io.quorate.load.internal.workload.ValueStamp;
import io.quorate.load.internal.workload.Workload;
import io.quorate.target.Promise;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The option for checking reads. */
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class CheckOptions {

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--check",
            paramLabel = "MODE",
            description = "Check on each value read. integrity: it is undamaged, and this run wrote it to this key;"
                    + " regular: it is also no older than the last write acknowledged before the read; atomic: it is"
                    + " also no older than what an earlier read returned; off. If the target does not promise this, for"
                    + " example because R + W <= N, stale values are counted by age and are not violations (default:"
                    + " what"
                    + " the target promises; off if values are shorter than " + ValueStamp.BYTES + " bytes).")
    private @Nullable CheckMode mode;

    /** Returns the check for a workload, or null if it is off. */
    static @Nullable RegisterCheck create(
            final CheckMode inForce,
            final Workload workload,
            final int maxKeys,
            final Promise promise,
            final ViolationSink sink,
            final long nowNs) {
        return inForce == CheckMode.OFF
                ? null
                : new RegisterCheck(
                        CheckSettings.of(
                                inForce,
                                promise != Promise.EVENTUAL,
                                workload.runNumber(),
                                maxKeys,
                                workload.valueSizes().min()),
                        sink,
                        nowNs);
    }

    /** {@return the mode to record} If the target's promise is known only after it connects, that is the one that the user asked for. */
    public @Nullable String inForce(final Workload workload, final @Nullable Promise promise, final TargetName target) {
        if (promise == null) {
            return mode == null ? null : mode.label();
        }
        // With a TTL or documents, Quorate's values are atomic keys.
        final CheckMode chosen = mode(
                workload,
                promise != Promise.NONE && workload.hasAtomicValues() ? Promise.LINEARIZABLE : promise,
                target);
        return promise == Promise.NONE ? null : chosen.label();
    }

    /** Returns the mode in effect for a target with this promise; an impossible one is a usage error. */
    public CheckMode mode(final Workload workload, final Promise promise, final TargetName target) {
        if (promise == Promise.NONE) {
            // A file may be that of a run against another target.
            if (mode != null
                    && mode != CheckMode.OFF
                    && spec.commandLine().getParseResult().hasMatchedOption("--check")) {
                throw new UsageError(
                        spec,
                        "--check=" + mode.label() + " with --target=" + target.text()
                                + ", which stores no values: remove one of them");
            }
            return CheckMode.OFF;
        }
        final boolean tooShort = areTooShort(workload);
        if (mode == null) {
            return tooShort ? CheckMode.OFF : promised(promise);
        }
        if (mode != CheckMode.OFF && tooShort) {
            throw new UsageError(
                    spec,
                    "--check=" + mode.label() + " needs values that identify their writer, with at least "
                            + ValueStamp.BYTES
                            + " bytes, and --value-size=" + workload.valueSizes()
                            + ": make them longer, or use --check=off");
        }
        return mode;
    }

    /** Whether no value is long enough for a stamp. */
    static boolean areTooShort(final Workload workload) {
        return workload.mix().hasPlainKeys() && workload.valueSizes().max() < ValueStamp.BYTES;
    }

    private static CheckMode promised(final Promise promise) {
        return promise == Promise.LINEARIZABLE ? CheckMode.ATOMIC : CheckMode.REGULAR;
    }
}
