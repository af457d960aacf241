package io.quorate.load.internal.cli.session;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.cli.support.internal.option.ClientOptions;
import io.quorate.load.internal.cli.option.load.LoadTargetOptions;
import io.quorate.load.internal.workload.Mix;
import io.quorate.load.internal.workload.Workload;
import io.quorate.target.Promise;
import io.quorate.target.Target;
import io.quorate.target.TargetEvents;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

class TargetOpenerTest {

    private static final Workload WORKLOAD = new Workload(1, Mix.parse("delete=1"), 10, 100);

    @TempDir
    private Path logs;

    /** Has options and nothing to do. */
    @Command(name = "options")
    private static final class Options {
        @Spec
        private CommandSpec spec;

        @Mixin
        private ClientOptions client;

        @Mixin
        private LoadTargetOptions target;
    }

    @Test
    void shouldTellOfConnectionsFromTheFirstOn() throws Exception {
        final Options options = new Options();
        new CommandLine(options).setCaseInsensitiveEnumValuesAllowed(true).parseArgs("--target=inprocess");
        final Set<String> connected = ConcurrentHashMap.newKeySet();
        final TargetEvents events = (kind, node, detail) -> {
            if (kind.equals("connected")) {
                connected.add(node);
            }
        };

        final TargetOpener opener = new TargetOpener(options.spec, options.client, 10, line -> {});
        try (Target target = opener.open(options.target.name(), WORKLOAD, events, logs)) {
            assertEquals(Promise.REGULAR, target.promise());
            assertEquals(Map.of("nodes", "3"), target.facts());
        }

        assertEquals(Set.of("embedded-0:7000", "embedded-1:7000", "embedded-2:7000"), connected);
    }
}
