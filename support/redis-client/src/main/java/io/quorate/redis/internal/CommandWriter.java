package io.quorate.redis.internal;

import io.netty.buffer.ByteBuf;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes the commands of calls, and joins those that offer it to {@linkplain RedisBurst bursts}. It never waits for more calls.
 *
 * <p>Bursts of several kinds gather side by side, so a call may overtake another. It never overtakes one with the same key, nor one that is in no
 * burst, and such a call overtakes nothing.
 *
 * <p><b>Threads.</b> Event loop only. <b>Allocation.</b> None once its lists have grown.
 */
final class CommandWriter {

    /** The calls that gather for one command. */
    private static final class Group {
        private final List<RedisCall> calls = new ArrayList<>();

        /** Null while there are no calls. */
        private @Nullable RedisBurst burst;

        /** Equal hashes count as equal keys, which at worst ends a burst early. */
        boolean hasKeyOf(final RedisCall call) {
            for (int i = 0; i < calls.size(); i++) {
                if (calls.get(i).keyHash == call.keyHash) {
                    return true;
                }
            }
            return false;
        }
    }

    private final ReplyRouter replies;
    private final List<Group> groups = new ArrayList<>();
    private final RespWriter part = new RespWriter();

    CommandWriter(final ReplyRouter replies) {
        this.replies = replies;
    }

    /** Writes the command of a call, now or by {@link #finish}. */
    void add(final RedisCall call, final ByteBuf out) {
        final RedisBurst burst = call.burst;
        if (burst == null) {
            finish(out);
            writeAlone(call, out);
            return;
        }
        for (int i = 0; i < groups.size(); i++) {
            final Group other = groups.get(i);
            if (other.burst != burst && other.hasKeyOf(call)) {
                write(other, out);
            }
        }
        final Group group = groupOf(burst);
        group.calls.add(call);
        if (group.calls.size() == burst.maxCalls()) {
            write(group, out);
        }
    }

    /** Writes all calls that have gathered. */
    void finish(final ByteBuf out) {
        for (int i = 0; i < groups.size(); i++) {
            write(groups.get(i), out);
        }
    }

    private Group groupOf(final RedisBurst burst) {
        Group free = null;
        for (int i = 0; i < groups.size(); i++) {
            final Group group = groups.get(i);
            if (group.burst == burst) {
                return group;
            }
            if (group.burst == null) {
                free = group;
            }
        }
        if (free == null) {
            free = new Group();
            groups.add(free);
        }
        free.burst = burst;
        return free;
    }

    private void write(final Group group, final ByteBuf out) {
        final RedisBurst burst = group.burst;
        if (burst == null) {
            return;
        }
        if (group.calls.size() == 1) {
            writeAlone(group.calls.get(0), out);
        } else {
            writeBurst(burst, group.calls, out);
        }
        group.calls.clear();
        group.burst = null;
    }

    private void writeAlone(final RedisCall call, final ByteBuf out) {
        out.writeBytes(call.command.bytes(), 0, call.command.length());
        replies.expect(call);
    }

    private void writeBurst(final RedisBurst burst, final List<RedisCall> calls, final ByteBuf out) {
        part.clear();
        burst.beforeKeys(part, calls.size());
        for (int i = 0; i < calls.size(); i++) {
            final RedisCall call = calls.get(i);
            part.part(call.command.bytes(), call.keyFrom, call.keyTo - call.keyFrom);
        }
        burst.afterKeys(part);
        out.writeBytes(part.bytes(), 0, part.length());
        for (int i = 0; i < calls.size(); i++) {
            final RedisCall call = calls.get(i);
            out.writeBytes(call.command.bytes(), call.argumentsFrom, call.argumentsTo - call.argumentsFrom);
        }
        replies.expectBurst(calls);
    }
}
