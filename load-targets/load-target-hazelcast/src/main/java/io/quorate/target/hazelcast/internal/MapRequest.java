package io.quorate.target.hazelcast.internal;

import com.hazelcast.client.impl.clientside.HazelcastClientInstanceImpl;
import com.hazelcast.client.impl.protocol.ClientMessage;
import com.hazelcast.client.impl.spi.impl.ClientInvocation;
import java.util.function.Consumer;

/**
 * One request to the member that owns a key.
 *
 * <p>This is what {@code IMap} makes of each call, without the futures around it. It is not part of Hazelcast's public API, and may change with
 * any version of the client, which is therefore part of this plugin.
 */
final class MapRequest extends ClientInvocation {

    /** A timeout that has always expired, so that Hazelcast's client never retries. */
    static final long NO_RETRIES = -1;

    private final MapCall call;
    private final Consumer<ClientMessage> onAnswer;
    private final long startNs;

    MapRequest(
            final MapCall call,
            final HazelcastClientInstanceImpl client,
            final ClientMessage message,
            final String map,
            final int partition,
            final long startNs,
            final Consumer<ClientMessage> onAnswer,
            final long retryMs) {
        super(client, message, map, partition);
        this.call = call;
        this.startNs = startNs;
        this.onAnswer = onAnswer;
        setInvocationTimeoutMillis(retryMs);
    }

    Consumer<ClientMessage> onAnswer() {
        return onAnswer;
    }

    /** When its operation began, which may have sent other requests before. */
    long startNs() {
        return startNs;
    }

    @Override
    protected void complete(final Object response) {
        super.complete(response);
        call.onReply(this, (ClientMessage) response);
    }

    @Override
    protected void completeExceptionally(final Throwable thrown) {
        super.completeExceptionally(thrown);
        call.onFailure(this, thrown);
    }
}
