package io.quorate.session;

import io.quorate.AtomicKeys;
import io.quorate.error.InDoubtException;
import java.time.Duration;
import java.time.Instant;
import java.util.ConcurrentModificationException;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * The sessions of each user, by the hashes of their IDs.
 *
 * <p><b>It misses none.</b> An entry is written before its session, and counts for longer than that lives. It goes only at that time,
 * or when its ID is dead for good. So a crash leaves at worst an entry too many, and readers check each against its session.
 *
 * <p>A user has one {@link IndexPage}. A shared account can have thousands of sessions, so a full page leads on to
 * 16 others, by the next digit of the hash.
 */
final class UserIndex {
    /** For a slow write, and for clocks that differ. */
    private static final long MARGIN_S = 60;

    private static final long LONGEST_STEP_S = Duration.ofDays(1).toSeconds();
    private static final int MAX_TRIES = 8;

    private final AtomicKeys keys;
    private final String namespace;

    UserIndex(final AtomicKeys keys, final String namespace) {
        this.keys = keys;
        this.namespace = namespace;
    }

    /** Lists a session that lives until {@code end}. Returns the latest end that its entry covers. */
    Instant add(final String user, final String session, final Instant end, final Duration ttl) {
        // Rounded up, so that only one renewal in each TTL has to write.
        final long stepS = Math.min(ttl.toSeconds() + 1, LONGEST_STEP_S);
        final long coveredS = (end.getEpochSecond() / stepS + 1) * stepS;
        int depth = 0;
        while (!enter(user, session, depth, coveredS + MARGIN_S).entries().containsKey(session)) {
            depth++;
        }
        return Instant.ofEpochSecond(coveredS);
    }

    private IndexPage enter(final String user, final String session, final int depth, final long until) {
        final String key = keyOf(user, session.substring(0, depth));
        final String further = session.substring(0, depth + 1);
        IndexPage page = IndexPage.decode(keys.get(key).text());
        for (int tries = 1; !page.with(session, further, until).equals(page); tries++) {
            if (tries > MAX_TRIES) {
                throw new IllegalStateException(
                        "others have extended " + key + " " + MAX_TRIES + " times in a row: repeat the request");
            }
            try {
                page = write(key, Math.max(until, page.end()), present -> present.with(session, further, until));
            } catch (final InDoubtException e) {
                // To add an entry twice does no harm.
                if (tries > 1) {
                    throw e;
                }
            }
        }
        return page;
    }

    /** Changes nothing if an entry has come that would outlast the key. */
    private IndexPage write(final String key, final long end, final UnaryOperator<IndexPage> change) {
        final long pastS = Instant.now().getEpochSecond() - MARGIN_S;
        try {
            return IndexPage.decode(keys.withExpiry(Instant.ofEpochSecond(end))
                    .update(key, text -> {
                        final IndexPage present = IndexPage.decode(text);
                        if (present.end() > end) {
                            throw new ConcurrentModificationException();
                        }
                        return change.apply(present.without(name -> present.until(name) < pastS))
                                .encode();
                    })
                    .value()
                    .text());
        } catch (final ConcurrentModificationException e) {
            return IndexPage.decode(keys.get(key).text());
        }
    }

    /** Only for an ID that is dead for good. */
    void remove(final String user, final String session) {
        for (int depth = 0; depth < session.length(); depth++) {
            final String key = keyOf(user, session.substring(0, depth));
            final Set<String> names =
                    IndexPage.decode(keys.get(key).text()).entries().keySet();
            if (names.contains(session)) {
                keys.update(
                        key,
                        text -> IndexPage.decode(text).without(session::equals).encode());
            }
            if (!names.contains(session.substring(0, depth + 1))) {
                return;
            }
        }
    }

    /** Some may have ended, or belong to another user by now. */
    Set<String> sessionsOf(final String user) {
        final Set<String> sessions = new LinkedHashSet<>();
        collect(user, "", sessions);
        return sessions;
    }

    private void collect(final String user, final String prefix, final Set<String> sessions) {
        for (final String name :
                IndexPage.decode(keys.get(keyOf(user, prefix)).text()).entries().keySet()) {
            if (IndexPage.isSession(name)) {
                sessions.add(name);
            } else if (name.length() > prefix.length()) {
                collect(user, name, sessions);
            }
        }
    }

    /** As long as the key of a session, so that it meets the same limit. */
    private String keyOf(final String user, final String prefix) {
        final String kind = "user/";
        return namespace + "/" + kind + SessionIds.sha256(prefix + "/" + user).substring(kind.length());
    }
}
