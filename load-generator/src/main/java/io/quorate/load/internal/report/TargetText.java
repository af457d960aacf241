package io.quorate.load.internal.report;

import io.quorate.target.Promise;
import io.quorate.target.Target;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * Says what a target is, so that numbers can be judged: what it promises, and what its servers say of themselves.
 *
 * <p><b>Threads.</b> Any.
 */
public final class TargetText {

    /** The member of {@code run.json}. */
    public static final String MEMBER = "target";

    private TargetText() {}

    /**
     * {@return the member {@code target}}
     *
     * @param name as on the command line, without a password
     * @param target a connected target
     */
    public static Map<String, Object> members(final String name, final Target target) {
        final Map<String, Object> members = new LinkedHashMap<>();
        members.put("name", name);
        members.put("promise", promise(target.promise()));
        members.put("facts", new TreeMap<>(target.facts()));
        return members;
    }

    /**
     * {@return the same in a line for people}
     *
     * @param target a connected target
     */
    public static String line(final Target target) {
        final List<String> facts = new ArrayList<>();
        if (target.promise() != Promise.NONE) {
            facts.add("promises " + promise(target.promise()) + " reads");
        }
        new TreeMap<>(target.facts()).forEach((fact, text) -> facts.add(fact + " " + text));
        return String.join(", ", facts);
    }

    private static String promise(final Promise promise) {
        return promise.name().toLowerCase(Locale.ROOT);
    }
}
