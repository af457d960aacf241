package io.quorate.transport.redis.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.GetResult;
import io.quorate.QuorateClient;
import io.quorate.QuorateClientBuilder;
import io.quorate.error.QuorateException;
import io.quorate.redis.internal.TestRedis;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingConfig;
import io.quorate.testkit.internal.Poll;
import io.quorate.time.Env;
import io.quorate.time.SystemEnv;
import io.quorate.transport.redis.RedisDurability;
import io.quorate.transport.redis.RedisRing;
import io.quorate.transport.redis.RedisTransport;
import io.quorate.transport.redis.RedisTransportOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.function.Executable;

/** Real servers in the hands of an operator, and the writes that they have acknowledged. Servers are given by their numbers. */
final class Deployment implements AutoCloseable {
    static final RedisTransportOptions USUAL = RedisTransportOptions.DEFAULT;

    /** As docs/redis.md lists them. */
    static final String CLIENT_RIGHTS =
            "-@all +get +set +mget +getrange +evalsha +eval +info +time +config|get ~q:* ~quorate.*";

    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final String[] DURABLE = {"--appendonly", "yes", "--appendfsync", "always"};

    final Env env = new SystemEnv("deployment");
    private final List<TestRedis> servers = new ArrayList<>();
    private final List<Path> folders = new ArrayList<>();
    private final Map<String, Optional<String>> acknowledged = new TreeMap<>();
    private List<NodeDescriptor> targets = List.of();
    private int writes;

    /** Starts empty servers that keep every write. */
    Deployment(final int count) {
        for (int i = 0; i < count; i++) {
            servers.add(TestRedis.start(DURABLE));
            folders.add(servers.get(i).folder());
        }
    }

    @Override
    public void close() {
        // The first one's folder holds the files of all.
        servers.forEach(TestRedis::kill);
        servers.forEach(TestRedis::close);
        env.close();
    }

    // ---- servers and their files

    String address(final int server) {
        return servers.get(server).address();
    }

    List<NodeDescriptor> nodes(final int... numbers) {
        return Arrays.stream(numbers)
                .mapToObj(i -> NodeDescriptor.of(address(i)))
                .toList();
    }

    String run(final int server, final String... command) {
        return servers.get(server).run(command);
    }

    /** Runs a command, whose words are separated by spaces, on every server. */
    void runOnAll(final String command) {
        servers.forEach(server -> assertEquals("OK", server.run(command.split(" ", -1))));
    }

    /** The folder on which a server was last started. */
    Path folder(final int server) {
        return folders.get(server);
    }

    Path emptyFolder() throws IOException {
        return Files.createTempDirectory(servers.get(0).folder(), "files");
    }

    /** A copy of the append-only file in a folder, in one piece or several. */
    Path copyOf(final Path folder) throws IOException {
        final Path copy = emptyFolder();
        try (Stream<Path> files = Files.walk(folder, 2)) {
            for (final Path file : files.map(folder::relativize)
                    .filter(file -> file.toString().startsWith("appendonly"))
                    .toList()) {
                Files.copy(folder.resolve(file), copy.resolve(file));
            }
        }
        return copy;
    }

    /** A folder with nothing but a snapshot of a server as it is now. */
    Path snapshotOf(final int server) throws IOException {
        assertEquals("OK", run(server, "SAVE"));
        final String name = servers.get(server).port() + ".rdb";
        final Path copy = emptyFolder();
        Files.move(folder(server).resolve(name), copy.resolve(name));
        return copy;
    }

    void stop(final int server) {
        servers.get(server).kill();
    }

    void restart(final int server) {
        restartOn(server, folder(server));
    }

    void restartOn(final int server, final Path folder) {
        folders.set(server, folder);
        servers.get(server).restartOn(folder, DURABLE);
    }

    void restartWithoutLog(final int server, final Path folder) {
        folders.set(server, folder);
        servers.get(server).restartOn(folder);
    }

    /** Makes a running server keep every write from now on. */
    void switchLogOn(final int server) {
        run(server, "CONFIG", "SET", "appendfsync", "always");
        run(server, "CONFIG", "SET", "appendonly", "yes");
        Poll.until("the append-only file is written", () -> {
            final String info = run(server, "INFO", "persistence");
            return info.contains("aof_rewrite_in_progress:0") && info.contains("aof_rewrite_scheduled:0");
        });
    }

    /** Leaves a server with the keys that releases without history IDs write. */
    void dropFactsAndMarks(final int... numbers) {
        Arrays.stream(numbers)
                .forEach(server -> run(server, "DEL", Script.FACTS_KEY, Script.MARKS_KEY, Script.ATOMIC_KEY));
    }

    Marker marker(final int server) throws Exception {
        try (Operator operator = new Operator(USUAL)) {
            return new Server(operator.dial(nodes(server).get(0))).marker();
        }
    }

