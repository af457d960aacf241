package io.quorate.cli.internal.options;

import io.quorate.cli.support.internal.option.Numbers;
import io.quorate.node.internal.StoreLabel;
import io.quorate.node.internal.StoreOrigin;
import io.quorate.ring.RingState;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.UUID;
import picocli.CommandLine.Model.CommandSpec;

/** Describes a data folder or a backup in one line. */
public final class StoreText {

    private StoreText() {}

    /** Prints the line on standard error, since scripts read the standard output. Says nothing of a store that has never served. */
    public static void tell(final CommandSpec spec, final Path folder, final StoreLabel label) {
        if (label.fingerprint() != null) {
            spec.commandLine().getErr().println(of(folder, label));
        }
    }

    /** {@return the line} */
    public static String of(final Path folder, final StoreLabel label) {
        final StoreOrigin origin = label.origin();
        final RingState ring = origin.ring();
        final UUID history = origin.history();
        return folder + ": " + (label.isBackup() ? "backup" : "store") + " of " + label.member()
                + (label.isTimeExact() ? " from " + label.time().truncatedTo(ChronoUnit.SECONDS) : "")
                + (history == null ? "" : ", cluster " + history)
                + ", epoch " + label.epoch()
                + (ring == null ? "" : ", " + Numbers.counted(ring.members().size(), "member"))
                + ", " + completeness(label);
    }

    private static String completeness(final StoreLabel label) {
        if (!label.origin().isCompleteSource()) {
            return "incomplete: it lacks keys of that ring";
        }
        return label.isBackup() && label.origin().ring() == null
                ? "of an earlier release, which does not say whether it was complete"
                : "complete";
    }
}
