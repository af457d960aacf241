package io.quorate.load.internal.guard;

import io.quorate.load.internal.verdict.Remark;
import io.quorate.load.internal.verdict.RemarkKind;
import io.quorate.target.ServerSignal;
import io.quorate.target.ServerState;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the servers have signalled from a command's first look to its last. Not thread-safe. */
final class ServerLog {
    private static final String EVICTIONS = "evicted keys";
    /** Redis then refuses writes only with {@code stop-writes-on-bgsave-error}, and those show among its losses. */
    private static final String FAILED_SNAPSHOT = "rdb_last_bgsave_status";

    private record Source(String server, ServerSignal.Kind kind, String what) {}

    /** {@code rise} outlasts a restart, which resets the server's counts. */
    private record Course(long before, long after, long rise) {}

    private final Map<Source, Course> courses = new LinkedHashMap<>();
    private final Set<String> known = new HashSet<>();

    /** Returns the signals that are news: those that have risen for the first time, and warnings and alarms that were there from the start. */
    List<Remark> add(final ServerState state) {
        final boolean isFirst = known.add(state.server());
        final List<Remark> news = new ArrayList<>();
        final Set<Source> told = new HashSet<>();
        for (final ServerSignal signal : state.signals()) {
            final Source source = new Source(state.server(), signal.kind(), signal.what());
            told.add(source);
            final boolean wasTold = courses.containsKey(source) && remarkOn(source) != null;
            final long first = isFirst ? signal.count() : 0;
            final Course last = courses.getOrDefault(source, new Course(first, first, 0));
            courses.put(
                    source,
                    new Course(
                            last.before(), signal.count(), last.rise() + Math.max(0, signal.count() - last.after())));
            final Remark remark = wasTold ? null : remarkOn(source);
            if (remark != null) {
                news.add(remark);
            }
        }
        courses.replaceAll((source, course) -> source.server().equals(state.server()) && !told.contains(source)
                ? new Course(course.before(), 0, course.rise())
                : course);
        return news;
    }

    boolean hasLostBefore(final String server) {
        return earlierLosses(server).findAny().isPresent();
    }

    boolean hasEvictedBefore(final String server) {
        return earlierLosses(server).anyMatch(EVICTIONS::equals);
    }

    private Stream<String> earlierLosses(final String server) {
        return courses.entrySet().stream()
                .filter(each -> each.getKey().server().equals(server)
                        && each.getKey().kind() == ServerSignal.Kind.LOSS
                        && each.getValue().before() > 0)
                .map(each -> each.getKey().what());
    }

    /** Whether the server has lost something, or raised an alarm, since the first look. */
    boolean isHarmed(final String server, final boolean mayEvict) {
        return courses.entrySet().stream()
                .anyMatch(each -> each.getKey().server().equals(server)
                        && each.getValue().rise() > 0
                        && !(mayEvict && each.getKey().what().equals(EVICTIONS))
                        && !each.getKey().what().contains(FAILED_SNAPSHOT)
                        && (each.getKey().kind() == ServerSignal.Kind.LOSS
                                || each.getKey().kind() == ServerSignal.Kind.ALARM));
    }

    List<Remark> remarks() {
        return courses.keySet().stream()
                .flatMap(source -> Stream.ofNullable(remarkOn(source)))
                .toList();
    }

    private @Nullable Remark remarkOn(final Source source) {
        final Course course = Objects.requireNonNull(courses.get(source));
        final String server = "server " + source.server() + ": ";
        return switch (source.kind()) {
            case LOSS, TROUBLE ->
                course.rise() == 0
                        ? null
                        : RemarkKind.SERVER_TROUBLE.format(
                                "%s%s: %,d during the load, %,d before it",
                                server, source.what(), course.rise(), course.before());
            case ALARM ->
                RemarkKind.SERVER_ALARM.of(server + "alarm " + (course.before() > 0 ? "before" : "during")
                        + " the load: " + source.what());
            case WARNING -> RemarkKind.NEAR_LIMIT.of(server + source.what());
        };
    }

    List<Map<String, Object>> members() {
        final List<Map<String, Object>> all = new ArrayList<>();
        courses.forEach((source, course) -> all.add(new TreeMap<>(Map.of(
                "server",
                source.server(),
                "kind",
                source.kind().name().toLowerCase(Locale.ROOT),
                "what",
                source.what(),
                "before",
                course.before(),
                "after",
                course.after()))));
        return all;
    }
}
