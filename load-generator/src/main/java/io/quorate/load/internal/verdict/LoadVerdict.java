package io.quorate.load.internal.verdict;

import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.load.internal.check.CheckSummary;
import io.quorate.load.internal.check.Gap;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The result of one load or of several. Every command takes its words and its exit code from this. <b>Threads.</b> Immutable.
 *
 * @param troubles how often each was found; none is 0
 * @param notChecked what was not looked for
 * @param timesHoldUpTo the highest percentile that stalls of the generator have left alone; 0 for none
 */
public record LoadVerdict(Map<Trouble, Long> troubles, List<Gap> notChecked, int timesHoldUpTo) {
    /** The percentile of a load whose times all hold. */
    public static final int ALL_TIMES = 100;

    /** Nothing was found, and nothing was left out. */
    public static final LoadVerdict CLEAN = new LoadVerdict(Map.of(), List.of(), ALL_TIMES);

    /** From the least serious to the most. */
    private static final List<Integer> EXIT_CODES = List.of(
            ExitCode.OK,
            ExitCode.NOT_COMPARABLE,
            ExitCode.FAILED,
            ExitCode.RATE_NOT_HELD,
            ExitCode.INTERRUPTED,
            ExitCode.VIOLATION);

    /** {@return this with so much more of a trouble} */
    public LoadVerdict with(final Trouble trouble, final long count) {
        return count <= 0 ? this : plus(new LoadVerdict(Map.of(trouble, count), List.of(), ALL_TIMES));
    }

    /** {@return this with a trouble, if it was found} */
    public LoadVerdict with(final Trouble trouble, final boolean isFound) {
        return with(trouble, isFound ? 1 : 0);
    }

    /** {@return this with what came of the operations} Without objectives, every one has to succeed. */
    public LoadVerdict withOperations(final long unsuccessful, final List<Boolean> objectivesMet) {
        return with(objectivesMet.isEmpty() ? Trouble.FAILURES : Trouble.TOLERATED_FAILURES, unsuccessful)
                .with(Trouble.MISSED_OBJECTIVES, Collections.frequency(objectivesMet, false));
    }

    /** {@return this with what a check of plain keys has found} */
    public LoadVerdict withCheck(final CheckSummary found) {
        return with(Trouble.VIOLATIONS, found.violationCount())
                .with(Trouble.OTHER_LOAD, found.otherLoadReads())
                .with(Trouble.OTHER_WRITERS, found.overtaken() + found.hiddenWrites());
    }

    /** {@return this with the troubles that remarks stand for} A stop was not in time if any server was harmed. */
    public LoadVerdict withRemarks(final List<Remark> remarks) {
        LoadVerdict all = this;
        for (final Remark remark : remarks) {
            final Trouble trouble = remark.kind().trouble();
            all = trouble == null ? all : all.with(trouble, true);
        }
        return all.count(Trouble.HARM) > 0 ? all.without(Trouble.NO_SPACE) : all;
    }

    /** {@return this with more that was not checked} */
    public LoadVerdict withGaps(final List<Gap> gaps) {
        return plus(new LoadVerdict(Map.of(), gaps, ALL_TIMES));
    }

    /** {@return this with times that hold no further than to a percentile} */
    public LoadVerdict holdingUpTo(final int percentile) {
        return plus(new LoadVerdict(Map.of(), List.of(), percentile));
    }

    /** {@return this without troubles that something else judges} */
    public LoadVerdict without(final Trouble... judged) {
        final Map<Trouble, Long> rest = new TreeMap<>(troubles);
        List.of(judged).forEach(rest::remove);
        return new LoadVerdict(Collections.unmodifiableMap(rest), notChecked, timesHoldUpTo);
    }

    /** {@return the result of both} */
    public LoadVerdict plus(final LoadVerdict other) {
        final Map<Trouble, Long> sums = new TreeMap<>(troubles);
        other.troubles.forEach((trouble, count) -> sums.merge(trouble, count, Long::sum));
        final Map<Gap, Gap> gaps = new LinkedHashMap<>();
        Stream.concat(notChecked.stream(), other.notChecked.stream())
                .forEach(gap -> gaps.merge(
                        new Gap(gap.what(), gap.why()),
                        gap,
                        (one, more) -> new Gap(one.what(), one.why(), one.count() + more.count())));
        return new LoadVerdict(
                Collections.unmodifiableMap(sums),
                List.copyOf(gaps.values()),
                Math.min(timesHoldUpTo, other.timesHoldUpTo));
    }

    /** {@return how often a trouble was found} */
    public long count(final Trouble trouble) {
        return troubles.getOrDefault(trouble, 0L);
    }

    /** {@return the exit code of the most serious trouble} */
    public int exitCode() {
        return troubles.keySet().stream()
                .map(Trouble::exitCode)
                .max(Comparator.comparingInt(EXIT_CODES::indexOf))
                .orElse(ExitCode.OK);
    }

    /** {@return whether nothing was found that fails a command} */
    public boolean passes() {
        return exitCode() == ExitCode.OK;
    }

    /** {@return words for each trouble} */
    public List<String> findings() {
        return troubles.keySet().stream()
                .sorted()
                .map(trouble -> trouble.words(count(trouble)))
                .distinct()
                .toList();
    }

    /** {@return what stalls have done to the times; empty if nothing} */
    public Optional<String> doubtOfTimes() {
        if (timesHoldUpTo == ALL_TIMES || count(Trouble.INVALID_TIMES) > 0) {
            return Optional.empty();
        }
        return Optional.of((timesHoldUpTo == 0 ? "the times" : "times above p" + timesHoldUpTo)
                + " may include stalls of the generator");
    }

    /** {@return one line with the findings, and then a remark} */
    public String headline(final String subject, final Optional<String> remark) {
        final String words = Stream.concat(findings().stream(), remark.stream()).collect(Collectors.joining("; "));
        return subject + ": " + (words.isEmpty() ? "nothing wrong was found" : words);
    }

    /** {@return the whole result in words} */
    public List<String> lines() {
        return Stream.concat(Stream.of(headline("result", doubtOfTimes())), Gap.lines(notChecked).stream())
                .toList();
    }
}
