package io.quorate.testkit.simulation;

/** The types of traced events, which go into a run's hash and log. */
enum TraceType {
    WAKE,
    DIAL,
    CONNECTED,
    DISCONNECTED,
    SEND,
    SERVE,
    REPLY,
    FAILURE,
    CANCEL,
    FAULT,
    NODE_DOWN,
    NODE_UP,
    PAUSE,
    RESUME,
    CLOCK,
    EPOCH,
    STRANGER,
    INVOKE,
    RETURN,
    RESUME_WRITE,
    HEAL,
    /** A caller or the timer has borrowed a sleeping loop. */
    LOOP_BORROWED,
    /** A loop is called to its inbox. */
    LOOP_CALLED,
    LOOP_TICK,
    /** A loop reads a frame of several replies. */
    JOINED_FRAME,
    /** The engine has taken a reply straight from its frame. */
    CHECKED_REPLY,
    /** An operation starts in a callback on a loop. */
    CHAINED_START,
    /** A client cancels a batch. */
    BATCH_CANCELLED
}
