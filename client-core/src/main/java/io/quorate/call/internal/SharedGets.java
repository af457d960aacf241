package io.quorate.call.internal;

import io.quorate.engine.internal.node.ReadObserver;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The gets of a {@link Batch} that other calls may wait for too. The batch claims a key just before it starts that.
 *
 * <p><b>Threads.</b> As {@link BatchEntries}.
 */
public interface SharedGets {

    /** Whether other calls can find its gets. If so, the batch never cancels one. */
    boolean mayBeJoined();

    /** If true, the batch starts the get or calls {@link #release}. Otherwise another call has started it. */
    boolean tryClaim(int index);

    /** For a claimed key. */
    ReadObserver observerOf(int index);

    /** Gives up a claim whose get could not start. */
    void release(int index);

    /** After a failed claim, waits for the other call's get. {@code onEnd} takes its error, or null. */
    void join(int index, Consumer<@Nullable Throwable> onEnd);

    /** Ends the claimed keys that have no result, since a fault may have lost it. */
    void failClaims(Throwable fault);
}
