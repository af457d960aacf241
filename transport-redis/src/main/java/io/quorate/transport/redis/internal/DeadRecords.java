package io.quorate.transport.redis.internal;

import io.quorate.ring.internal.AtomicNames;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.redis.internal.ExpiredValues.Tombstone;
import io.quorate.version.Version;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Deletes the states and promises of atomic keys that have no value.
 *
 * <p><b>Why it is safe.</b> Each witness first raises its {@link Ledger#floor}, and then shows that it has no value of the key. It takes no
 * ballot up to the floor any more. So the floor keeps every promise that is deleted, and no value can appear that a deleted tombstone would have
 * hidden. Records above the floor stay.
 *
 * <p><b>Threads.</b> One; methods block.
 */
public final class DeadRecords {
    private final Placement placement;
    private final List<Server> witnesses;
    private final boolean isSweep;
    private long deleted;

    /** The header of a state. */
    private record Held(Version version, boolean isValue) {}

    private DeadRecords(final Placement placement, final List<Server> witnesses, final boolean isSweep) {
        this.placement = placement;
        this.witnesses = witnesses;
        this.isSweep = isSweep;
    }

    /** Deletes the dead records up to a timestamp. Needs all members. Returns false if some must stay. */
    public static boolean sweep(
            final Placement placement, final List<Server> members, final long upTo, final Consumer<String> progress)
            throws IOException, InterruptedException {
        final DeadRecords dead = new DeadRecords(placement, members, true);
        final String obstacle = dead.deleteFrom(members, upTo);
        progress.accept(
                "records deleted: " + dead.deleted + (obstacle == null ? "" : "; others stay, because " + obstacle));
        return obstacle == null;
    }

    /**
     * Comes before records are copied. Passes the floor on, and deletes from servers that were out of date what sweeps have deleted meanwhile:
     * no tombstone is left to hide those values.
     *
     * @param witnesses servers that together have every chosen state; none if there are too few, so that nothing is deleted
     * @param all the sources and targets of the copy, which no sweep can change any more
     */
    static void catchUp(final Placement placement, final List<Server> witnesses, final List<Server> all)
            throws IOException, InterruptedException {
        final long floor = all.stream()
                .mapToLong(server -> server.marker().ledger().floor())
                .max()
                .orElse(0);
        if (floor == 0) {
            return;
        }
        for (final Server server : all) {
            raiseAndRead(server, floor, List.of());
        }
        final List<Server> outdated = all.stream()
                .filter(server -> !witnesses.contains(server))
                .distinct()
                .toList();
        final String obstacle =
                witnesses.isEmpty() ? null : new DeadRecords(placement, witnesses, false).deleteFrom(outdated, floor);
        if (obstacle != null) {
            throw new IOException("deleted atomic keys would come back, because " + obstacle);
        }
    }

    /** Returns why it has stopped early, or null. */
    private @Nullable String deleteFrom(final List<Server> servers, final long upTo)
            throws IOException, InterruptedException {
        for (final Server server : servers) {
            String cursor = StoreFiller.FIRST_PAGE;
            do {
                final StoreFiller.Page page = list(server, cursor, placement.pattern(RecordNames.ATOMIC), upTo);
                final String obstacle = page.records().hasRemaining() ? deletePage(server, page.records(), upTo) : null;
                if (obstacle != null) {
                    return obstacle;
                }
                cursor = page.cursor();
            } while (!cursor.equals(StoreFiller.FIRST_PAGE));
        }
        return null;
    }

    private @Nullable String deletePage(final Server server, final ByteBuffer page, final long upTo)
            throws IOException, InterruptedException {
        final List<byte[]> names = new ArrayList<>();
        // The floor comes from ballots that were used, not from a server's clock: a wrong clock would block later
        // ballots.
        long floor = 0;
        while (page.hasRemaining()) {
            names.add(ExpiredValues.next(page));
            floor = Math.max(floor, page.getLong());
        }
        final List<byte[]> dead = withoutValue(names, floor);
        if (isSweep && !dead.isEmpty()) {
            spareYoungRounds(dead, floor, upTo);
        }
        if (dead.isEmpty()) {
            return null;
        }
        // Check just before deleting: a read or copy that begins later finds no value that it could bring back.
        final String obstacle = isSweep ? obstacle() : null;
        if (obstacle != null) {
            return obstacle;
        }
        final long count = delete(server, dead, floor);
        deleted += Math.max(0, count);
        return count < 0 ? "the user may not delete keys on " + server.address() + ": grant +del" : null;
    }

    /**
     * A round may have read the old value at a server that had missed the tombstone, and must still meet that at the next.
     * So a key stays if it has a young promise, and the floor ends the rounds of the others.
     */
    private void spareYoungRounds(final List<byte[]> dead, final long floor, final long upTo)
            throws IOException, InterruptedException {
        long highest = floor;
        for (final Server witness : witnesses) {
            final ByteBuffer promises = raiseAndRead(
                    witness,
                    floor,
                    dead.stream()
                            .map(name -> AtomicNames.promiseOf(AtomicNames.keyOf(name)))
                            .toList());
            for (int i = dead.size() - 1; i >= 0; i--) {
                final long promised =
                        held(promises, i * Records.HEADER_BYTES).version().timestamp();
                if (Long.compareUnsigned(promised, upTo) > 0) {
                    dead.remove(i);
                } else {
                    highest = Math.max(highest, promised);
                }
            }
        }
        if (highest > floor) {
            for (final Server witness : witnesses) {
                raiseAndRead(witness, highest, List.of());
            }
        }
    }

    private @Nullable String obstacle() throws IOException, InterruptedException {
        for (final Server member : witnesses) {
            member.refresh();
            if (member.atomicVote() != AtomicVote.VOTING) {
                return member.address() + " has no vote on atomic keys: finish the change of members, or run "
                        + AtomicVote.REBUILD;
            }
            // Each release runs its own scripts. Those of earlier releases ignore the floor, and accept any ballot.
            if (member.marker().markCount() != member.marker().ledger().marks()) {
                return "release 3 or an earlier one has used " + member.address() + ", and needs them: when"
                        + " all clients and tools are upgraded, run quorate redis sweep --all-upgraded once";
            }
        }
        return null;
    }

    /** The records of whose keys no witness has a value. A sweep first replaces values that have missed their tombstones. */
    private List<byte[]> withoutValue(final List<byte[]> names, final long floor)
            throws IOException, InterruptedException {
        final List<byte[]> states = names.stream()
                .map(name -> AtomicNames.stateOf(AtomicNames.keyOf(name)))
                .toList();
        final List<ByteBuffer> headers = new ArrayList<>();
        for (final Server witness : witnesses) {
            headers.add(raiseAndRead(witness, floor, states));
        }
        final List<byte[]> dead = new ArrayList<>();
        for (int i = 0; i < names.size(); i++) {
            final int offset = i * Records.HEADER_BYTES;
            final List<Held> held =
                    headers.stream().map(page -> held(page, offset)).toList();
            final Held newest =
                    held.stream().max(Comparator.comparing(Held::version)).orElseThrow();
            if (isSweep ? newest.isValue() : held.stream().anyMatch(Held::isValue)) {
                continue;
            }
            for (int witness = 0; witness < held.size(); witness++) {
                if (held.get(witness).isValue()) {
                    ExpiredValues.store(
                            witnesses.get(witness), List.of(new Tombstone(states.get(i), newest.version(), List.of())));
                }
            }
            dead.add(names.get(i));
        }
        return dead;
    }

    private static Held held(final ByteBuffer headers, final int offset) {
        return new Held(
                new Version(headers.getLong(offset), headers.getLong(offset + Long.BYTES)),
                Records.state(headers, offset, Records.HEADER_BYTES) == ReplicaReply.VALUE);
    }

    private static ByteBuffer raiseAndRead(final Server server, final long floor, final List<byte[]> names)
            throws IOException, InterruptedException {
        return server.run(Script.FLOOR, reply -> StoreFiller.bytes(reply, 0), MarkerCommands.bytes(floor), pack(names));
    }

    /** A page of the names and timestamps of records up to a timestamp. */
    static StoreFiller.Page list(final Server server, final String cursor, final byte[] pattern, final long upTo)
            throws IOException, InterruptedException {
        return server.run(
                Script.OLD,
                StoreFiller.Page::read,
                cursor.getBytes(StandardCharsets.US_ASCII),
                pattern,
                MarkerCommands.bytes(upTo));
    }

    /** Deletes records unless they are above a timestamp. Returns how many, or -1 if the user may not. */
    static long delete(final Server server, final List<byte[]> names, final long upTo)
            throws IOException, InterruptedException {
        return server.run(Script.DELETE, reply -> reply.number(0), MarkerCommands.bytes(upTo), pack(names));
    }

    private static byte[] pack(final List<byte[]> names) {
        final ByteBuffer packed = ByteBuffer.allocate(
                names.stream().mapToInt(name -> Integer.BYTES + name.length).sum());
        names.forEach(name -> packed.putInt(name.length).put(name));
        return packed.array();
    }
}
