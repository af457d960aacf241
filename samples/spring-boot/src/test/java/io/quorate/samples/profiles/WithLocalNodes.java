package io.quorate.samples.profiles;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Starts three nodes and the service, for {@code mvn spring-boot:test-run}. The nodes end with this process. */
public final class WithLocalNodes {

    private WithLocalNodes() {}

    public static void main(final String[] arguments) throws IOException {
        final LocalServers nodes = LocalServers.nodes(Files.createTempDirectory(Path.of("target"), "nodes"));
        System.setProperty("quorate.url", "quorate://" + nodes.addresses());
        ProfilesApplication.main(arguments);
        System.out.println("The nodes are the processes " + nodes.processIds() + ". Kill one, and the service continues.");
    }
}
