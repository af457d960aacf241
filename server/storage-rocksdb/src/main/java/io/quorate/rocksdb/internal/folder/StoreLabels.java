package io.quorate.rocksdb.internal.folder;

import io.quorate.node.internal.ServedEpoch;
import io.quorate.node.internal.StoreLabel;
import io.quorate.node.internal.StoreOrigin;
import java.io.File;
import java.nio.file.Path;
import java.time.Instant;
import java.util.OptionalLong;

/** Reads what a folder says of itself. */
public final class StoreLabels {
    private StoreLabels() {}

    public static StoreLabel of(final Path folder, final StoreIdentity identity) {
        final String served = identity.recall(ServedEpoch.FACT);
        final String[] ring = served == null ? null : served.split(" ", 2);
        final OptionalLong timeMs = identity.backupTimeMs();
        return new StoreLabel(
                identity.member(),
                StoreOrigin.of(identity),
                ring == null ? 0 : Long.parseLong(ring[0]),
                ring == null ? null : ring[1],
                identity.isBackup(),
                Instant.ofEpochMilli(timeMs.orElseGet(() -> lastChangeMs(folder))),
                timeMs.isPresent(),
                identity.shortestGraceMs());
    }

    /** {@return when the database last wrote a file, in milliseconds since 1970} */
    private static long lastChangeMs(final Path folder) {
        long lastMs = 0;
        final File[] files = folder.resolve(StoreFolder.DATABASE).toFile().listFiles();
        for (final File file : files == null ? new File[0] : files) {
            lastMs = Math.max(lastMs, file.lastModified());
        }
        return lastMs;
    }
}
