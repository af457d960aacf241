package io.quorate.node;

/**
 * The source of a node's ring, as the place that remembers the cluster when no disk does.
 *
 * <p><b>Threads.</b> Thread-safe. No method blocks.
 */
public interface HistorySource {

    /**
     * What the source had when it was last read. It has been read before the node started.
     *
     * @return the record; {@link HistoryRecord#EMPTY} if there is none
     */
    HistoryRecord latest();

    /**
     * Adds to the source's record by {@link HistoryRecord#merge}, atomically. If that fails, it is tried again later.
     *
     * @param more what to add
     * @param tried called on any thread after the first try; {@link #latest} shows what came of it
     */
    void remember(HistoryRecord more, Runnable tried);

    /**
     * Where the record is, for operators.
     *
     * @return for example the name of a file
     */
    String location();
}
