package io.quorate.cli.internal.data;

import io.quorate.CallOptions;
import io.quorate.QuorateClient;
import io.quorate.cli.support.internal.option.ClientOptions;
import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.cli.support.internal.program.Interruption;
import io.quorate.target.internal.KeySource;
import io.quorate.target.internal.SourceException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** {@code quorate import redis://}: decides which pass may run, and starts it over when the source's servers change. */
final class RedisImport {
    /** Low enough to leave a Redis most of its time. */
    static final int DEFAULT_RATE = 100_000;

    private static final String AMBIGUOUS =
            "another database was copied under the same prefix, so nothing tells whose a key is that this one lacks";
    private static final int MOST_SCANS = 10;
    private static final Duration LONGEST_OUTAGE = Duration.ofMinutes(1);
    private static final long PAUSE_MS = 500;

    private final KeySource source;
    private final Selection selection;
    private final RedisImportOptions options;
    private final ClientOptions clientOptions;
    private final Pace pace;
    private final Consumer<String> out;
    private final Interruption interruption;

    /** What begins anew with each scan. */
    private interface Attempt {
        /** Returns what prints the result. */
        Runnable run() throws InterruptedException;
    }

    RedisImport(
            final KeySource source,
            final Selection selection,
            final RedisImportOptions options,
            final ClientOptions clientOptions,
            final Pace pace,
            final Consumer<String> out) {
        this.source = source;
        this.selection = selection;
        this.options = options;
        this.clientOptions = clientOptions;
        this.pace = pace;
        this.out = out;
        this.interruption = Interruption.listen(pace::say);
        pace.limitByDefault(DEFAULT_RATE);
    }

    /** With a client, it also fails if the cluster would refuse the pass. */
    void dryRun(final @Nullable QuorateClient client) throws InterruptedException {
        if (client != null) {
            checkedLedger(client);
        }
        repeat(() -> {
            final Census census = new Census();
            final SourceScan scan = newScan(0);
            scan.run(this::step, census);
            return () -> {
                out.accept(census.text());
                scan.requireAll();
            };
        });
    }

    void run(final QuorateClient client) throws InterruptedException {
        final ImportLedger ledger = checkedLedger(client);
        final KeyWrites writes = new KeyWrites(client, clientOptions.timeout(), mode());
        if (!options.verifies()) {
            ledger.note(false);
        }
        repeat(() -> {
            final RedisPass pass = new RedisPass(source, selection, options, ledger, writes, out);
            final SourceScan scan = newScan(writes.clusterAheadMs());
            try {
                scan.run(this::step, pass);
                if (options.deletes() && scan.isEmpty()) {
                    throw new CommandFailure(
                            ExitCode.FAILED,
                            "Redis has none of these keys, so " + RedisImportOptions.DELETE
                                    + " would delete all: check the URL, or use 'quorate delete --prefix'");
                }
                if (options.deletes() || options.verifies()) {
                    pass.findSurplus(
                            new Listing(client, clientOptions, selection.commonPrefix(), pace),
                            this::checkInterruption);
                }
            } catch (final SourceException | CommandFailure e) {
                // A write that is still in flight could overtake those of the next scan.
                pass.importer().finish();
                throw e;
            }
            pass.importer().finish();
            return () -> {
                // Also if some keys have failed: the user may cut over without them.
                if (!options.verifies() && !scan.isEmpty()) {
                    ledger.note(true);
                }
                pass.report();
                scan.requireAll();
            };
        });
    }

    private KeyWrites.Mode mode() {
        if (options.verifies()) {
            return KeyWrites.Mode.COMPARE;
        }
        return options.overwrites() ? KeyWrites.Mode.CATCH_UP : KeyWrites.Mode.CREATE;
    }

    private ImportLedger checkedLedger(final QuorateClient client) {
        final ImportLedger ledger = new ImportLedger(
                client.atomic().with(CallOptions.DEFAULT.withTimeout(KeyWrites.timeoutOf(clientOptions.timeout()))),
                options.kind(),
                source.database(),
                selection,
                System.currentTimeMillis() + Math.min(0, KeyWrites.clusterAheadMs(client)));
        if (ledger.hasCompleted() && mode() == KeyWrites.Mode.CREATE) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "a copy of these keys is complete, and nothing was written. If your application uses the cluster by now, a further pass would undo"
                            + " its writes and deletes. If it still uses Redis, add " + RedisImportOptions.OVERWRITE);
        }
        if (ledger.isAmbiguous() && options.deletes()) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    AMBIGUOUS + ": leave out " + RedisImportOptions.DELETE + ", and delete such keys yourself");
        }
        if (ledger.isAmbiguous()) {
            pace.say(AMBIGUOUS + ". Such keys count as no difference");
        }
        return ledger;
    }

    private SourceScan newScan(final long clusterAheadMs) {
        final RedisValues values = new RedisValues(
                options.kind(), new ItemRules(clientOptions.reach().policy()), clusterAheadMs);
        return new SourceScan(source, selection, values, options.skipped(), out);
    }

    private void step() {
        checkInterruption();
        pace.step();
    }

    private void checkInterruption() {
        if (interruption.isRequested()) {
            throw new CommandFailure(
                    ExitCode.INTERRUPTED, "interrupted: the pass is not complete, and can be repeated");
        }
    }

    private void repeat(final Attempt attempt) throws InterruptedException {
        for (int scans = 1; ; scans++) {
            begin();
            try {
                if (scans == 1) {
                    source.otherDatabases()
                            .forEach(number ->
                                    pace.say("database " + number + " has keys too, which this pass does not read"));
                }
                final Runnable report = attempt.run();
                source.requireSameServers();
                report.run();
                return;
            } catch (final SourceException e) {
                if (!e.mayPass() || scans == MOST_SCANS) {
                    throw failure(e);
                }
                pace.say("starting over, since the scan may have missed keys: " + e.getMessage());
            }
        }
    }

    /** Waits for the end of a failover. */
    private void begin() throws InterruptedException {
        final long endNs = System.nanoTime() + LONGEST_OUTAGE.toNanos();
        for (boolean hasTold = false; ; hasTold = true) {
            try {
                source.begin();
                return;
            } catch (final SourceException e) {
                if (!e.mayPass() || System.nanoTime() - endNs > 0) {
                    throw failure(e);
                }
                if (!hasTold) {
                    pace.say("waiting up to a minute for Redis: " + e.getMessage());
                }
            }
            interruption.await(TimeUnit.MILLISECONDS.toNanos(PAUSE_MS));
            checkInterruption();
        }
    }

    private static CommandFailure failure(final SourceException cause) {
        return new CommandFailure(
                cause.mayPass() ? ExitCode.CANNOT_CONNECT : ExitCode.FAILED,
                cause.getMessage() + System.lineSeparator() + "The pass is not complete, and can be repeated",
                cause);
    }
}
