package io.quorate.engine.internal.operation;

import io.quorate.metrics.OperationKind;

/** The bytes that stand for the kinds of operations on the hot path: those of {@link OperationKind}, and a repair. */
public final class OperationCodes {

    public static final byte GET = 1;
    public static final byte PUT = 2;
    public static final byte DELETE = 3;

    /** A phase that reads an atomic key. */
    static final byte ATOMIC_GET = 4;

    /** A prepare or an accept. */
    static final byte ATOMIC_WRITE = 5;

    /** A read repair, which only the engine starts. */
    static final byte REPAIR = 6;

    private OperationCodes() {}

    static String nameOf(final byte operation) {
        return switch (operation) {
            case GET -> "get";
            case PUT -> "put";
            case DELETE -> "delete";
            case ATOMIC_GET -> "atomic get";
            case ATOMIC_WRITE -> "atomic write";
            default -> "repair";
        };
    }

    /** A phase is only a part of a caller's operation, so it is not counted, traced or limited as one. */
    public static boolean isPhase(final byte operation) {
        return operation == ATOMIC_GET || operation == ATOMIC_WRITE;
    }
}
