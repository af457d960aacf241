package io.quorate.target.internal;

import io.quorate.target.TargetConfig;
import io.quorate.target.TargetException;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The keys of one database of another store. It only reads.
 *
 * <p><b>Threads.</b> One; calls block, each with a deadline. <b>Errors.</b> {@link SourceException}.
 */
public interface KeySource extends AutoCloseable {

    /** A provider of targets whose keys can be read too. */
    interface Provider {
        /** Finds the servers. Like {@code TargetProvider.create}, it refuses wrong options by an {@link IllegalArgumentException}. */
        KeySource open(TargetConfig config) throws TargetException, InterruptedException;
    }

    int database();

    /** Connects to the present primaries, and begins a scan. It may be called again after any failure. */
    void begin() throws InterruptedException;

    /** {@return the numbers of the other databases that have keys, as far as the servers tell} */
    List<Integer> otherDatabases() throws InterruptedException;

    /** {@return the next few names, perhaps none; null at the end} A key that exists all the time comes at least once. */
    @Nullable
    List<byte[]> nextNames() throws InterruptedException;

    /** Reads those of the keys that exist, a few MiB at a time. It does not read a value that would take more than {@code maxBytes}. */
    void read(List<byte[]> names, int maxBytes, Consumer<SourceKey> sink) throws InterruptedException;

    /** {@return whether each of the keys exists} */
    List<Boolean> exist(List<byte[]> names) throws InterruptedException;

    /** Fails if keys may have moved to other servers since {@link #begin}, so that the scan may have missed them. */
    void requireSameServers() throws InterruptedException;

    @Override
    void close();
}
