package io.quorate.engine.internal.atomic;

/**
 * Where a {@link LeaseWaiter} stands.
 *
 * <pre>
 * NEW ---&gt; Following &lt;--&gt; READING &lt;--&gt; Paused
 *  |                        ^  ^
 *  |                        |  +--&gt; JOINING, NOMINATING
 *  |                        v
 *  +--------------------&gt; CLAIMING ---&gt; ENDED &lt;--- LEAVING &lt;--- any stage, on a failure
 * </pre>
 *
 * <p>A waiter whose time is up ends where it would pause or follow.
 */
sealed interface WaiterStage {

    /** The stages without a timer. */
    enum Step implements WaiterStage {
        NEW,

        /** Reads the lease, or its queue. */
        READING,

        JOINING,

        /** Offers to pass dead waiters; see {@link Vacancy}. */
        NOMINATING,

        CLAIMING,

        /** Has failed, and gives up its place and any claim in doubt. */
        LEAVING,

        ENDED
    }

    /** It does nothing until its timer is due. */
    sealed interface Idle extends WaiterStage {
        Timers.Timer timer();
    }

    /** Until its next read. */
    record Paused(Timers.Timer timer) implements Idle {}

    /** Another waiter of its {@link WaiterGroup} reads for it. The timer is the end of its wait. */
    record Following(Timers.Timer timer) implements Idle {}
}
