package io.quorate.engine.internal.operation;

import io.quorate.metrics.OperationKind;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** What a slot runs: the kinds of {@link OperationKind}, and a read repair, which only the engine starts. */
public enum OperationType {
    GET("get", OperationKind.GET),
    PUT("put", OperationKind.PUT),
    DELETE("delete", OperationKind.DELETE),

    /** A phase that reads an atomic key. */
    ATOMIC_GET("atomic get", OperationKind.ATOMIC_GET),

    /** A prepare or an accept. */
    ATOMIC_WRITE("atomic write", OperationKind.ATOMIC_WRITE),

    REPAIR("repair", null);

    private final String label;
    private final @Nullable OperationKind kind;

    OperationType(final String label, final @Nullable OperationKind kind) {
        this.label = label;
        this.kind = kind;
    }

    public static OperationType of(final OperationKind kind) {
        return switch (kind) {
            case GET -> GET;
            case PUT -> PUT;
            case DELETE -> DELETE;
            case ATOMIC_GET -> ATOMIC_GET;
            case ATOMIC_WRITE -> ATOMIC_WRITE;
        };
    }

    /** Its name in messages. */
    String label() {
        return label;
    }

    OperationKind kind() {
        return Objects.requireNonNull(kind, "a repair is no call");
    }

    /** Whether it is a caller's whole operation, which queues for the send window. Repairs have their own rate. */
    boolean isCall() {
        return this == GET || isPlainWrite();
    }

    /** A phase is only a part of a caller's operation, so it is not counted, traced or limited as one. */
    public boolean isPhase() {
        return this == ATOMIC_GET || this == ATOMIC_WRITE;
    }

    boolean isPlainWrite() {
        return this == PUT || this == DELETE;
    }

    boolean onlyReads() {
        return this == GET || this == ATOMIC_GET;
    }
}
