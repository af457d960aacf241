package io.quorate.load.internal.guard;

import io.quorate.load.internal.verdict.Remark;
import io.quorate.load.internal.verdict.RemarkKind;
import io.quorate.target.ServerSpace;
import java.util.Locale;

/** What the user reads when a load was stopped, slowed or not guarded. */
final class GuardRemarks {

    private static final double MEGABYTE = 1e6;

    private GuardRemarks() {}

    static Remark nearlyFull(final Room.Reading reading) {
        return noSpace(reading, "");
    }

    static Remark noSpaceForRequests(final Room.Reading reading) {
        return noSpace(reading, ", which the latest requests may need");
    }

    static Remark noSpaceForOperation(final Room.Reading reading, final long bytes) {
        return noSpace(reading, String.format(Locale.ROOT, ", and one operation may need %,.1f MB", bytes / MEGABYTE));
    }

    private static Remark noSpace(final Room.Reading reading, final String need) {
        return RemarkKind.NO_SPACE.format(
                "the load was stopped, because %s had only %,.1f of %,.1f MB left%s: make it smaller, %s",
                reading.space().server(),
                reading.space().freeBytes() / MEGABYTE,
                reading.firstFreeBytes() / MEGABYTE,
                need,
                adviceOn(reading.space()));
    }

    static Remark noSpaceForLongValues(final ServerSpace atStart, final long bytes) {
        return RemarkKind.NO_SPACE.format(
                "the load was stopped, because its long values may need %,.1f MB, and %s had %,.1f MB free when it began: use shorter values or fewer clients, %s",
                bytes / MEGABYTE, atStart.server(), atStart.freeBytes() / MEGABYTE, adviceOn(atStart));
    }

    static Remark harmed(final String server, final ServerSpace space) {
        return RemarkKind.HARM.of("the load was stopped, because " + server
                + " has lost data or refused writes meanwhile: make it smaller, " + adviceOn(space));
    }

    static Remark heldBack(final long requests, final long roomBytes) {
        return RemarkKind.HELD_BACK.format(
                "the load was slowed: %,d requests waited for room on a server with %,.1f MB free, which counts in their times; use fewer in flight, or a server with more room, or add --allow-overflow if other keys may be lost",
                requests, roomBytes / MEGABYTE);
    }

    static Remark silent(final String server) {
        return RemarkKind.UNWATCHED.format(
                "server %s did not tell how full it is for over %d s, and was not guarded meanwhile",
                server, Room.LONGEST_SILENCE.toSeconds());
    }

    static Remark unwatched() {
        return RemarkKind.UNWATCHED.of(
                "the target does not tell how full it is, so nothing stops a load that fills it: watch its memory and disks");
    }

    static String adviceOn(final ServerSpace server) {
        return Room.keepsHistory(server)
                ? "free space by 'quorate clean' and then a compaction and a defragmentation, or add --allow-overflow if the server may become read-only"
                : "remove the keys of loads with 'quorate clean', or add --allow-overflow if other keys may be lost";
    }
}
