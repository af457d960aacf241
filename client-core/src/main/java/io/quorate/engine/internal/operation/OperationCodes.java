package io.quorate.engine.internal.operation;

import io.quorate.metrics.OperationKind;

/** The bytes that stand for the kinds of operations on the hot path: those of {@link OperationKind}, and a repair. */
public final class OperationCodes {

    public static final byte GET = 1;
    public static final byte PUT = 2;
    public static final byte DELETE = 3;

    /** A read repair, which only the engine starts. */
    static final byte REPAIR = 4;

    private OperationCodes() {}

    static String nameOf(final byte operation) {
        return switch (operation) {
            case GET -> "get";
            case PUT -> "put";
            case DELETE -> "delete";
            default -> "repair";
        };
    }
}
