package io.quorate.etcd.internal;

import org.jspecify.annotations.Nullable;

/** The end of a request, for a thread that looks for it. */
final class Answer<R> implements UnaryCall.End<R> {

    private volatile @Nullable Failed failed = Failed.SILENCE;
    private volatile boolean ended;

    @Override
    public void onReply(final R response) {
        failed = null;
        ended = true;
    }

    @Override
    public void onFailure(final Failed how) {
        failed = how;
        ended = true;
    }

    boolean hasEnded() {
        return ended;
    }

    /** Why there is no response yet; null if there is one. */
    @Nullable
    String problem() {
        final Failed how = failed;
        return how == null ? null : how.message();
    }
}
