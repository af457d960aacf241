package io.quorate.transport.redis.internal;

import io.quorate.redis.internal.RedisInfo;
import io.quorate.redis.internal.RespWriter;
import io.quorate.transport.ReplicaRequest;
import org.jspecify.annotations.Nullable;

/**
 * How a script gets to write on a server at its {@code maxmemory}. Such a server refuses every {@code SET}, even of a
 * tombstone that frees a value.
 */
enum Overdraft {
    /** The script declares it in its first line. That needs no right, but is a syntax error before Redis 7.0. */
    BY_FLAG,
    /** The script begins with a delete, which needs the right to {@code DEL}. */
    BY_DELETE;

    static Overdraft of(final RedisInfo info) {
        final String version = info.field("redis_version");
        return version != null && version.matches("([7-9]|[1-9][0-9]+)\\..*") ? BY_FLAG : BY_DELETE;
    }

    /**
     * Changes the command of a request that a full server has refused, so that it may free or protect data there.
     *
     * @return the script that it calls from then on; null for a plain put, which stays refused
     */
    @Nullable
    ScriptText redirect(final RespWriter command, final byte kind, final int flags) {
        final Script script;
        if (ReplicaRequest.isAtomic(kind)) {
            script = Script.FULL_ATOMIC;
        } else if (kind != ReplicaRequest.STORE && kind != ReplicaRequest.REPAIR) {
            return null;
        } else if ((flags & ReplicaRequest.FLAG_PURGE) != 0) {
            script = Script.PURGE;
        } else if (kind == ReplicaRequest.REPAIR || (flags & ReplicaRequest.FLAG_TOMBSTONE) != 0) {
            script = Script.FULL_STORE;
        } else {
            return null;
        }
        final ScriptText text = script.with(this);
        text.redirect(command, script == Script.FULL_ATOMIC ? AtomicCommand.KEYS : ScriptText.KEYS);
        return text;
    }

    /** What the script must begin with. */
    String prelude() {
        return this == BY_FLAG ? "#!lua flags=allow-oom\n" : ScriptText.read("overdraft.lua");
    }
}
