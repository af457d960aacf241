package io.quorate.engine.internal.slot;

import org.jspecify.annotations.Nullable;

/**
 * The attachment of an operation whose caller would rather wait than be refused. The engine never blocks: if it is
 * full or not connected yet, it only marks the operation as turned away, and its caller comes back.
 *
 * <p><b>Threads.</b> Confined to the thread that starts the operation.
 */
public class Patient {

    /** How far a caller has come. */
    public enum Turn {
        /** It has not waited yet. */
        FIRST,
        /** The operation was not started, and its handler is not called. */
        TURNED_AWAY,
        /** It has waited, and holds room for the operation. */
        HOLDS_ROOM,
        /** It has waited in vain, or was interrupted. */
        GAVE_UP
    }

    private Turn turn = Turn.FIRST;

    public final Turn turn() {
        return turn;
    }

    public final void turn(final Turn next) {
        turn = next;
    }

    /** Turns an operation away if its caller can still wait. Otherwise it has to be refused. */
    public static boolean turnAway(final @Nullable Object attachment) {
        if (attachment instanceof Patient patient && patient.turn == Turn.FIRST) {
            patient.turn = Turn.TURNED_AWAY;
            return true;
        }
        return false;
    }
}
