package io.quorate.rocksdb;

/** Says why a store has stopped and what to do about it, in words that go on from "the node stopped because". Thread-safe. */
final class StopReasons {
    private final FolderWatch watch;
    private final DamageMark mark;

    StopReasons(final FolderWatch watch, final DamageMark mark) {
        this.watch = watch;
        this.mark = mark;
    }

    /** For a write or a sync that has failed. */
    String of(final Throwable cause) {
        // First, since RocksDB reports files that are gone as damage, or as a fault of the disk.
        final String lost = watch.problem();
        if (lost != null) {
            return lost;
        }
        return DamageMark.isDamage(cause)
                ? mark.stopped(cause)
                : "its disk failed: " + cause.getMessage() + ": repair or replace the disk, then start the node again";
    }
}
