package io.quorate.metrics;

/**
 * The kind of an operation.
 *
 * <p><b>Threads.</b> Immutable.
 */
public enum OperationKind {
    /** Reads a key. */
    GET(1),

    /** Writes a value. */
    PUT(2),

    /** Writes a tombstone. */
    DELETE(3),
    /** Reads an atomic key. */
    ATOMIC_GET(4),
    /** Any other operation on an atomic key, whether or not its condition holds. */
    ATOMIC_WRITE(5);

    private static final OperationKind[] BY_CODE = {GET, PUT, DELETE, ATOMIC_GET, ATOMIC_WRITE};

    private final byte code;

    OperationKind(final int code) {
        this.code = (byte) code;
    }

    /** {@return the byte that stands for this kind on the hot path, 1 to 5} */
    public byte code() {
        return code;
    }

    /**
     * Finds a kind by its code.
     *
     * @param code 1 to 5
     * @return the kind
     * @throws IllegalArgumentException if no kind has that code
     */
    public static OperationKind of(final byte code) {
        if (code < 1 || code > BY_CODE.length) {
            throw new IllegalArgumentException("operation code=" + code + " must be 1 to " + BY_CODE.length);
        }
        return BY_CODE[code - 1];
    }
}
