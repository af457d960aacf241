package io.quorate.redis.internal;

import java.util.List;

/**
 * What a dial asks a server after it has logged in. A server may refuse any of it. Some proxies hang up instead, or after their refusal, so that a
 * user who can do without the answers dials again with fewer questions.
 *
 * <p><b>Threads.</b> Immutable.
 */
public enum RedisQuestions {
    /** {@code INFO} and {@code CONFIG GET}. */
    ALL(Login.INFO, Login.CONFIG),
    /** The same, and then {@code PING}, so that the dial fails if the server hangs up after a refusal. */
    ALL_AND_PING(Login.INFO, Login.CONFIG, Login.PING),
    /** {@code INFO} and {@code PING}. */
    INFO_AND_PING(Login.INFO, Login.PING),
    /** Only a {@code GET}, which every proxy passes on. It shows that the peer speaks the protocol, and wants no password. */
    NONE(Login.GET);

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
    private final List<String> commands;

    RedisQuestions(final String... commands) {
        this.commands = List.of(commands);
    }

    List<String> commands() {
        return commands;
    }
}
