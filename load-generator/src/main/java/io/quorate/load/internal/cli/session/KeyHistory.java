package io.quorate.load.internal.cli.session;

import com.google.gson.JsonObject;
import io.quorate.load.internal.check.EarlierWrites;
import io.quorate.load.internal.file.JsonFile;
import io.quorate.load.internal.recorded.Members;
import io.quorate.load.internal.report.JsonText;
import io.quorate.load.internal.workload.Mix;
import io.quorate.load.internal.workload.Preset;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What commands have done to the keys of a load, as far as one folder and those beside it tell. A server cannot say who has
 * deleted a key, so without this it would get the blame.
 */
public final class KeyHistory {
    /** {@code quorate clean} leaves it in a folder whose keys it has removed. */
    private static final String CLEANED = "cleaned.json";

    private static final Pattern FILES =
            Pattern.compile("(run|preload|sweep|search|cleaned|load(\\.[0-9]+-of-[0-9]+)?)\\.json");

    private static final Pattern SHARD = Pattern.compile("shard-[0-9]+");

    /** A command that has changed the keys, up to a time. */
    private record Change(Path file, Instant time) {
        boolean isLoad() {
            return file.getFileName().toString().startsWith("load");
        }

        String text() {
            final String command = file.getFileName().toString().split("\\.", 2)[0];
            return "the " + command.replace("cleaned", "quorate clean") + " of " + file.getParent()
                    + " has changed these keys since";
        }
    }

    private final Function<String, @Nullable Object> options;
    private final List<Change> changes = new ArrayList<>();
    private final Set<Integer> runs = new HashSet<>();

    /** Reads the folders, for the keys that these options name. */
    public KeyHistory(final Path folder, final Function<String, @Nullable Object> options) {
        this.options = options;
        final Path own = folder.toAbsolutePath().normalize();
        final Path parent = own.resolve("..").normalize();
        Stream.of(
                        List.of(own),
                        list(parent),
                        isOfShard(own) ? list(parent.resolve("..").normalize()) : List.<Path>of())
                .flatMap(List::stream)
                .flatMap(each ->
                        Stream.concat(Stream.of(each), list(each).stream().filter(KeyHistory::isOfShard)))
                .distinct()
                .flatMap(each -> list(each).stream())
                .filter(file -> FILES.matcher(file.getFileName().toString()).matches() && Files.isRegularFile(file))
                .forEach(this::read);
        changes.sort(Comparator.comparing(Change::time).reversed());
    }

    /** With {@code --meet}, the folders of the shards are one level below that of their run. */
    private static boolean isOfShard(final Path folder) {
        return SHARD.matcher(String.valueOf(folder.getFileName())).matches();
    }

    /** Notes in a folder that the keys of a command with these options are gone. */
    public static void noteCleaned(final Path folder, final JsonObject config) throws IOException {
        final JsonObject keys = config.deepCopy();
        keys.keySet().retainAll(Set.of("target", "key-prefix", "key-size", "ttl", "workload", "mix"));
        // A folder may be somebody else's, and this name a link.
        Files.deleteIfExists(folder.resolve(CLEANED));
        Files.writeString(folder.resolve(CLEANED), JsonText.of(Map.of("config", keys)), StandardOpenOption.CREATE_NEW);
    }

    /** {@return words for the last change after the command of a file} */
    public Optional<String> after(final Path file) {
        final Path own = file.toAbsolutePath().normalize();
        final Instant time = changes.stream()
                .filter(change -> change.file().equals(own))
                .map(Change::time)
                .findFirst()
                .orElseGet(() -> Instant.ofEpochMilli(own.toFile().lastModified()));
        return changes.stream()
                .findFirst()
                .filter(change -> change.time().isAfter(time))
                .map(Change::text);
    }

    /** {@return words for the last change, if that came after a {@code quorate load} and was none} */
    public Optional<String> afterLoad() {
        return changes.stream()
                .findFirst()
                .filter(last -> !last.isLoad() && changes.stream().anyMatch(Change::isLoad))
                .map(Change::text);
    }

    /** {@return words for a change that only the values show} A known run that came before the load is none: the target has gone back. */
    public Optional<String> ofUnknownRun(final @Nullable EarlierWrites found, final int loadRun) {
        return found != null && found.runs().stream().anyMatch(run -> run != loadRun && !runs.contains(run))
                ? Optional.of("these keys hold values of another run")
                : Optional.empty();
    }

    private void read(final Path file) {
        try {
            if (JsonFile.read(file) instanceof JsonObject json
                    && !json.has("shards")
                    && Members.number(json, "writtenBelow", 1) > 0
                    && changesOurKeys(Members.object(json, "config"))) {
                runs.add((int) Members.number(Members.object(json, "target"), "runNumber", -1));
                changes.add(new Change(
                        file,
                        json.has("endedAt")
                                ? Instant.parse(Members.text(json, "endedAt"))
                                : Files.getLastModifiedTime(file).toInstant()));
            }
        } catch (final IOException | RuntimeException e) {
            // Any file may have such a name.
        }
    }

    private boolean changesOurKeys(final JsonObject config) {
        final String shard = Members.text(config, "shard");
        final Mix mix = Mix.parse(Members.text(config, "mix", "put=1"));
        final boolean isOtherShard = !shard.equals(own("shard"))
                && shard.replaceFirst(".*/", "").equals(own("shard").replaceFirst(".*/", ""));
        return keysOf(this::own).equals(keysOf(name -> Members.text(config, name)))
                && !isOtherShard
                && !mix.hasDocuments()
                && (mix.changesPlainKeys()
                        || (mix.hasPlainKeys()
                                && !Members.text(config, "no-preload").equals("true")));
    }

    /** What selects the data. Most options of a URL only say how to reach it. */
    private static List<Object> keysOf(final UnaryOperator<String> option) {
        final String target = option.apply("target");
        final boolean isQuorate = target.startsWith("quorate") || !target.contains("://");
        return List.of(
                target.replaceFirst(".*?://", "")
                        .replaceAll("[?&](?!(db|prefix|map|keyspace|table)=)[^&]*", "")
                        .replace('?', '&'),
                option.apply("key-prefix"),
                option.apply("key-size"),
                isQuorate
                        && (!option.apply("ttl").isEmpty()
                                || !Preset.ttlOf(option.apply("workload")).isZero()));
    }

    private String own(final String option) {
        return Objects.toString(options.apply(option), "");
    }

    private static List<Path> list(final Path folder) {
        try (Stream<Path> all = Files.list(folder)) {
            return all.toList();
        } catch (final IOException | UncheckedIOException e) {
            return List.of();
        }
    }
}
