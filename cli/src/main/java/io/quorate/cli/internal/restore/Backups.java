package io.quorate.cli.internal.restore;

import io.quorate.cli.internal.options.StoreText;
import io.quorate.cli.support.internal.option.DataOptions;
import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.cli.support.internal.program.FileErrors;
import io.quorate.node.NodeConfig;
import io.quorate.node.internal.StoreLabel;
import io.quorate.node.internal.StoreOrigin;
import io.quorate.node.internal.StoreReader;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingFingerprint;
import io.quorate.ring.RingState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Backups, or the folders of stopped nodes, open for reading. */
final class Backups implements AutoCloseable {

    private final Map<Path, StoreReader> readers = new LinkedHashMap<>();

    /** Opens the folders, and prints what each one holds. */
    void open(final List<Path> folders, final Consumer<String> say) {
        for (final Path folder : folders) {
            try {
                for (final Path earlier : readers.keySet()) {
                    if (Files.exists(folder) && Files.isSameFile(earlier, folder)) {
                        throw new CommandFailure(ExitCode.USAGE, folder + " is named twice: name each backup once");
                    }
                }
                final StoreReader reader = DataOptions.engines().read(folder);
                readers.put(folder, reader);
                say.accept(StoreText.of(folder, reader.label()));
            } catch (final IOException e) {
                throw new CommandFailure(ExitCode.USAGE, "a backup cannot be read: " + FileErrors.of(e), e);
            }
        }
    }

    /**
     * Describes each backup as a {@link Copy}.
     *
     * @param lists member lists from the operator, for backups that contain none
     * @param assumedGraceMs the tombstone grace period to assume if no backup records one
     */
    List<Copy> copies(final Placements placements, final MemberLists lists, final long assumedGraceMs) {
        final List<StoreLabel> labels =
                readers.values().stream().map(StoreReader::label).toList();
        addListsOf(labels, lists);
        final long graceMs = labels.stream()
                .flatMapToLong(label -> label.shortestGraceMs().stream())
                .min()
                .orElse(assumedGraceMs);
        final List<Copy> copies = new ArrayList<>();
        readers.forEach((folder, reader) -> {
            final StoreLabel label = reader.label();
            final StoreOrigin origin = label.origin();
            final RingState ring = ringOf(folder, label, lists);
            copies.add(new Copy(
                    folder.toString(),
                    label.member() + " " + label.time() + " " + label.epoch() + " " + label.fingerprint(),
                    new Copy.Origin(
                            label.member(),
                            origin.history(),
                            Placements.fingerprintOf(ring),
                            placements.of(ring, folder.toString()),
                            origin.isCompleteSource()),
                    new Copy.Age(
                            label.time().toEpochMilli(),
                            label.isTimeExact(),
                            origin.mayHavePurged() ? graceMs : NodeConfig.KEEP_TOMBSTONES,
                            origin.atomicPurgedUpTo(),
                            origin.clockReset()),
                    recordsOf(reader)));
        });
        return copies;
    }

    /** {@return the smallest W that was declared for the cluster of any backup} */
    OptionalInt declaredWriteQuorum() {
        return readers.values().stream()
                .mapToInt(reader -> reader.label().origin().writeQuorum())
                .filter(quorum -> quorum > 0)
                .min();
    }

    /**
     * Adds candidate member lists: those in the backups, and a guess. Usually each member has a backup, and all weights
     * are equal.
     */
    private static void addListsOf(final List<StoreLabel> labels, final MemberLists lists) {
        for (final StoreLabel label : labels) {
            final RingState ring = label.origin().ring();
            if (ring != null) {
                lists.add(ring.nodes());
                lists.add(ring.former());
            }
            lists.add(labels.stream()
                    .filter(other -> String.valueOf(other.fingerprint()).equals(label.fingerprint()))
                    .map(StoreLabel::member)
                    .distinct()
                    .map(name -> new NodeDescriptor(name, name, 1, ""))
                    .toList());
        }
    }

    private static RingState ringOf(final Path folder, final StoreLabel label, final MemberLists lists) {
        final RingState held = label.origin().ring();
        if (held != null) {
            return held;
        }
        final String fingerprint = label.fingerprint();
        if (fingerprint == null) {
            throw new CommandFailure(
                    ExitCode.USAGE, folder + " has never served a ring, so it has no keys: leave it out");
        }
        final RingState found = lists.find(label.epoch(), RingFingerprint.parse(fingerprint));
        if (found == null) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    folder + " is of an earlier release and does not list the members of its cluster, and no known list"
                            + " has its fingerprint " + fingerprint + ": add " + MemberLists.OPTION
                            + " with all members of epoch " + label.epoch()
                            + ", as HOST:PORT[=WEIGHT][@ZONE],...; if they were changing, add it once for the old"
                            + " and once for the new ones");
        }
        return found;
    }

    private static Records recordsOf(final StoreReader reader) {
        return new Records() {
            @Override
            public void seek(final byte[] position, final StoreReader.DamageListener listener) {
                reader.seek(position, listener);
            }

            @Override
            public @Nullable PeerEntry next() throws IOException {
                return reader.next();
            }

            @Override
            public boolean isPlain(final long token) {
                return reader.isMisplaced(token);
            }
        };
    }

    @Override
    public void close() {
        readers.values().forEach(StoreReader::close);
    }
}
