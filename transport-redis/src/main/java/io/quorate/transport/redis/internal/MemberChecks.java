package io.quorate.transport.redis.internal;

import io.quorate.redis.internal.RedisInfo;
import io.quorate.transport.redis.RedisDurability;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Decides whether a server may become a member, given the durability that its operator asks for. */
public final class MemberChecks {
    private static final String OR_ACCEPT = ", or accept the risk with durability=forgetful";

    private MemberChecks() {}

    /** Why a server must not be a member; null if it may. */
    public static @Nullable String unfit(
            final RedisInfo info, final boolean mustKeepWrites, final RedisDurability durability) {
        final String problem = ServerChecks.problem(info);
        if (problem != null || durability == RedisDurability.ASSUMED) {
            return problem;
        }
        final String secret = ServerChecks.secret(info);
        if (secret != null || durability == RedisDurability.FORGETFUL) {
            return secret;
        }
        final String risk = mustKeepWrites ? ServerChecks.riskOfLoss(info) : null;
        return risk == null ? null : risk + OR_ACCEPT;
    }

    /** As {@link #unfit}, for a server that gets a new store. A rewrite of its file is no reason to refuse any other. */
    public static @Nullable String unfitForNewStore(
            final RedisInfo info, final boolean mustKeepWrites, final RedisDurability durability) {
        final String problem = unfit(info, mustKeepWrites, durability);
        if (problem == null
                && durability == RedisDurability.CHECKED
                && ServerChecks.isDurable(info)
                && ServerChecks.mayLackItsFirstLog(info)) {
            return "it may lose acknowledged writes in a crash, since it is still writing its append-only file: try again when"
                    + " INFO shows aof_rewrite_in_progress:0 and aof_rewrite_scheduled:0" + OR_ACCEPT;
        }
        return problem;
    }

    /** Whether one of a cluster's members can lose writes. Its operator has accepted that, and is not asked again for each further server. */
    public static boolean acceptsLoss(final List<Server> members) {
        return members.stream().anyMatch(member -> ServerChecks.riskOfLoss(member.info()) != null);
    }
}
