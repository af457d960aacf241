package io.quorate.load.check;

/**
 * Acknowledged writes that a read has found undone. Each counts once, however often its key was read. Of several in a row to one key only the
 * last counts, and none that was overwritten before a read.
 *
 * @param missing the key had no value
 * @param old the key had an older value
 */
public record LostWrites(long missing, long old) {

    /** {@return both together} */
    public long count() {
        return missing + old;
    }
}
