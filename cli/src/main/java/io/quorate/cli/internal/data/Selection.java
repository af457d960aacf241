package io.quorate.cli.internal.data;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Which keys of a source are copied, and which names they get. */
final class Selection {
    private final List<Glob> patterns;

    /** The longest first, and in the end one that keeps any name. */
    private final List<Rename> renames;

    /** Replaces the start of a name. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Rename(byte[] from, byte[] to) {}

    Selection(final List<Glob> patterns, final List<Rename> renames) {
        this.patterns = patterns;
        this.renames = Stream.concat(renames.stream(), Stream.of(new Rename(new byte[0], new byte[0])))
                .sorted(Comparator.comparingInt(rename -> -rename.from.length))
                .toList();
    }

    boolean includes(final byte[] source) {
        return patterns.stream().anyMatch(pattern -> pattern.matches(source));
    }

    byte[] targetOf(final byte[] source) {
        for (final Rename rename : renames) {
            if (Listing.hasPrefix(source, rename.from)) {
                return replaced(source, rename.from, rename.to);
            }
        }
        return source;
    }

    private static byte[] replaced(final byte[] name, final byte[] from, final byte[] to) {
        return ByteBuffer.allocate(name.length - from.length + to.length)
                .put(to)
                .put(name, from.length, name.length - from.length)
                .array();
    }

    /** The selected names that become this one. If the source has several of them, the first gets it. */
    List<byte[]> sourcesOf(final byte[] target) {
        final List<byte[]> sources = new ArrayList<>(1);
        for (final Rename rename : renames) {
            if (Listing.hasPrefix(target, rename.to)) {
                final byte[] source = replaced(target, rename.to, rename.from);
                if (includes(source) && Arrays.equals(targetOf(source), target)) {
                    sources.add(source);
                }
            }
        }
        return sources;
    }

    /** The names that would get the same name as this one, and come first. */
    List<byte[]> rivalsOf(final byte[] source) {
        return renames.size() == 1
                ? List.of()
                : sourcesOf(targetOf(source)).stream()
                        .takeWhile(other -> !Arrays.equals(other, source))
                        .toList();
    }

    /** Every target begins with one of these. */
    List<byte[]> targetPrefixes() {
        final List<byte[]> prefixes = new ArrayList<>();
        for (final Glob pattern : patterns) {
            final byte[] prefix = pattern.prefix();
            prefixes.add(targetOf(prefix));
            renames.stream()
                    .filter(rename -> rename.from.length > prefix.length && Listing.hasPrefix(rename.from, prefix))
                    .forEach(rename -> prefixes.add(rename.to));
        }
        return prefixes;
    }

    /** Every target begins with this. */
    byte[] commonPrefix() {
        return targetPrefixes().stream()
                .reduce((a, b) -> Arrays.equals(a, b) ? a : Arrays.copyOf(a, Arrays.mismatch(a, b)))
                .orElseThrow();
    }
}
