package io.quorate.etcd.internal;

/** A request failed, or no member can be reached. The message is for people, and has no secret. */
public final class EtcdException extends Exception {

    private static final long serialVersionUID = 1L;

    private final EtcdFailure failure;
    private final Refusal refusal;

    /**
     * Creates an exception.
     *
     * @param failure what it means for a write
     * @param message what went wrong, for people
     */
    public EtcdException(final EtcdFailure failure, final String message) {
        this(new Failed(failure, message));
    }

    EtcdException(final Failed failed) {
        super(failed.message());
        this.failure = failed.failure();
        this.refusal = failed.refusal();
    }

    Failed failed() {
        return new Failed(failure, refusal, String.valueOf(getMessage()));
    }

    /** {@return what it means for a write} */
    public EtcdFailure failure() {
        return failure;
    }
}
