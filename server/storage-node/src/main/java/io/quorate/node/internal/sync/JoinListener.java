package io.quorate.node.internal.sync;

/** Is told when a step of a join has news. It then decides what comes next. */
interface JoinListener {

    /** A fence, a pull or a search for stale records has made progress, or has ended. */
    void onStep();

    /** A member does not answer, or can no longer serve as a source. */
    void onFailure(String member, String problem);
}
