package io.quorate.cli.internal.data;

import io.quorate.cli.support.internal.option.Numbers;
import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.target.internal.KeySource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** One pass over a source and a cluster: a first copy, one that catches up, or a comparison. */
final class RedisPass implements SourceScan.Sink {
    private static final int KEYS_PER_QUESTION = 256;

    private final KeySource source;
    private final Selection selection;
    private final RedisImportOptions options;
    private final ImportLedger ledger;
    private final KeyWrites writes;
    private final Importer importer;
    private final Consumer<String> out;
    private final List<byte[]> unasked = new ArrayList<>();

    RedisPass(
            final KeySource source,
            final Selection selection,
            final RedisImportOptions options,
            final ImportLedger ledger,
            final KeyWrites writes,
            final Consumer<String> out) {
        this.source = source;
        this.selection = selection;
        this.options = options;
        this.ledger = ledger;
        this.writes = writes;
        this.importer = new Importer(writes);
        this.out = out;
    }

    Importer importer() {
        return importer;
    }

    @Override
    public void onKey(final String type, final Item item) {
        importer.add(item, effect -> tell(item.key(), effect));
    }

    /** An earlier pass may have copied it, before it grew or got another type. */
    @Override
    public void onSkipped(final byte[] name) {
        if (options.overwrites() || options.verifies()) {
            remove(name, effect -> {
                if (effect == Effect.DELETED) {
                    out.accept(SafeText.escaped(name) + " is skipped now, so its old copy got deleted");
                }
                tell(name, effect);
            });
        }
    }

    private void remove(final byte[] name, final Consumer<Effect> onEnd) {
        final Item key = new Item(options.kind(), name, new byte[0], null, null);
        importer.add(key, () -> writes.remove(key, ledger::mayHaveWritten, options.deletes()), onEnd);
    }

    private void tell(final byte[] name, final Effect effect) {
        if (effect == Effect.SURPLUS || (options.verifies() && effect.isDifference())) {
            out.accept(SafeText.escaped(name) + " " + effect.words());
        }
    }

    /** Looks for the selected keys that only the cluster has. */
    void findSurplus(final Listing listing, final Runnable beforeKey) throws InterruptedException {
        importer.finish();
        listing.run(options.kind(), item -> {
            beforeKey.run();
            final boolean isOwn =
                    item.isLease() || (item.kind() == Item.Kind.ATOMIC && ImportLedger.isLedger(item.key()));
            if (!isOwn && !selection.sourcesOf(item.key()).isEmpty()) {
                unasked.add(item.key());
            }
            if (unasked.size() == KEYS_PER_QUESTION) {
                askSource();
            }
        });
        askSource();
    }

    private void askSource() {
        final List<List<byte[]>> sources =
                unasked.stream().map(selection::sourcesOf).toList();
        final List<Boolean> exist;
        try {
            exist = source.exist(sources.stream().flatMap(List::stream).toList());
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailure(ExitCode.INTERRUPTED, "interrupted", e);
        }
        int from = 0;
        for (int i = 0; i < unasked.size(); i++) {
            final int to = from + sources.get(i).size();
            if (!exist.subList(from, to).contains(true)) {
                final byte[] name = unasked.get(i);
                remove(name, effect -> tell(name, effect));
            }
            from = to;
        }
        unasked.clear();
    }

    /** Prints the result, and fails unless the cluster is as the options ask. */
    void report() {
        final long differenceCount = importer.count(Effect::isDifference);
        if (options.verifies()) {
            out.accept(Numbers.counted(importer.count(effect -> effect == Effect.EQUAL), "key")
                    + " had the same value and expiry" + importer.parts(effect -> effect != Effect.EQUAL));
            if (differenceCount > 0) {
                throw new CommandFailure(
                        ExitCode.FAILED,
                        "the cluster differs from Redis in " + Numbers.counted(differenceCount, "key")
                                + ". Before the cut-over, catch up by " + RedisImportOptions.OVERWRITE + " "
                                + RedisImportOptions.DELETE);
            }
            return;
        }
        out.accept(importer.result());
        importer.requireEffect();
        if (importer.count(effect -> effect == Effect.SURPLUS) > 0) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "the cluster has old copies of keys that are skipped now: add " + RedisImportOptions.DELETE
                            + " to delete them");
        }
        if (differenceCount > 0) {
            out.accept("to replace those that differ, even if they are newer, add " + RedisImportOptions.OVERWRITE);
        }
    }
}
