package io.quorate.node.internal;

/**
 * The part of a ring source that records the cluster's history. It remembers the cluster even if every disk is lost.
 *
 * <p><b>Threads.</b> Thread-safe. No method blocks.
 */
public interface HistorySource {

    /**
     * The record as it was last read. The first read must happen before the node starts.
     *
     * @return the record; {@link HistoryRecord#EMPTY} if there is none
     */
    HistoryRecord latest();

    /**
     * Adds to the source's record by {@link HistoryRecord#merge}, atomically. If that fails, it is tried again later.
     *
     * @param more what to add
     * @param tried called on any thread after the first try; {@link #latest} shows the outcome
     */
    void remember(HistoryRecord more, Runnable tried);

    /**
     * Where the record is, for operators.
     *
     * @return for example the name of a file
     */
    String location();
}
