package io.quorate.serving.internal.access;

import io.quorate.internal.files.UserFile;
import java.io.IOException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The principals of an {@link AccessRules access file}, with the rights that the file gives them now.
 *
 * <p><b>Threads.</b> Thread-safe; one thread of its own reads the file. <b>Guarantee.</b> A change holds within a second, also for open
 * connections. A file that is damaged or missing later changes nothing, and is logged.
 */
public final class AccessFile implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AccessFile.class);
    private static final long LOOK_MS = 250;

    private final Path file;
    private final ScheduledExecutorService reader;
    /** By the name in the certificate. Who is not in the file any more stays here without rights, since connections keep the object. */
    private final Map<String, Principal> certificates = new ConcurrentHashMap<>();

    private volatile List<Token> tokens = List.of();

    // Only the thread that reads the file uses the fields below.
    /** The owners of tokens, by the token's hash. They stay here too. */
    private final Map<String, Principal> tokenOwners = new HashMap<>();

    private String applied;
    private String lastSeen;
    private @Nullable String lastProblem;

    /** A token's hash and its owner. */
    private static final class Token {
        private final byte[] hash;
        private final Principal principal;

        Token(final byte[] hash, final Principal principal) {
            this.hash = hash;
            this.principal = principal;
        }
    }

    /** Reads the file; an {@link IllegalArgumentException} says what is wrong with it. */
    public AccessFile(final Path file) {
        this.file = file;
        try {
            this.applied = UserFile.ACCESS.text(file);
            apply(AccessRules.parse(applied));
        } catch (final IOException | IllegalArgumentException e) {
            throw new IllegalArgumentException("access=" + file + " cannot be used: " + messageOf(e), e);
        }
        this.lastSeen = applied;
        this.reader = Executors.newSingleThreadScheduledExecutor(task -> {
            final Thread thread = new Thread(task, "quorate-access-file");
            thread.setDaemon(true);
            return thread;
        });
        final var unused = reader.scheduleWithFixedDelay(this::look, LOOK_MS, LOOK_MS, TimeUnit.MILLISECONDS);
    }

    /** The principal of a certificate's name; null if the file has never had it. */
    @Nullable
    Principal ofCertificate(final String name) {
        return certificates.get(name);
    }

    /** The principal of a token; null if there is none. Takes as long for a wrong token as for a right one. */
    @Nullable
    Principal ofToken(final String token) {
        final byte[] hash = AccessRules.sha256(token);
        Principal found = null;
        for (final Token known : tokens) {
            if (MessageDigest.isEqual(known.hash, hash)) {
                found = known.principal;
            }
        }
        return found;
    }

    @Override
    public void close() {
        reader.shutdownNow();
    }

    /** Applies a changed file only after two polls have read the same content, since somebody may still be writing it. */
    private void look() {
        try {
            final String now = UserFile.ACCESS.text(file);
            final boolean settled = now.equals(lastSeen);
            lastSeen = now;
            if (settled && !now.equals(applied)) {
                apply(AccessRules.parse(now));
                applied = now;
                lastProblem = null;
                LOG.info("the permissions in {} have changed", file);
            }
        } catch (final Throwable e) {
            final String problem = messageOf(e);
            if (!problem.equals(lastProblem)) {
                lastProblem = problem;
                LOG.warn("{} cannot be used, so the old permissions stay: {}", file, problem);
            }
        }
    }

    private void apply(final AccessRules rules) {
        certificates.forEach(
                (name, principal) -> principal.grant(rules.certificates().getOrDefault(name, Grant.NONE)));
        rules.certificates().forEach((name, grant) -> certificates.putIfAbsent(name, new Principal(name, grant)));
        final List<Token> now = new ArrayList<>();
        final Map<String, Principal> others = new HashMap<>(tokenOwners);
        for (final AccessRules.TokenRule rule : rules.tokens()) {
            Principal owner = tokenOwners.get(rule.hash());
            if (owner == null || !owner.name().equals(rule.principal())) {
                owner = new Principal(rule.principal(), rule.grant());
                tokenOwners.put(rule.hash(), owner);
            }
            others.remove(rule.hash(), owner);
            owner.grant(rule.grant());
            now.add(new Token(HexFormat.of().parseHex(rule.hash()), owner));
        }
        tokens = List.copyOf(now);
        others.values().forEach(principal -> principal.grant(Grant.NONE));
    }

    private static String messageOf(final Throwable e) {
        return e instanceof IllegalArgumentException || e instanceof IOException
                ? String.valueOf(e.getMessage())
                : e.toString();
    }
}
