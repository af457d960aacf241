package io.quorate.load.internal.cli.report;

import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.quorate.cli.support.internal.option.Numbers;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.cli.support.internal.program.FileErrors;
import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.load.internal.cli.session.KeyHistory;
import io.quorate.load.internal.config.LaterOptions;
import io.quorate.load.internal.counter.CreateCheck;
import io.quorate.load.internal.guard.ServerWatch;
import io.quorate.load.internal.recorded.Members;
import io.quorate.load.internal.trace.Trace;
import io.quorate.load.internal.trace.TraceException;
import io.quorate.load.internal.workload.ChangedKeys;
import io.quorate.load.internal.workload.Mix;
import io.quorate.load.internal.workload.OperationType;
import io.quorate.load.internal.workload.Preset;
import io.quorate.load.internal.workload.Replay;
import io.quorate.load.internal.workload.ValueSizes;
import io.quorate.load.internal.workload.ValueStamp;
import io.quorate.load.internal.workload.Workload;
import io.quorate.target.Target;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/** Removes the keys of a run. */
@Command(
        name = "clean",
        description = {
            "Removes the keys that a run, sweep, search or load has written, and only those.",
            "It reads each key, and deletes it if its value has the stamp of that run. Counters, and values under 28 bytes, have no stamp: they are known"
                    + " by their generated names. Options default to those of the run."
        },
        footer = {"", "Example:", "  quorate clean runs/before"})
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class CleanCommand implements Callable<Integer> {
    private static final Pattern FILES =
            Pattern.compile("(run|preload|sweep|search|load(\\.[0-9]+-of-[0-9]+)?)\\.json");

    /** Nobody knows how far a killed run has inserted. The search ends after so many names without a value. */
    private static final int INSERT_BLOCK = 50_000;

    @Spec
    private CommandSpec spec;

    @Mixin
    private RunServers servers;

    @Option(names = "--any-load", description = "Also remove those of its keys that another load has written since.")
    private boolean isAnyLoad;

    @Parameters(paramLabel = "RUN", description = "Run folder.")
    private Path run;

    @Override
    public Integer call() throws InterruptedException {
        int exitCode = ExitCode.OK;
        for (final String name : files(spec, run)) {
            final SavedRun saved = SavedRun.read(spec, run, name);
            try {
                exitCode = Math.max(
                        exitCode, report(saved.option("trace") == null ? cleanGenerated(saved) : cleanReplay(saved)));
            } catch (final IllegalArgumentException | TypeConversionException | TraceException e) {
                throw new UsageError(
                        spec, "the keys of " + saved.file(name) + " cannot be found: " + e.getMessage(), e);
            }
        }
        return exitCode;
    }

    static List<String> files(final CommandSpec spec, final Path run) {
        try (Stream<Path> all = Files.list(run)) {
            final List<String> names = all.map(file -> file.getFileName().toString())
                    .filter(FILES.asMatchPredicate())
                    .sorted()
                    .toList();
            if (names.isEmpty()) {
                throw new UsageError(
                        spec, run + " holds no run: name a folder that run, sweep, search or load has written");
            }
            return names;
        } catch (final IOException e) {
            throw new UsageError(spec, run + " cannot be used as the run folder: " + FileErrors.of(e), e);
        }
    }

    private static Set<Integer> runNumbers(final SavedRun saved) {
        final Set<Integer> numbers = new HashSet<>();
        if (saved.json().has("writtenBelow")) {
            numbers.add(Workload.loadRunNumber(Long.parseLong(String.valueOf(saved.option("seed")))));
        }
        Stream.concat(Stream.of(saved.json()), Members.objects(saved.json(), "shards").stream())
                .flatMap(part -> Stream.of(Members.object(part, "target"), Members.object(part, "load")))
                .flatMap(member -> Stream.ofNullable(Members.number(member, "runNumber")))
                .forEach(number -> numbers.add(number.intValue()));
        return numbers;
    }

    private IntPredicate ownRuns(final SavedRun saved) {
        final Set<Integer> numbers = runNumbers(saved);
        if (numbers.isEmpty() && !isAnyLoad) {
            throw new UsageError(
                    spec,
                    run
                            + " does not tell the stamp of its values: add --any-load, which removes those of every load under its keys");
        }
        return number -> isAnyLoad || numbers.contains(number);
    }

    private Eraser cleanGenerated(final SavedRun saved) throws InterruptedException {
        final int count = new Numbers.Whole().convert(String.valueOf(saved.option("keys")));
        // Early releases recorded only the name of a preset.
        final Mix mix = saved.option("mix") != null
                ? Mix.parse(String.valueOf(saved.option("mix")))
                : Preset.parse(Objects.requireNonNullElse(saved.option("workload"), "read"))
                        .mix();
        final Workload names = Workload.builder()
                .mix(Mix.parse(mix.hasDocuments() ? "update=1" : "delete=1"))
                .valueSizes(ValueSizes.fixed(mix.hasDocuments() ? ValueStamp.BYTES : 0))
                .ttlMs(mix.hasPlainKeys() ? saved.ttlMs() : 0)
                .keyCount(count)
                .keyPrefix(saved.keyPrefix())
                .keySize(new Numbers.SmallBytes().convert(String.valueOf(saved.option("key-size"))))
                .build();
        final ValueSizes sizes = ValueSizes.parse(String.valueOf(saved.option("value-size")), Integer.MAX_VALUE);
        final IntPredicate isOwn = saved.ownKeys(spec);
        final IntPredicate runs = ownRuns(saved);
        try (Target target = servers.open(saved, names);
                ServerWatch watch = servers.watch(target, sizes.max())) {
            final Eraser eraser = new Eraser(
                    watch.bound(target),
                    servers.longestNs(),
                    runs,
                    length -> length >= sizes.min() && length <= sizes.max(),
                    () -> noteCleaned(saved));
            if (mix.changesValues() || (mix.hasPlainKeys() && !Boolean.parseBoolean(saved.option("no-preload")))) {
                eraser.eraseValues(IntStream.range(0, count)
                        .filter(isOwn)
                        .mapToObj(names::plainKey)
                        .iterator());
            }
            final double due = Members.objects(saved.json(), "loads").stream()
                    .mapToDouble(load -> Members.number(load, "due", 0))
                    .max()
                    .orElse(Members.number(Members.object(saved.json(), "load"), "offered", 0));
            boolean hasMore = mix.hasInserts();
            for (int from = count; hasMore && from < Integer.MAX_VALUE - INSERT_BLOCK; from += INSERT_BLOCK) {
                hasMore = eraser.eraseValues(IntStream.range(from, from + INSERT_BLOCK)
                                .filter(isOwn)
                                .mapToObj(names::plainKey)
                                .iterator())
                        || from < Math.max(count + due, Members.number(saved.json(), "keysUsed", 0));
            }
            if (mix.includes(OperationType.CREATE)) {
                eraseCreated(saved, names, eraser);
            }
            // To a target with counters, a lock or a limit is one too.
            for (final OperationType type : List.of(OperationType.INCREMENT, OperationType.LOCK, OperationType.LIMIT)) {
                if ((type.isOnCounter() ? mix.hasCounters() : mix.includes(type)) && target.hasCounters()) {
                    eraser.eraseCounters(IntStream.range(0, count)
                            .filter(isOwn)
                            .mapToObj(key -> names.keyOf(type, key))
                            .iterator());
                }
            }
            return eraser;
        }
    }

    /** Each shard has counted its own keys from 0. A run that was killed does not tell how far. */
    private static void eraseCreated(final SavedRun saved, final Workload names, final Eraser eraser)
            throws InterruptedException {
        final long told = (long) Members.number(Members.object(saved.json(), CreateCheck.NAME), CreateCheck.KEYS, -1);
        final long end = told < 0 ? Long.MAX_VALUE : told;
        for (final int runNumber : runNumbers(saved)) {
            boolean hasMore = true;
            for (long from = 0; hasMore && from < end; from += INSERT_BLOCK) {
                hasMore = eraser.eraseValues(LongStream.range(from, Math.min(end, from + INSERT_BLOCK))
                                .mapToObj(number -> names.createdKey(runNumber, number))
                                .iterator())
                        || told >= 0;
            }
        }
    }

    private Eraser cleanReplay(final SavedRun saved) throws InterruptedException {
        final JsonObject told = Members.object(saved.json(), "trace");
        final Trace trace = Trace.scan(
                Path.of(String.valueOf(saved.option("trace"))),
                new Trace.Limit((long) Members.number(told, "operations", Double.MAX_VALUE), Long.MAX_VALUE),
                Runtime.getRuntime().maxMemory());
        // A folder must not have the keys in any file of this machine sent to its author.
        if (!servers.isTargetTyped() && !trace.digest().equals(saved.option(LaterOptions.TRACE_DIGEST))) {
            throw new UsageError(
                    spec,
                    "the trace " + trace.file()
                            + " has other operations than the run had: to look for its keys anyway, name the servers by --target");
        }
        final JsonObject place = told.isEmpty() ? Members.object(saved.json(), "target") : told;
        trace.moveUnder(Members.text(place, "keyPrefix"));
        final IntPredicate runs = ownRuns(saved);
        final Replay replay = new Replay(
                trace, Replay.BY_SCHEDULE, ValueSizes.fixed(0), !Boolean.parseBoolean(saved.option("no-preload")));
        final SavedRun.Shard shard = saved.shard(spec);
        final Workload deletes = Workload.builder()
                .mix(Mix.parse("delete=1"))
                .keyCount(1)
                .valueSizes(ValueSizes.fixed(0))
                // On Quorate, any TTL selects the atomic keys.
                .ttlMs(new JsonPrimitive(true).equals(place.get("ttlsReplayed")) ? 1 : saved.ttlMs())
                .build();
        try (Target target = servers.open(saved, deletes);
                ServerWatch watch = servers.watch(
                        target,
                        Math.max(
                                trace.writtenLengths().max(),
                                trace.firstLengths().max()));
                ChangedKeys keys = new ChangedKeys(replay, shard.number(), shard.count())) {
            // Under its real name, a short value may be the application's.
            final Eraser eraser = new Eraser(
                    watch.bound(target),
                    servers.longestNs(),
                    runs,
                    length -> trace.keyPrefix().endsWith(Replay.PREFIX),
                    () -> {});
            eraser.eraseValues(Stream.generate(() -> Optional.ofNullable(keys.next()))
                    .takeWhile(Optional::isPresent)
                    .map(Optional::orElseThrow)
                    .iterator());
            return eraser;
        }
    }

    private void noteCleaned(final SavedRun saved) {
        try {
            KeyHistory.noteCleaned(run, Members.object(saved.json(), "config"));
        } catch (final IOException e) {
            spec.commandLine()
                    .getErr()
                    .println("quorate: cannot write to " + run + " (" + FileErrors.of(e)
                            + "), so load and verify will take these keys for lost: use a new folder");
        }
    }

    private int report(final Eraser eraser) {
        spec.commandLine()
                .getOut()
                .println("removed " + Numbers.counted(eraser.count(Eraser.Fate.REMOVED), "key")
                        + kept(
                                eraser.count(Eraser.Fate.OF_ANOTHER_LOAD),
                                "of another load, which --any-load would remove")
                        + kept(eraser.count(Eraser.Fate.FOREIGN), "that no load is known to have written")
                        + kept(eraser.count(Eraser.Fate.UNREMOVABLE), "of counters, which this target cannot remove"));
        return eraser.count(Eraser.Fate.UNREMOVABLE) == 0 ? ExitCode.OK : ExitCode.FAILED;
    }

    private static String kept(final long count, final String which) {
        return count == 0 ? "" : "; kept " + Numbers.counted(count, "key") + " " + which;
    }
}
