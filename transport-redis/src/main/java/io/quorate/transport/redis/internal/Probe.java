package io.quorate.transport.redis.internal;

import io.quorate.redis.internal.RedisCall;
import io.quorate.redis.internal.RedisFailure;
import io.quorate.redis.internal.RespReply;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/** The first question on a connection: learns the server's marker, loads the scripts, and learns the server's time. */
final class Probe extends RedisCall {
    static final int REPLIES = 2 + Script.OF_REQUESTS.size();

    private final ObjLongConsumer<Marker> answered;
    private final Consumer<String> refused;
    private final Consumer<String> failed;
    private int replies;
    private @Nullable Marker marker;
    private @Nullable String problem;

    /**
     * Creates the question.
     *
     * @param answered receives the marker and the server's time
     * @param refused receives why the server cannot be used
     * @param failed receives why there is no answer
     */
    Probe(final ObjLongConsumer<Marker> answered, final Consumer<String> refused, final Consumer<String> failed) {
        this.answered = answered;
        this.refused = refused;
        this.failed = failed;
        MarkerCommands.read().accept(newCommand());
        Script.OF_REQUESTS.forEach(script -> script.load(lastCommand()));
        lastCommand().command(1).text("TIME");
    }

    @Override
    protected void onReply(final RespReply reply) {
        replies++;
        if (reply.isError() && problem == null) {
            final String shown = reply.shown();
            problem =
                    shown.contains("WRONGTYPE") ? Marker.FOREIGN : "it refuses a command that Quorate needs: " + shown;
        } else if (replies == 1) {
            try {
                marker = Marker.decode(reply);
            } catch (final IllegalArgumentException e) {
                problem = e.getMessage();
            }
        }
        if (replies < REPLIES) {
            return;
        }
        if (marker == null || problem != null) {
            refused.accept(String.valueOf(problem));
        } else {
            answered.accept(marker, Session.wallMs(reply));
        }
    }

    @Override
    protected void onFailure(final RedisFailure failure, final boolean sent, final String detail) {
        failed.accept(detail);
    }
}
