package io.quorate.system.move;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.cli.Cli;
import io.quorate.system.load.PluginRun;
import io.quorate.testkit.contract.target.ServerProcess;
import io.quorate.testkit.server.internal.RedisServers;
import java.io.IOException;
import java.util.stream.Stream;

/** The command line of an import into one cluster. */
record Imports(String url) {
    static final String CATCH_UP = "--overwrite-newer-writes --delete-missing";

    Imports {
        assumeTrue(RedisServers.isInstalled(), RedisServers.MISSING);
    }

    static Imports into(final String target) {
        return new Imports("quorate://" + target + "?timeout=20s&dial-timeout=30s");
    }

    String[] line(final String words) {
        return Stream.concat(
                        Stream.of("import", "--target=" + url, "--plugin-path=" + PluginRun.plugin("redis")),
                        Stream.of(words.split(" ", -1)))
                .toArray(String[]::new);
    }

    Cli.Result run(final String words) {
        return Cli.run(line(words));
    }

    static String urlOf(final ServerProcess redis) {
        return "redis://" + redis.addresses().get(0);
    }

    /** Commands as redis-cli takes them. */
    static void call(final ServerProcess redis, final String... commands) throws IOException {
        for (final String command : commands) {
            RedisServers.call(redis, command);
        }
    }

    /** Sets keys that are the prefix and a number. */
    static void fill(final ServerProcess redis, final String prefix, final int from, final int to) throws IOException {
        final int step = 100_000;
        for (int first = from; first < to; first += step) {
            call(
                    redis,
                    "EVAL \"for i = %d, %d do redis.call('SET', KEYS[1] .. i, 'value ' .. i) end return 1\" 1 %s"
                            .formatted(first, Math.min(to, first + step) - 1, prefix));
        }
    }
}
