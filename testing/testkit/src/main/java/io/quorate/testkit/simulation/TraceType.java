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
    HEAL
}
