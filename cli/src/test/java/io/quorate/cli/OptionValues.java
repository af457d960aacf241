package io.quorate.cli;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** Values of every option of a load. The options come from the commands, so a new one fails its tests until it has values here. */
final class OptionValues {

    private static final Map<String, CommandLine> COMMANDS =
            Quorate.commandLine().getSubcommands();

    /** They say what to do, or where things go, and are no part of a run. */
    private static final Set<String> NO_PART = Set.of(
            "help",
            "version",
            "verbose",
            "config",
            "print-config",
            "out",
            "progress",
            "at",
            "overwrite",
            "allow-overflow",
            "metrics-listen",
            "start-at",
            "meet",
            "meet-timeout");

    /** By option; what stands behind a space is given as well. */
    private final Map<String, List<String>> values = new LinkedHashMap<>();

    /** Writes the files that some values name. */
    OptionValues(final Path temp) throws IOException {
        final Path odd = Files.createDirectory(temp.resolve("a:#$x%'\"\\{}"));
        final Path key = Files.writeString(odd.resolve("key"), "00112233445566778899aabbccddeeff");
        final Path trace = Files.writeString(odd.resolve("trace"), "0\n");
        final Path traffic = Files.writeString(odd.resolve("traffic"), "time,op,key,size\n0,set,a,64\n9,get,a,64\n");
        values.put("replication-factor", List.of("3", "5"));
        values.put("hash", List.of("xxh3-64", "murmur3-32"));
        values.put("hash-key-file", List.of(key + " --hash=siphash-2-4"));
        values.put("vnodes", List.of("1", "300"));
        values.put("consistency", List.of("QUORUM", "eventual", "linearizable"));
        values.put("dial-timeout", List.of("20000ms", "1.5m"));
        values.put("legacy", List.of("honouring", "stamping"));
        values.put("binary", List.of("true", "false"));
        values.put("read-quorum", List.of("1", "3"));
        values.put("write-quorum", List.of("1", "3"));
        values.put("write-order", List.of("real-time", "clock"));
        values.put("timeout", List.of("0.5h", "9500000us"));
        values.put("attempt-timeout", List.of("1s"));
        values.put("read-fan-out", List.of("quorum"));
        values.put("client-zone", List.of("eu-1a"));
        values.put("target", List.of("a:1,b:2", "127.0.0.1:1"));
        values.put("data", List.of("data --target=local", "data --target=inprocess"));
        values.put("rate", List.of("0.5", "20k"));
        values.put("steps", List.of("1k:10s,2k:10s", "0-2k:10s,2k"));
        values.put("duration", List.of("1.5s"));
        values.put("ops", List.of("10", "1M"));
        values.put("arrival", List.of("constant", "POISSON"));
        values.put("ramp", List.of("4s"));
        values.put("warmup", List.of("0s", "7s"));
        values.put("max-in-flight", List.of("1", "0.3k"));
        values.put("pacers", List.of("auto", "3"));
        values.put("wait", List.of("park", "spin"));
        values.put("closed", List.of("4"));
        values.put("clients", List.of("1", "2"));
        values.put("overload", List.of("shed", "abort"));
        values.put("shard", List.of("2/3"));
        values.put("keys", List.of("1", "2.5k"));
        values.put("key-prefix", List.of("team-a/", "{a}:#", "010"));
        values.put("key-size", List.of("20"));
        values.put("value-size", List.of("3", "uniform:100-200", "lognormal:256,1024", "list:64*80,1024*15"));
        values.put("compressible", List.of("0.25", "1"));
        values.put("seed", List.of("-1", "42", "9223372036854775807"));
        values.put("workload", List.of("ycsb-a", "ycsb-d", "ycsb-f", "mix:get=1,put=2"));
        values.put("mix", List.of("get=3,delete=2", "rmw=1"));
        values.put("key-dist", List.of("zipf:0.5", "ycsb-zipf", "hotspot:20/80", "exp:95/14", "seq", "trace:" + trace));
        values.put("trace", List.of(traffic.toString()));
        values.put("speed", List.of("2 --trace=" + traffic, "0.5 --trace=" + traffic));
        values.put("ttl", List.of("30s", "1.5m"));
        values.put("no-preload", List.of("true", "false"));
        values.put("loaded", List.of("true --seed=1", "false"));
        values.put("check", List.of("off", "integrity", "ATOMIC"));
        values.put("slo", List.of("p99<10ms", "p99<10ms,errors<0.1%", "p99<10ms --slo=errors<1% --slo=max<1s"));
        values.put("from", List.of("10"));
        values.put("max", List.of("2k"));
        values.put("probe", List.of("2s"));
        values.put("settle", List.of("2s"));
        values.put("confirm", List.of("2x9s"));
        values.put("resolution", List.of("1.5%"));
        values.put("rates", List.of("1k,2k", "1k..50k/log10"));
        values.put("tls", List.of("true", "false"));
        values.put("tls-ca", List.of(key + " --target=a:1"));
        values.put("tls-cert", List.of(key + " --tls-key=" + key + " --target=a:1"));
        values.put("tls-key", List.of(key + " --tls-cert=" + key + " --target=a:1"));
        values.put("tls-password-file", List.of(key + " --tls-ca=" + key + " --target=a:1"));
        values.put("token-file", List.of(key + " --tls-ca=" + key + " --target=a:1"));
        values.put("transport", List.of("direct --target=a:1", "grpc", "redis --target=a:1"));
        values.put("idle", List.of("poll --transport=direct", "sleep", "SPIN --transport=direct"));
        values.put("redis-user", List.of("somebody --transport=redis --target=a:1"));
        values.put("redis-password-file", List.of(key + " --transport=redis --target=a:1"));
        values.put("redis-prefix", List.of("q:", "x: --transport=redis --target=a:1"));
        values.put("plugin-path", List.of("a.jar", "a.jar,plugins"));
        values.put("sample", List.of("0", "2k"));
    }

    List<String> of(final String option) {
        assertTrue(values.containsKey(option), "this test knows no values of --" + option);
        return values.get(option);
    }

    static List<String> arguments(final String option, final String value) {
        return List.of(("--" + option + "=" + value).split(" (?=--)", -1));
    }

    /** Names of the options that make a run what it is. */
    static Set<String> options(final String command) {
        final Set<String> names = new TreeSet<>();
        for (final OptionSpec option : COMMANDS.get(command).getCommandSpec().options()) {
            if (!option.hidden()) {
                names.add(option.longestName().replaceFirst("^-+", ""));
            }
        }
        names.removeAll(NO_PART);
        return names;
    }
}
