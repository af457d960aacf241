package io.quorate.target.cassandra.internal;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** A consistency level: how many replicas take part for sure, in the local data centre and in all. */
enum Level {
    ONE(DefaultConsistencyLevel.ONE),
    TWO(DefaultConsistencyLevel.TWO),
    THREE(DefaultConsistencyLevel.THREE),
    QUORUM(DefaultConsistencyLevel.QUORUM),
    ALL(DefaultConsistencyLevel.ALL),
    LOCAL_ONE(DefaultConsistencyLevel.LOCAL_ONE),
    LOCAL_QUORUM(DefaultConsistencyLevel.LOCAL_QUORUM);

    private final DefaultConsistencyLevel driverLevel;

    Level(final DefaultConsistencyLevel driverLevel) {
        this.driverLevel = driverLevel;
    }

    /** By its name in a URL. */
    static Level parse(final String option, final String name) {
        return Arrays.stream(values())
                .filter(level ->
                        level.urlName().equals(name.toLowerCase(Locale.ROOT).replace('_', '-')))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        option + "=" + name + " must be one of " + String.join(", ", names())));
    }

    static List<String> names() {
        return Arrays.stream(values()).map(Level::urlName).toList();
    }

    String urlName() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    ConsistencyLevel driverLevel() {
        return driverLevel;
    }

    /** Whether every get at this level meets a replica that has every write at the other level. */
    boolean overlaps(final Level writes, final int localReplicas, final int allReplicas) {
        return replicas(localReplicas, allReplicas) + writes.replicas(localReplicas, allReplicas) > allReplicas
                || localReplicas(localReplicas, allReplicas) + writes.localReplicas(localReplicas, allReplicas)
                        > localReplicas;
    }

    private int replicas(final int local, final int all) {
        return switch (this) {
            case ONE, LOCAL_ONE -> 1;
            case TWO -> 2;
            case THREE -> 3;
            case QUORUM -> majority(all);
            case ALL -> all;
            case LOCAL_QUORUM -> majority(local);
        };
    }

    /** How many local replicas surely take part. Unless the level is a local one, replicas in other data centres count towards it too. */
    private int localReplicas(final int local, final int all) {
        return switch (this) {
            case LOCAL_ONE, LOCAL_QUORUM -> replicas(local, all);
            default -> Math.max(0, replicas(local, all) - (all - local));
        };
    }

    private static int majority(final int replicas) {
        return replicas / 2 + 1;
    }
}
