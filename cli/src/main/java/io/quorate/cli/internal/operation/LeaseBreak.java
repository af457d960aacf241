package io.quorate.cli.internal.operation;

import io.quorate.QuorateClient;
import io.quorate.call.internal.Calls;
import io.quorate.call.internal.ClientAccess;
import io.quorate.cli.internal.data.SafeText;
import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.engine.internal.atomic.AtomicCall;
import io.quorate.engine.internal.atomic.LeaseGuard;
import io.quorate.error.QuorateException;
import io.quorate.quorum.internal.atomic.Entry;
import io.quorate.quorum.internal.atomic.Verdict;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Ends a lease against its holder's will, which the library offers to no application. */
final class LeaseBreak {
    private LeaseBreak() {}

    /** Returns what to print. */
    static String run(final QuorateClient client, final byte[] key) {
        final Verdict verdict = AtomicOperations.explained(() -> change(ClientAccess.callsOf(client), key));
        final Entry before = verdict.before();
        if (before == null || !verdict.isApplied()) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "nothing was changed: atomic key " + SafeText.escaped(key)
                            + (before == null
                                    ? " has no value, so nobody holds that lease"
                                    : " is no lease: leave out --break-lease to delete it"));
        }
        return "broke the " + SafeText.escaped(before.value())
                + "; its holder works on until its next renewal or its release";
    }

    /** The change ends by its own deadline. */
    private static Verdict change(final Calls calls, final byte[] key) {
        final CompletableFuture<Verdict> end = new CompletableFuture<>();
        calls.engine()
                .parts()
                .atomic()
                .change(key, null, LeaseGuard.BREAK, calls.requestTimeoutNs(), new AtomicCall.Handler() {
                    @Override
                    public void onVerdict(final Verdict verdict) {
                        end.complete(verdict);
                    }

                    @Override
                    public void onError(final QuorateException error) {
                        end.completeExceptionally(error);
                    }
                });
        try {
            return end.join();
        } catch (final CompletionException e) {
            throw e.getCause() instanceof QuorateException known ? known : e;
        }
    }
}
