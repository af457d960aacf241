package io.quorate.cli.internal.data;

import io.quorate.QuorateClient;
import io.quorate.call.internal.Calls;
import io.quorate.call.internal.ClientAccess;
import io.quorate.cli.support.internal.option.ClientOptions;
import io.quorate.cli.support.internal.option.OptionNames;
import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.error.QuorateException;
import io.quorate.scan.internal.FoundKey;
import io.quorate.scan.internal.ScanQuery;
import io.quorate.scan.internal.TokenSpan;
import io.quorate.scan.internal.Walk;
import io.quorate.transactions.internal.Cells;
import io.quorate.transactions.internal.SettlingWalk;
import io.quorate.transport.internal.fields.PageTerms;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Finds the live keys with a prefix, each once, by the library's scan. It bears with an outage, and ends normally only if it has found all. */
final class Listing {
    /** How many further calls a command makes at a time. Each may bring a value of 1 MiB from each replica. */
    static final int GETS_IN_FLIGHT = 32;

    private static final Duration SHORTEST_PAGE_TIMEOUT = Duration.ofSeconds(5);

    private final QuorateClient client;
    private final byte[] prefix;
    private final Pace pace;
    private final Duration timeout;
    private Item.Kind kind = Item.Kind.PLAIN;
    private TokenSpan left = TokenSpan.ALL;
    private boolean hasLookedForOthers;
    private Item.@Nullable Kind otherKind;

    Listing(final QuorateClient client, final ClientOptions options, final byte[] prefix, final Pace pace) {
        this.client = client;
        this.prefix = prefix;
        this.pace = pace;
        this.timeout = Collections.max(List.of(options.timeout(), SHORTEST_PAGE_TIMEOUT));
    }

    /** Gives each key of a kind to the sink. Plain keys come without their values; only its value tells whether another is a lease, or absent. */
    void run(final Item.Kind wanted, final Consumer<Item> sink) throws InterruptedException {
        kind = wanted;
        run(EnumSet.of(wanted), wanted != Item.Kind.PLAIN, TokenSpan.ALL, sink, rest -> "run the same command again");
    }

    /** Gives the keys of all kinds in a part of the ring. The advice after a failure may name what is left of it; that is all of it on Redis. */
    void runAll(final TokenSpan span, final Consumer<Item> sink, final Function<TokenSpan, String> advice)
            throws InterruptedException {
        run(EnumSet.allOf(Item.Kind.class), true, span, sink, advice);
    }