    // ---- commands

    RedisRing ring(final int... members) {
        return new RedisRing(nodes(members), RingConfig.DEFAULT, false, 1, env);
    }

    /** Founds a cluster. Its members are from now on the list that clients and commands are given. */
    void init(final RedisTransportOptions options, final int... members) throws Exception {
        init(ring(members), options, members);
    }

    void init(final RedisRing ring, final RedisTransportOptions options, final int... members) throws Exception {
        ring.write(nodes(members), RedisDurability.CHECKED, options, env);
        target(members);
    }

    void target(final int... numbers) {
        targets = nodes(numbers);
    }

    /** Rebuilds as error messages spell it: without any option. Returns what it said. */
    String rebuild() throws Exception {
        return rebuild(USUAL, Map.of(), false);
    }

    String rebuildAcceptingLoss() throws Exception {
        return rebuild(USUAL, Map.of(), true);
    }

    String replace(final int old, final int fresh) throws Exception {
        return rebuild(USUAL, Map.of(address(old), address(fresh)), false);
    }

    String rebuild(final RedisTransportOptions options, final Map<String, String> moved, final boolean acceptLoss)
            throws Exception {
        final List<String> said = new ArrayList<>();
        new RedisRebuild(RingConfig.DEFAULT, 0, RedisDurability.CHECKED, options, env)
                .run(targets, moved, acceptLoss, said::add);
        return String.join("\n", said);
    }

    List<String> configure(final String keyPrefix, final Integer writeQuorum) throws Exception {
        return new RedisSettings(USUAL, env).change(targets, keyPrefix, writeQuorum);
    }

    static void assertRefused(final String advice, final Executable command) {
        assertSays(advice, assertThrows(IOException.class, command).getMessage());
    }

    static void assertSays(final String expected, final String text) {
        assertTrue(text.contains(expected), text);
    }

    // ---- clients

    /** Why a client that is given only this server does not use it. */
    String whyNoVote(final int server) {
        return whyRefused(client(USUAL).target(address(server)));
    }

    static String whyRefused(final QuorateClientBuilder client) {
        return assertThrows(QuorateException.class, () -> client.connect().close())
                .getMessage();
    }

    QuorateClientBuilder client(final RedisTransportOptions options) {
        return QuorateClient.builder()
                .seeds(targets.stream().map(NodeDescriptor::address).toList())
                .transport(RedisTransport.create(options))
                .dialTimeout(PATIENCE)
                .requestTimeout(PATIENCE);
    }

    /** A client comes and goes without reading, which would repair what a server lacks. */
    void visit() {
        client(USUAL).connect().close();
    }

    void put(final String... keys) {
        put(USUAL, keys);
    }

    void put(final RedisTransportOptions options, final String... keys) {
        try (QuorateClient client = client(options).connect()) {
            Arrays.stream(keys).forEach(key -> put(client, key));
        }
    }

    void put(final QuorateClient client, final String key) {
        final String value = "value-" + ++writes;
        client.put(key, value);
        acknowledged.put(key, Optional.of(value));
    }

    void delete(final QuorateClient client, final String key) {
        client.delete(key);
        acknowledged.put(key, Optional.empty());
    }

    /** Puts keys while one server is down, so that it lacks them. */
    void putWithout(final int server, final String... keys) {
        stop(server);
        put(keys);
        restart(server);
    }

    /** What was written so far belongs to another cluster. */
    void forgetWrites() {
        acknowledged.clear();
    }

    void assertEveryKey() {
        assertEveryKey(USUAL);
    }

    void assertEveryKey(final RedisTransportOptions options) {
        try (QuorateClient client = client(options).connect()) {
            acknowledged.keySet().forEach(key -> assertRight(client, key));
        }
    }

    /** Reads every key while one server is down, so that both others must have a vote. */
    void assertEveryKeyWithout(final int server) {
        stop(server);
        assertEveryKey();
        restart(server);
    }

    /** Gets may fail, but none may give a wrong answer. */
    void assertNoWrongAnswer() {
        try (QuorateClient client = client(USUAL).maxRetries(0).connect()) {
            assertNoWrongAnswer(client);
        } catch (final QuorateException e) {
            // No server has a vote, and nobody has claimed anything.
        }
    }

    void assertNoWrongAnswer(final QuorateClient client) {
        for (final String key : acknowledged.keySet()) {
            try {
                assertRight(client, key);
            } catch (final QuorateException e) {
                // Not knowing is allowed.
            }
        }
    }

    private void assertRight(final QuorateClient client, final String key) {
        final GetResult found = client.get(key);
        assertEquals(acknowledged.get(key), found.found() ? Optional.of(found.text()) : Optional.empty(), key);
    }
}
