package io.quorate.load.internal.report;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The facts known before a run starts.
 *
 * @param config every option with its value in force, by option name
 * @param target what it puts under load, see {@link TargetText}
 */
public record RunFacts(
        String version, Map<String, Object> config, Map<String, Object> environment, Map<String, Object> target) {

    /**
     * The members that every file of results begins with.
     *
     * @param schema form of the file
     * @param state how far the run is
     * @return members in order, to which more can be added
     */
    public Map<String, Object> members(final String schema, final String state, final Instant startedAt) {
        final Map<String, Object> members = new LinkedHashMap<>();
        members.put("schema", schema);
        members.put("state", state);
        members.put("version", version);
        members.put("startedAt", startedAt.toString());
        members.put("config", config);
        members.put("environment", environment);
        members.put(TargetText.MEMBER, target);
        return members;
    }

    /** The same, once the command has ended. */
    public Map<String, Object> ofEnded(
            final String schema, final boolean isInterrupted, final Instant startedAt, final Instant endedAt) {
        final Map<String, Object> members = members(schema, isInterrupted ? "interrupted" : "finished", startedAt);
        members.put("endedAt", endedAt.toString());
        return members;
    }
}
