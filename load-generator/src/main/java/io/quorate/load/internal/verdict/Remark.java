package io.quorate.load.internal.verdict;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One finding of a load. Text, JSON and HTML of every command show the same list of them. */
public record Remark(RemarkKind kind, String text) {

    /** The member with the texts alone, which older releases read. */
    public static final String TEXTS = "remarks";

    /** The member with kinds and texts. */
    public static final String MEMBER = "typedRemarks";

    /** {@return the same, with the load or run that it is about} */
    public Remark after(final String prefix) {
        return new Remark(kind, prefix + text);
    }

    /** {@return both members of a result file} */
    public static Map<String, Object> membersOf(final List<Remark> remarks) {
        return new TreeMap<>(Map.of(
                TEXTS, remarks.stream().map(Remark::text).toList(),
                MEMBER,
                        remarks.stream()
                                .map(remark -> new TreeMap<>(Map.of("kind", remark.kind.label(), "text", remark.text)))
                                .toList()));
    }

    /** {@return a summary, followed by the remarks that it does not show in their own places} */
    public static List<String> appendTo(final List<String> summary, final List<Remark> remarks) {
        final Set<String> shown = summary.stream().map(String::strip).collect(Collectors.toSet());
        return Stream.concat(
                        summary.stream(),
                        remarks.stream().map(Remark::text).filter(text -> !shown.contains(text.strip())))
                .toList();
    }
}
