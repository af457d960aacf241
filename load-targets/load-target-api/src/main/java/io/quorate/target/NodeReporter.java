package io.quorate.target;

/** A {@link Target} that knows which server answers each request. The run then shows the latency of each server. */
public interface NodeReporter {

    /**
     * Sets who hears of the requests of all calls that are created from now on. Called at most once, after {@link Target#connect}.
     *
     * @param listener the listener
     */
    void reportTo(NodeListener listener);
}
