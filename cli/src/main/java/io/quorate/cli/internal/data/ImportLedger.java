package io.quorate.cli.internal.data;

import com.google.gson.Gson;
import com.google.gson.JsonParseException;
import io.quorate.AtomicKeys;
import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a cluster remembers of its copies from Redis, in one atomic key. It knows a copy by where the keys go, since the source may have another
 * address at each pass.
 */
final class ImportLedger {
    static final String KEY = "quorate-import";

    private static final int FORMAT = 1;
    private static final Gson GSON = new Gson();

    private final AtomicKeys keys;
    private final Origin origin;
    private final List<Copy> own;
    private List<Copy> stored;

    /**
     * Tells sources apart.
     *
     * @param namespaceHex what {@code --rename} puts before the names that no other rule fits
     */
    private record Origin(String kind, int database, String namespaceHex) {}

    /** The keys from one origin whose names in the cluster begin with these bytes. */
    private record Copy(Origin origin, String prefixHex, long beganMs, boolean complete) {
        boolean isAt(final Copy other) {
            return origin.equals(other.origin) && prefixHex.equals(other.prefixHex);
        }

        boolean overlaps(final Copy other) {
            return prefixHex.startsWith(other.prefixHex) || other.prefixHex.startsWith(prefixHex);
        }

        Copy with(final Copy other) {
            return new Copy(origin, prefixHex, Math.min(beganMs, other.beganMs), complete || other.complete);
        }
    }

    private record Document(int format, @Nullable List<Copy> copies) {}

    /** Reads it. {@code nowMs} must not be later than the versions that this command will write. */
    ImportLedger(
            final AtomicKeys keys,
            final Item.Kind kind,
            final int database,
            final Selection selection,
            final long nowMs) {
        this.keys = keys;
        this.origin = new Origin(kind.toString(), database, HexFormat.of().formatHex(selection.targetOf(new byte[0])));
        this.own = selection.targetPrefixes().stream()
                .map(prefix -> new Copy(origin, HexFormat.of().formatHex(prefix), nowMs, false))
                .distinct()
                .toList();
        this.stored = parse(keys.get(KEY).text());
    }

    static boolean isLedger(final byte[] name) {
        return Arrays.equals(name, KEY.getBytes(StandardCharsets.UTF_8));
    }

    private static List<Copy> parse(final @Nullable String text) {
        if (text == null) {
            return List.of();
        }
        try {
            final Document document = GSON.fromJson(text, Document.class);
            if (document == null || document.format != FORMAT || document.copies == null) {
                throw new JsonParseException("the format is not " + FORMAT);
            }
            return document.copies;
        } catch (final JsonParseException e) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "the atomic key " + KEY
                            + " does not have this command's notes: use the release that has written it, or give your own key another name",
                    e);
        }
    }

    private Stream<Copy> overlapping() {
        return stored.stream()
                .filter(copy ->
                        copy.origin.kind.equals(origin.kind) && own.stream().anyMatch(copy::overlaps));
    }

    private Stream<Copy> earlierPasses() {
        return overlapping().filter(copy -> copy.origin.equals(origin));
    }

    /** Whether a pass has reached its end, for some of these keys. */
    boolean hasCompleted() {
        return earlierPasses().anyMatch(Copy::complete);
    }

    /** The copies of other sources that may have written some of these keys. A longer namespace is taken out of a shorter one. */
    private Stream<Copy> rivals() {
        return overlapping()
                .filter(copy -> !copy.origin.equals(origin)
                        && copy.origin.namespaceHex.length() >= origin.namespaceHex.length());
    }

    /** Whether another database was copied into the same namespace, so that nothing tells whose a key is. */
    boolean isAmbiguous() {
        return rivals().anyMatch(copy -> copy.origin.namespaceHex.equals(origin.namespaceHex));
    }

    /** Whether a key is no older than the first pass, and no other source's. */
    boolean mayHaveWritten(final Item key) {
        final String name = HexFormat.of().formatHex(key.key());
        return key.written().toEpochMilli()
                        >= earlierPasses().mapToLong(Copy::beganMs).min().orElse(0)
                && rivals().noneMatch(copy -> name.startsWith(copy.prefixHex));
    }

    /** Records a pass before its first write, and again at its end. */
    void note(final boolean isComplete) {
        stored = parse(keys.update(KEY, text -> {
                    final List<Copy> all = new ArrayList<>(parse(text));
                    for (final Copy copy : own) {
                        final Copy now = new Copy(origin, copy.prefixHex, copy.beganMs, isComplete);
                        final Copy merged = all.stream().filter(now::isAt).reduce(now, Copy::with);
                        all.removeIf(now::isAt);
                        all.add(merged);
                    }
                    return GSON.toJson(new Document(FORMAT, all));
                })
                .value()
                .text());
    }
}
