package io.quorate.rocksdb.internal.folder;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The torn ends of manifest and logs that RocksDB would not open.
 *
 * @param manifest null if RocksDB reads it as it is
 * @param logs those with {@link RecycledFragments}
 */
record TornEnds(@Nullable Manifest manifest, List<Path> logs) {

    /** Changes the files in their place. Only for a store that is {@linkplain Verdict#requireWhole whole}: in another, it would hide the damage. */
    void mend() throws IOException {
        if (manifest != null) {
            manifest.cutOffDamage(manifest.file());
        }
        for (final Path log : logs) {
            RecycledFragments.replaceTypesIn(log);
        }
    }
}
