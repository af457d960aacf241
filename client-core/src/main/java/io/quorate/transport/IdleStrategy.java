package io.quorate.transport;

/**
 * What an event loop does while it has no work. Waking a thread costs more than a request does, so a loop that stays
 * awake answers sooner. That pays only while it has a processor to itself.
 */
public enum IdleStrategy {
    /** Sleeps until there is work, and takes no processor time meanwhile. The default. */
    SLEEP,

    /** Looks for work for 200 microseconds after the last, and lets other threads go first meanwhile. Then it sleeps. */
    POLL,

    /** Never sleeps: each loop takes a whole processor, also without load. */
    SPIN
}
