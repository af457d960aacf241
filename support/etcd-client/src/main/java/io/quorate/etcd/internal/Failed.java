package io.quorate.etcd.internal;

/**
 * How a request failed.
 *
 * @param failure what it means for a write
 * @param refusal what the member said
 * @param message for people
 */
record Failed(EtcdFailure failure, Refusal refusal, String message) {
    static final Failed SILENCE = new Failed(EtcdFailure.TIMEOUT, "no answer in time");

    Failed(final EtcdFailure failure, final String message) {
        this(failure, Refusal.OTHER, message);
    }
}
