package io.quorate.testkit.check;

import io.quorate.version.Version;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The values that one atomic key was seen to have, in the order of their versions, and each operation's place among them.
 *
 * <p>Value number i has four places: its write, its reads, its delete, and the gap in which the key is absent after it.
 */
final class ValueChain {

    private static final int PLACES = 4;
    private static final int WRITE = 0;
    private static final int READ = 1;
    private static final int DELETE = 2;
    private static final int GAP = 3;

    /** One value. The first link stands for the time before any. */
    private static final class Link {
        final int number;
        final AtomicOperation.@Nullable Seen seen;

        @Nullable
        AtomicOperation writer;

        /** The operation that is known to have replaced or deleted it. */
        @Nullable
        AtomicOperation ender;

        Link(final int number, final AtomicOperation.@Nullable Seen seen) {
            this.number = number;
            this.seen = seen;
        }

        int place(final int which) {
            return number * PLACES + which;
        }
    }

    private record Returned(AtomicOperation operation, int place) {}

    private final List<AtomicOperation> operations;
    private final boolean isCounter;
    private final AtomicChecker.Expiry expiry;
    private final List<String> violations;
    private final List<Link> links = new ArrayList<>(List.of(new Link(0, null)));
    private final Map<Version, Link> byVersion = new TreeMap<>();
    private final Map<String, Link> byValue = new TreeMap<>();

    /** For the value of each set, all its applications that were seen, in their order. */
    private final Map<String, List<Link>> ofSets = new TreeMap<>();

    /** Operations without a result that nobody has seen, and that may have left the key without a value. */
    private final List<AtomicOperation> unseenRemovers = new ArrayList<>();

    /** The operations are in the order of their calls. */
    ValueChain(
            final List<AtomicOperation> operations,
            final boolean isCounter,
            final AtomicChecker.Expiry expiry,
            final List<String> violations) {
        this.operations = operations;
        this.isCounter = isCounter;
        this.expiry = expiry;
        this.violations = violations;
    }

    static boolean isSet(final AtomicOperation operation) {
        return operation.kind() == AtomicOperation.Kind.SET;
    }

    void check() {
        operations.stream()
                .filter(ValueChain::isSet)
                .forEach(set -> ofSets.put(Objects.requireNonNull(set.written()), new ArrayList<>()));
        collectValues();
        if (violations.isEmpty()) {
            operations.forEach(this::link);
            links.stream()
                    .filter(link -> !isCounter && link.seen != null && link.writer == null)
                    .forEach(link -> violations.add("nobody has written " + link.seen + " of "
                            + operations.get(0).key()));
        }
        if (violations.isEmpty()) {
            checkRealTime();
        }
    }

    private void collectValues() {
        final Map<Version, AtomicOperation.Seen> values = new TreeMap<>();
        for (final AtomicOperation operation : operations) {
            for (final AtomicOperation.Seen seen : Arrays.asList(operation.before(), operation.after())) {
                if (seen != null
                        && !values.computeIfAbsent(seen.version(), version -> seen)
                                .equals(seen)) {
                    violations.add("one version has two values: " + values.get(seen.version()) + " and " + operation);
                }
            }
        }
        for (final AtomicOperation.Seen seen : values.values()) {
            final Link last = links.get(links.size() - 1);
            final Link link = new Link(links.size(), seen);
            links.add(link);
            byVersion.put(seen.version(), link);
            final Link same = byValue.put(seen.value(), link);
            final List<Link> ofSet = ofSets.get(seen.value());
            // An unseen set may have restarted the count. The versions still show an increment on a replaced value.
            final boolean mayRepeat = isCounter && !ofSets.isEmpty();
            if (ofSet != null) {
                ofSet.add(link);
            } else if (same != null && !mayRepeat) {
                violations.add("one write has two versions: " + same.seen + " and " + seen);
            } else if (isCounter && !mayRepeat && AtomicChecker.numberOf(seen) < AtomicChecker.numberOf(last.seen)) {
                violations.add("the counter has gone back from " + last.seen + " to " + seen);
            }
        }
    }

    /** Finds the value that an operation has written, and the one that it has ended. */
    private void link(final AtomicOperation operation) {
        if (isSet(operation)) {
            linkSet(operation);
            return;
        }
        final Link written = writtenBy(operation);
        if (written == null
                && operation.isUnseen()
                && (operation.written() == null || operation.ttlNs() > 0)
                && !isCounter) {
            unseenRemovers.add(operation);
        }
        if (written != null && operation.end() != AtomicOperation.End.APPLIED && !operation.isUnseen()) {
            violations.add("a value was seen whose write was said not to be applied: " + operation);
        } else if (written != null && written.writer != null) {
            violations.add("two operations have one result: " + written.writer + " and " + operation);
        } else if (written != null) {
            written.writer = operation;
        }
        final Link ended = operation.end() == AtomicOperation.End.APPLIED
                ? linkOf(operation.before())
                : written == null || operation.expected() == null ? null : byVersion.get(operation.expected());
        if (ended == null) {
            return;
        }
        if (ended.ender != null) {
            violations.add("two operations have changed the same value: " + ended.ender + " and " + operation);
        } else if (written != null && written.number != ended.number + 1) {
            violations.add("its version is not the next after that of the value that it has replaced: " + operation);
        }
        ended.ender = operation;
    }

