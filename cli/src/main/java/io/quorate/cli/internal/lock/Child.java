package io.quorate.cli.internal.lock;

import java.util.List;

/** The command of a lock. Whoever is its parent passes signals to it. */
interface Child {
    /** What the caller of lock wants of the command's processes. */
    enum Stop {
        /** Nothing. */
        NONE,
        /** That they end, in their own time. */
        ASKED,
        /** That they end; {@code quorate lock} itself was killed, so no second signal can follow. */
        ABANDONED,
        /** That they are killed. */
        FORCED
    }

    Stop stop();

    /** Starts it. {@code wake} may be run on any thread, when it may have ended. */
    ProcessTree start(List<String> command, long token, Runnable wake);

    /** Whether it has ended, or nobody waits for it any more. */
    boolean isOver();

    /** {@return the exit code of this JVM, once the command is over} */
    int exitCode();
}
