package io.quorate.target.redis.internal;

import io.quorate.redis.internal.RedisFailure;
import io.quorate.redis.internal.RedisServer;
import io.quorate.redis.internal.RespReply;
import io.quorate.target.NodeListener;
import io.quorate.target.NodeListener.Request;
import io.quorate.target.Outcome;
import io.quorate.target.Target;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Sends each command to the server of its key, and follows redirects within the operation's deadline. A server that redirects has not run the
 * command, so it still runs at most once.
 */
class RoutedCall extends RedisTargetCall {
    /** Nodes that disagree may send a command back and forth. */
    private static final int MAX_REDIRECTS = 16;

    /** Without a host, it is that of the server that redirects. */
    private static final Pattern REDIRECT = Pattern.compile("(MOVED|ASK) [0-9]+ \\[?([^] ]*)]?:([0-9]{1,5})");

    private final Routes routes;
    private final NodeListener listener;
    private final int number;
    private Request request = Request.GET;
    private @Nullable Member asked;
    private long sentNs;
    private long deadlineNs;
    private int redirects;
    private int reads;

    RoutedCall(
            final Routes routes,
            final NodeListener listener,
            final int number,
            final long timeoutNs,
            final Target.Completion completion) {
        super(timeoutNs, completion);
        this.routes = routes;
        this.listener = listener;
        this.number = number;
        this.reads = number;
    }

    @Override
    final void route(final byte[] key, final Request newRequest, final long newDeadlineNs) {
        final Routes.Route route = routes.of(key);
        if (route == null) {
            routes.requestRefresh();
            end(Outcome.NO_NODES, "no node has the hash slot " + Routes.slot(key));
            return;
        }
        request = newRequest;
        redirects = 0;
        sentNs = System.nanoTime();
        deadlineNs = newDeadlineNs;
        final Member member = request == Request.GET
                ? route.readers().get(Math.floorMod(reads++, route.readers().size()))
                : route.primary();
        ask(member, member.link(number), null);
    }

    private void ask(final Member member, final RedisLink link, final @Nullable Preamble preamble) {
        asked = member;
        if (link.isDiallingFirst()) {
            // A server that has only just become known is not down.
            link.afterFirstDial(deadlineNs, () -> send(link, preamble));
        } else {
            send(link, preamble);
        }
    }

    private void send(final RedisLink link, final @Nullable Preamble preamble) {
        if (!(preamble == null ? sendOn(link, deadlineNs) : sendAfter(preamble, link))) {
            onFailure(RedisFailure.DISCONNECTED, false, link.notConnected());
        }
    }

    private boolean sendAfter(final Preamble preamble, final RedisLink link) {
        synchronized (link) {
            return link.send(preamble, 1, deadlineNs) && sendOn(link, deadlineNs);
        }
    }

    @Override
    protected final void onReply(final RespReply reply) {
        final Member member = Objects.requireNonNull(asked);
        member.setSilent(false);
        if (!reply.isError()) {
            listener.onReply(member.address(), request, System.nanoTime() - sentNs);
        } else {
            final Matcher redirect = REDIRECT.matcher(reply.text(0));
            if (redirect.matches() && ++redirects <= MAX_REDIRECTS) {
                follow(member, redirect);
                return;
            }
            listener.onFailure(member.address(), false);
            if (reply.isError("CLUSTERDOWN")) {
                routes.requestRefresh();
            }
        }
        super.onReply(reply);
    }

    private void follow(final Member from, final Matcher redirect) {
        listener.onRedirect(from.address());
        final RedisServer like = from.server();
        final String host = redirect.group(2).isEmpty() ? like.host() : redirect.group(2);
        final Member to = routes.member(RedisTarget.at(host, Integer.parseInt(redirect.group(3)), like));
        sentNs = System.nanoTime();
        if (redirect.group(1).equals("ASK")) {
            ask(to, to.askLink(), new Preamble(Preamble.ASKING));
        } else {
            routes.requestRefresh();
            ask(to, to.link(number), null);
        }
    }

    @Override
    protected final void onFailure(final RedisFailure failure, final boolean sent, final String detail) {
        final Member member = Objects.requireNonNull(asked);
        member.setSilent(true);
        listener.onFailure(member.address(), failure == RedisFailure.DEADLINE);
        routes.requestRefresh();
        super.onFailure(failure, sent, detail);
    }
}
