package io.quorate.server;

import java.io.IOException;

/** A node with valid options could not start. Whatever it had opened is closed. */
public final class NodeStartException extends IOException {

    private static final long serialVersionUID = 1L;

    /** The step of the start that failed. */
    public enum Step {
        /** Finding a free port: the host is not an address of this machine. */
        FIND_PORT,
        /** Waiting to be a member of the ring in its source. */
        JOIN_RING,
        /** Opening the data folder. The cause says whether the folder was refused or the disk failed. */
        OPEN_DATA,
        /** Listening for clients and peers. */
        LISTEN,
        /** Listening for metrics and probes. */
        SERVE_METRICS
    }

    private final Step step;

    NodeStartException(final Step step, final String message, final Exception cause) {
        super(message, cause);
        this.step = step;
    }

    /** {@return the step that failed} */
    public Step step() {
        return step;
    }
}
