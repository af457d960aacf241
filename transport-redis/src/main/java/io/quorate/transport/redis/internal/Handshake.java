package io.quorate.transport.redis.internal;

import io.quorate.redis.internal.RedisConnection;
import io.quorate.redis.internal.RedisInfo;
import io.quorate.transport.redis.RedisTransportOptions;
import io.quorate.transport.redis.internal.MarkerCommands.Step;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The steps between a connection's {@link Probe} and its first request. They end with the key prefix to use, or with a dismissed {@link Witness}.
 *
 * <p><b>Threads.</b> One step after the other, on any event loop; never blocks.
 */
final class Handshake {
    private final RedisRuntime runtime;
    private final String address;
    private final RedisConnection connection;
    private final Witness witness;
    private final long serverWallMs;
    private final Consumer<String> admitted;

    /**
     * Prepares the steps.
     *
     * @param address where the server was reached
     * @param connection the connection to it
     * @param witness the server
     * @param serverWallMs its time
     * @param admitted receives the key prefix if the server has a vote
     */
    Handshake(
            final RedisRuntime runtime,
            final String address,
            final RedisConnection connection,
            final Witness witness,
            final long serverWallMs,
            final Consumer<String> admitted) {
        this.runtime = runtime;
        this.address = address;
        this.connection = connection;
        this.witness = witness;
        this.serverWallMs = serverWallMs;
        this.admitted = admitted;
    }

    void begin(final RedisInfo info) {
        final Marker marker = witness.marker();
        final NoVote own = NoVote.of(marker, info);
        if (runtime.witnesses().haveNamesakeAt(address, marker)) {
            witness.dismiss(NoVote.because(
                    "it belongs to another cluster (" + marker.cluster() + ") than the forwarded ports"));
        } else if (own != null) {
            witness.dismiss(own);
        } else if (marker.isVouchedFor(witness.process())) {
            checkKeyPrefix(Step.MARK, marker.facts());
        } else {
            askTheOthers(marker);
        }
    }

    private void askTheOthers(final Marker marker) {
        Inquiry.ask(runtime, RestartCheck.whomToAsk(address, marker, runtime.addresses()), answers -> {
            final RestartCheck check = new RestartCheck(address, marker, witness.process(), answers);
            final NoVote why = check.noVote();
            if (why == null) {
                checkKeyPrefix(check.isComplete() ? Step.MARK_AND_VOUCH : Step.MARK, check.facts());
            } else {
                witness.dismiss(why);
            }
        });
    }

    /** A client that was told no prefix relies on the facts. Where they are missing, it must not call every key absent. */
    private void checkKeyPrefix(final Step step, final @Nullable Facts facts) {
        final RedisTransportOptions options = runtime.options();
        if (facts != null || Facts.isPrefixTold(options)) {
            joinUnless(Facts.prefixConflict(facts, options), step, facts);
            return;
        }
        SideCall.send(
                connection,
                Census.firstPage(options.keyPrefix(), serverWallMs),
                options.dialTimeoutNs(),
                reply -> Census.read(options.keyPrefix(), reply),
                sample -> joinUnless(sample == null || sample.inside() > 0 ? null : sample.objection(), step, null));
    }

    /** Makes a mark, and tells the other servers of it before the first write: no copy of the files from before that write can then vote. */
    private void joinUnless(final @Nullable String problem, final Step step, final @Nullable Facts facts) {
        if (problem != null) {
            witness.dismiss(NoVote.because(problem));
            return;
        }
        runtime.witnesses().join(witness);
        witness.mark(step, witness.marker().facts() == null ? facts : null, () -> {
            runtime.witnesses().spread(witness);
            admitted.accept(Facts.keyPrefix(facts, runtime.options()));
        });
    }
}
