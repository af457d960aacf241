package io.quorate.load.internal.check;

/**
 * Acknowledged writes that a read has found undone. Each counts once, however often its key was read. Of several in a row to one key only the
 * last counts, and none that was overwritten before a read.
 *
 * @param missing the key had no value
 * @param old the key had an older value
 * @param counters counters that have lost at least one change
 */
public record LostWrites(long missing, long old, long counters) {

    /** {@return all together} */
    public long count() {
        return missing + old + counters;
    }
}
