package io.quorate.cli.support.internal.option;

import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.cli.support.internal.program.FileErrors;
import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.node.DiskOptions;
import io.quorate.node.NodeConfig;
import io.quorate.node.StorageEngine;
import io.quorate.node.SyncMode;
import io.quorate.node.internal.DiskEngines;
import io.quorate.node.internal.StoreRefusedException;
import io.quorate.time.Env;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/** Where a node keeps its keys. */
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class DataOptions {
    /** The disk options of a node by default. A disk failure is not reported here: it shows as failed requests. */
    public static final DiskOptions DEFAULT =
            new DiskOptions(SyncMode.ALWAYS, DiskOptions.DEFAULT_MEMORY_BYTES, problem -> {});

    private static final String INTERVAL = "interval:";

    /** That of a node in memory, less what a node on disk needs for the values that it has read or replaced. */
    private static final int RECORD_CACHE_HEAP_PERCENT = 40;

    /** The bounds of messages do not shrink with the heap. */
    private static final long HEAP_FOR_REQUESTS_BYTES = 80L << 20;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description =
                    "Store the keys in this directory, which is created if it is missing (default: keep them in memory"
                            + " until the node stops; beyond loopback, that needs --in-memory).")
    private @Nullable Path data;

    @Option(
            names = "--in-memory",
            description =
                    "Allow a node that other machines can reach to run without --data, although all keys are lost if all"
                            + " nodes stop.")
    private boolean inMemory;

    @Option(
            names = "--sync",
            paramLabel = "MODE",
            description = "When a write is acknowledged. always: when it is synced to the disk, so that a power failure"
                    + " loses nothing. interval:50ms: at once, with a sync every 50 ms; a power failure loses the"
                    + " writes of the last interval, and those made while a sync ran."
                    + " none: at once; a power failure loses what the operating"
                    + " system has not written yet, usually up to 30 s. A killed node loses nothing in any mode"
                    + " (default: always).")
    private @Nullable String sync;

    @Option(
            names = "--data-memory",
            paramLabel = "BYTES",
            converter = Numbers.Bytes.class,
            description =
                    "Most memory for all caches and write buffers (default: 268M outside the heap, and up to 40%% of the heap for records).")
    private @Nullable Double memory;

    @Option(names = "--nodes-on-machine", hidden = true, description = "How many nodes a parent process has started.")
    private int nodesOnMachine = 1;

    @Option(
            names = "--allow-data-loss",
            description = "Allow --linearizable-puts with a --sync that can lose acknowledged writes.")
    private boolean allowDataLoss;

    /** The folder; null to keep the keys in memory. */
    public @Nullable Path folder() {
        return data;
    }

    /** Whether the operator accepts that the keys are only in memory. */
    public boolean isInMemory() {
        return inMemory;
    }

    /** Whether writes may be lost although puts are linearizable. */
    public boolean allowsDataLoss() {
        return allowDataLoss;
    }

    /** Refuses options that contradict each other, before anything is opened. */
    public void check() {
        if (data == null && (sync != null || memory != null || allowDataLoss)) {
            final String option = sync != null ? "--sync" : memory != null ? "--data-memory" : "--allow-data-loss";
            throw new UsageError(spec, option + " is only for nodes with --data: name a directory, or leave it out");
        }
    }

    /** Opens the engine of a node on a folder. */
    public static StorageEngine open(
            final Path folder, final NodeConfig config, final DiskOptions options, final Env env) {
        try {
            return engines().open(folder, config, options, env);
        } catch (final IOException e) {
            throw failure(e);
        }
    }

    /** Returns the implementation of disk stores; fails if its jar is missing. */
    public static DiskEngines engines() {
        try {
            return DiskEngines.find();
        } catch (final IllegalStateException e) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "--data needs quorate-rocksdb.jar in the directory of quorate.jar: copy it there; ./quorate and 'mvn"
                            + " -pl :quorate-storage-rocksdb -am package' build it",
                    e);
        }
    }

    /** How a command ends whose folder cannot be used. */
    public static CommandFailure failure(final IOException e) {
        if (e instanceof AccessDeniedException) {
            return new CommandFailure(
                    ExitCode.USAGE,
                    "--data: " + FileErrors.of(e)
                            + ": use the account that owns the directory, or name another directory",
                    e);
        }
        return e instanceof StoreRefusedException
                ? new CommandFailure(ExitCode.USAGE, "--data: " + OptionNames.in(String.valueOf(e.getMessage())), e)
                : new CommandFailure(ExitCode.DISK_FAILED, "the disk failed: " + FileErrors.of(e), e);
    }

    /** When a write is acknowledged; a usage error if {@code --sync} is malformed. */
    public SyncMode mode() {
        final String text = sync;
        if (text == null || text.equals("always")) {
            return SyncMode.ALWAYS;
        }
        if (text.equals("none")) {
            return SyncMode.NONE;
        }
        try {
            if (text.startsWith(INTERVAL)) {
                return SyncMode.every(new Durations().convert(text.substring(INTERVAL.length())));
            }
        } catch (final IllegalArgumentException | TypeConversionException e) {
            throw new UsageError(spec, "--sync=" + text + ": " + e.getMessage(), e);
        }
        throw new UsageError(spec, "--sync=" + text + " is unknown: use always, interval:50ms or none");
    }

    /** The bound of all caches and write buffers, or null if none is given; a usage error if it is too little. */
    public @Nullable Long memoryBytes() {
        final Double bytes = memory;
        if (bytes == null) {
            return null;
        }
        if (bytes < DiskOptions.LEAST_MEMORY_BYTES) {
            throw new UsageError(
                    spec,
                    "--data-memory=" + Numbers.text(bytes) + " must be " + DiskOptions.LEAST_MEMORY_BYTES + " or more");
        }
        return bytes.longValue();
    }

    /** The limit of the record cache, for a node that has its JVM to itself. */
    public long recordCacheBytes() {
        return recordCacheBytes(Runtime.getRuntime().maxMemory(), nodesOnMachine);
    }

    static long recordCacheBytes(final long heapBytes, final int nodeCount) {
        final long share =
                Math.min(heapBytes / 100 * RECORD_CACHE_HEAP_PERCENT, (heapBytes - HEAP_FOR_REQUESTS_BYTES) / 2);
        return Math.max(DiskOptions.LEAST_RECORD_CACHE_BYTES, share / Math.max(1, nodeCount));
    }
}
