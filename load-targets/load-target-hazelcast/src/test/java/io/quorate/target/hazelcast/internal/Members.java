package io.quorate.target.hazelcast.internal;

import com.hazelcast.core.HazelcastInstance;
import io.quorate.target.Target;
import io.quorate.testkit.internal.Jvm;
import io.quorate.testkit.server.internal.HazelcastServers;
import io.quorate.testkit.server.internal.ServerGroup;
import io.quorate.testkit.server.internal.TargetConfigs;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Clusters of the Hazelcast version that the client has. */
final class Members {

    static final String CLUSTER = "contract";

    private Members() {}

    static ServerGroup start(final int count, final Path folder) throws Exception {
        final Path jar = Path.of(HazelcastInstance.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        return HazelcastServers.start(count, jar, CLUSTER, folder, List.of(Jvm.SHORT_LIVED));
    }

    static Target target(final List<String> servers, final Map<String, String> options) {
        return new HazelcastTargetProvider().create(TargetConfigs.of("hazelcast", servers, options, null, null));
    }
}