    private void linkSet(final AtomicOperation set) {
        final Link last = writtenBy(set);
        if (last != null && set.end() == AtomicOperation.End.NOT_APPLIED) {
            violations.add("a value was seen whose write was said not to be applied: " + set);
        } else if (last != null && set.hasResult() && !Objects.equals(last.seen, set.after())) {
            violations.add("a set has applied after its success, as " + last.seen + ": " + set);
        }
        applicationsOf(set).forEach(link -> link.writer = set);
        if (set.ttlNs() > 0 && set.end() != AtomicOperation.End.NOT_APPLIED) {
            unseenRemovers.add(set);
        }
    }

    private List<Link> applicationsOf(final AtomicOperation set) {
        return Objects.requireNonNull(ofSets.get(Objects.requireNonNull(set.written())));
    }

    private @Nullable Link writtenBy(final AtomicOperation operation) {
        if (operation.written() != null) {
            return byValue.get(operation.written());
        }
        return operation.end() == AtomicOperation.End.APPLIED ? linkOf(operation.after()) : null;
    }

    private @Nullable Link linkOf(final AtomicOperation.@Nullable Seen seen) {
        return seen == null ? null : byVersion.get(seen.version());
    }

    /** No operation may have an earlier place than one that had returned before it was called. */
    private void checkRealTime() {
        final Queue<Returned> running = new PriorityQueue<>(
                Comparator.comparingLong(one -> one.operation().returnedNs()));
        @Nullable Returned latest = null;
        for (final AtomicOperation operation : operations) {
            while (!running.isEmpty() && running.element().operation().returnedNs() < operation.invokedNs()) {
                final Returned next = running.remove();
                latest = latest == null || next.place() > latest.place() ? next : latest;
            }
            if (!operation.hasResult() && writtenBy(operation) == null) {
                continue;
            }
            final int floor = latest == null ? 0 : latest.place();
            final int place = placeOf(operation, floor);
            if (place < floor || place < 0) {
                violations.add("not linearizable: no order explains " + operation
                        + (latest == null ? "" : " after " + latest.operation()));
                return;
            }
            if (operation.end() != AtomicOperation.End.IN_DOUBT) {
                running.add(new Returned(operation, place));
            }
        }
    }

    /** The earliest place that explains an operation, or -1. */
    private int placeOf(final AtomicOperation operation, final int floor) {
        final Link found = linkOf(operation.before());
        final Link written = writtenBy(operation);
        if (found != null && hasOutlived(found, operation)) {
            violations.add("a value has outlived its TTL: " + found.writer + " is found by " + operation);
        }
        if (written != null && isSet(operation)) {
            return applicationsOf(operation).get(0).place(WRITE) < floor ? -1 : written.place(WRITE);
        }
        if (written != null) {
            final boolean foundNothing =
                    operation.hasResult() ? found == null : operation.kind() == AtomicOperation.Kind.PUT_IF_ABSENT;
            return !foundNothing || mayBeGone(links.get(written.number - 1), operation) ? written.place(WRITE) : -1;
        }
        if (found != null) {
            return found.place(operation.end() == AtomicOperation.End.APPLIED ? DELETE : READ);
        }
        for (final Link link : links.subList(floor / PLACES, links.size())) {
            if (link.writer != null && link.writer.invokedNs() > operation.returnedNs()) {
                break;
            }
            if (mayBeGone(link, operation)) {
                return link.place(GAP);
            }
        }
        return -1;
    }

    private boolean hasOutlived(final Link value, final AtomicOperation reader) {
        final AtomicOperation writer = value.writer;
        return writer != null
                && writer.ttlNs() > 0
                && writer.end() == AtomicOperation.End.APPLIED
                && reader.invokedNs() - writer.returnedNs() - writer.ttlNs() > expiry.lateNs();
    }

    /** Whether an operation may have found the key absent after this value, and before the next. */
    private boolean mayBeGone(final Link value, final AtomicOperation reader) {
        final AtomicOperation.Seen seen = value.seen;
        if (seen == null) {
            return true;
        }
        final long byNs = reader.end() == AtomicOperation.End.IN_DOUBT
                ? reader.returnedNs() + Long.MAX_VALUE / 4
                : reader.returnedNs();
        if (value.ender != null) {
            return writtenBy(value.ender) == null;
        }
        final AtomicOperation writer = value.writer;
        if (writer != null && writer.ttlNs() > 0 && byNs - writer.invokedNs() >= writer.ttlNs() - expiry.earlyNs()) {
            return true;
        }
        return unseenRemovers.stream().anyMatch(remover -> mayHaveRemoved(remover, seen, byNs));
    }

    private boolean mayHaveRemoved(final AtomicOperation remover, final AtomicOperation.Seen value, final long byNs) {
        final AtomicOperation.Seen last = remover.after();
        // A set that has succeeded may have applied before, and have expired.
        final boolean isInTime = last == null
                || (value.version().compareTo(last.version()) < 0
                        && byNs - remover.invokedNs() >= remover.ttlNs() - expiry.earlyNs());
        return isInTime && remover.invokedNs() < byNs && remover.changes(value);
    }
}