    private void run(
            final Set<Item.Kind> kinds,
            final boolean wantsValues,
            final TokenSpan span,
            final Consumer<Item> sink,
            final Function<TokenSpan, String> advice)
            throws InterruptedException {
        try {
            walk(kinds, wantsValues, span, found -> {
                sink.accept(Item.of(found));
                return true;
            });
        } catch (final QuorateException e) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "the output is not complete: " + e.getMessage() + "; fix that, then " + advice.apply(left),
                    e);
        }
    }

    /** Goes on while the visitor returns true. */
    private void walk(
            final Set<Item.Kind> kinds,
            final boolean wantsValues,
            final TokenSpan span,
            final Predicate<FoundKey> visitor)
            throws InterruptedException {
        left = span;
        final Predicate<FoundKey> ofKinds = found -> !kinds.contains(Item.Kind.of(found)) || visitor.test(found);
        try (Walk walk = start(kinds, wantsValues, span)) {
            CompletableFuture<Walk.Step> ahead = walk.next();
            long progressNs = System.nanoTime();
            boolean hasToldOfFailure = false;
            while (true) {
                final Walk.Step step;
                try {
                    step = await(ahead);
                } catch (final QuorateException e) {
                    if (!e.retryable() || (hasToldOfFailure && System.nanoTime() - progressNs > Pipeline.RETRY_NS)) {
                        throw e;
                    }
                    if (!hasToldOfFailure) {
                        pace.say("retrying: " + e.getMessage());
                    }
                    hasToldOfFailure = true;
                    TimeUnit.NANOSECONDS.sleep(Pipeline.PAUSE_NS);
                    ahead = walk.next();
                    continue;
                }
                ahead = step.isLast() ? ahead : walk.next();
                if (!take(step, ofKinds) || step.isLast()) {
                    return;
                }
                // A scan of Redis starts over after a failure. If that counted as progress, it could go on for ever.
                if (step.cursor() != null) {
                    progressNs = System.nanoTime();
                    hasToldOfFailure = false;
                }
            }
        }
    }

    private Walk start(final Set<Item.Kind> kinds, final boolean wantsValues, final TokenSpan span) {
        final int wants =
                kinds.stream().mapToInt(Item.Kind::wants).reduce(wantsValues ? PageTerms.VALUES : 0, (a, b) -> a | b);
        final Calls calls = ClientAccess.callsOf(client);
        final Walk walk = Walk.start(calls, new ScanQuery(prefix, wants, timeout.toNanos(), true), span);
        return wantsValues && kinds.contains(Item.Kind.TRANSACTIONAL)
                ? new SettlingWalk(walk, new Cells(calls), timeout.toNanos())
                : walk;
    }

    private boolean take(final Walk.Step step, final Predicate<FoundKey> visitor) {
        for (final FoundKey found : step.keys()) {
            pace.step();
            if (!visitor.test(found)) {
                return false;
            }
        }
        if (step.cursor() != null) {
            left = left.from(TokenSpan.tokenOf(step.cursor()));
        }
        for (int i = 0; i < step.passedOver(); i++) {
            pace.step();
        }
        return true;
    }

    /** A step ends by its own deadline. */
    private static Walk.Step await(final CompletableFuture<Walk.Step> step) throws InterruptedException {
        try {
            return step.get();
        } catch (final ExecutionException e) {
            if (e.getCause() instanceof IllegalArgumentException wrong) {
                throw new CommandFailure(ExitCode.USAGE, OptionNames.in(String.valueOf(wrong.getMessage())), e);
            }
            throw e.getCause() instanceof RuntimeException known ? known : new IllegalStateException(e);
        }
    }

    /** Returns the prefix that a typed text means. Only one with two readings takes scans. */
    static byte[] prefixOf(final String text, final QuorateClient client, final ClientOptions options, final Pace pace)
            throws InterruptedException {
        return new TypedKey(text).choose(reading -> {
            final AtomicBoolean isFound = new AtomicBoolean();
            new Listing(client, options, reading, pace)
                    .walk(EnumSet.allOf(Item.Kind.class), false, TokenSpan.ALL, found -> {
                        isFound.set(true);
                        return false;
                    });
            return isFound.get();
        });
    }

    static boolean hasPrefix(final byte[] key, final byte[] prefix) {
        return key.length >= prefix.length && Arrays.equals(key, 0, prefix.length, prefix, 0, prefix.length);
    }

    /** After a run that has found nothing: a remark to append, or an empty text. */
    String hint() throws InterruptedException {
        final String onKind = hintOnKind();
        return onKind.isEmpty() ? Hints.onPrefix(new String(prefix, StandardCharsets.UTF_8)) : onKind;
    }

    /** After a run for one kind of key. It scans again, up to the first key of another kind. */
    boolean hasOtherKind() throws InterruptedException {
        if (!hasLookedForOthers) {
            hasLookedForOthers = true;
            try {
                walk(EnumSet.complementOf(EnumSet.of(kind)), false, TokenSpan.ALL, found -> {
                    otherKind = Item.Kind.of(found);
                    return false;
                });
            } catch (final QuorateException e) {
                pace.say("keys of other kinds were not looked for: " + e.getMessage());
            }
        }
        return otherKind != null;
    }

    /** Empty unless keys of another kind have the prefix. */
    String hintOnKind() throws InterruptedException {
        return hasOtherKind()
                ? "; but there are such " + otherKind + " keys: "
                        + KindOption.advice(kind, Objects.requireNonNull(otherKind))
                : "";
    }
}
