package io.quorate.node.internal;

/** The sink of a request that has an event loop. That loop takes the request's further steps, so that an engine's thread can go on writing. */
public interface StepRunner {
    /**
     * Has the next step of the open request run once, on its loop, also if the client is gone by then. The request's answer is still to come.
     *
     * @return false if the caller must run the step itself, for example because it is that loop
     */
    boolean tryHandOver(Runnable step);
}
