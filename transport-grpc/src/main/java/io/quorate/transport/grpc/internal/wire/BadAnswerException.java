package io.quorate.transport.grpc.internal.wire;

/** Thrown for an invalid response. Carries the failure to report. Has no stack trace, because it never leaves this package. */
public final class BadAnswerException extends Exception {
    private static final long serialVersionUID = 1L;

    private final transient Failure failure;

    public BadAnswerException(final Failure failure) {
        super(failure.detail(), null, false, false);
        this.failure = failure;
    }

    public Failure failure() {
        return failure;
    }
}
