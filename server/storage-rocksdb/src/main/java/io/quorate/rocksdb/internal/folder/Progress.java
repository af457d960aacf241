package io.quorate.rocksdb.internal.folder;

/**
 * How far a database has durably come, as its {@link StoreIdentity} remembers it. RocksDB numbers all changes, and the numbers never go back. So a
 * database that opens with a lower one has lost writes, whichever release has used it since.
 *
 * @param boot the start of the node that noted this; 0 in a backup
 * @param sequence the number of a change that is on the disk
 * @param isFinal whether that start has written nothing later
 */
record Progress(long boot, long sequence, boolean isFinal) {
    /** Of a store that has never noted any. */
    static final Progress UNKNOWN = new Progress(-1, 0, false);

    private static final String FINAL = "stopped";

    static Progress parse(final String text) {
        final String[] words = text.split(" ", -1);
        return new Progress(Long.parseLong(words[0]), Long.parseLong(words[1]), words[2].equals(FINAL));
    }

    String text() {
        return boot + " " + sequence + " " + (isFinal ? FINAL : "running");
    }
}
