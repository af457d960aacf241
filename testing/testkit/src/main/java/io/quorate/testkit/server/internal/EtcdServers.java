package io.quorate.testkit.server.internal;

import io.quorate.testkit.contract.target.ServerProcess;
import io.quorate.testkit.contract.target.TargetServer;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Starts etcd on the loopback interface.
 *
 * <p><b>Threads.</b> Any.
 */
public final class EtcdServers {

    /** What to say where {@link #isInstalled()} is false. */
    public static final String MISSING = "this machine has no etcd: install the package etcd-server";

    private static final String LOOPBACK = "127.0.0.1:";
    private static final Duration CALL_LIMIT = Duration.ofSeconds(20);
    private static final int HTTP_OK = 200;

    private EtcdServers() {}

    /** {@return whether the program etcd is on the path} */
    public static boolean isInstalled() {
        return Installed.has("etcd");
    }

    /**
     * Starts a cluster, and waits until all members serve clients.
     *
     * @param count how many members
     * @param folder for their data and output
     * @param scheme {@code http} or {@code https}, for clients
     * @param options further arguments of each member
     * @return the cluster, to be closed by the caller
     * @throws IOException if a member does not start
     * @throws InterruptedException if the thread is interrupted
     */
    public static ServerGroup start(final int count, final Path folder, final String scheme, final String... options)
            throws IOException, InterruptedException {
        final List<Integer> peerPorts = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            peerPorts.add(ServerProcess.freePort());
        }
        final String members = IntStream.range(0, count)
                .mapToObj(i -> "m" + i + "=http://" + LOOPBACK + peerPorts.get(i))
                .collect(Collectors.joining(","));
        final List<Callable<TargetServer>> starts = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            final int port = ServerProcess.freePort();
            final String clients = scheme + "://" + LOOPBACK + port;
            final String peers = "http://" + LOOPBACK + peerPorts.get(i);
            final List<String> command = new ArrayList<>(List.of(
                    "etcd",
                    "--name=m" + i,
                    "--data-dir=" + folder.resolve("m" + i),
                    "--listen-client-urls=" + clients,
                    "--advertise-client-urls=" + clients,
                    "--listen-peer-urls=" + peers,
                    "--initial-advertise-peer-urls=" + peers,
                    "--initial-cluster=" + members));
            command.addAll(List.of(options));
            final Path log = folder.resolve("m" + i + ".log");
            starts.add(() -> ServerProcess.start(port, command, log));
        }
        return ServerGroup.start(starts);
    }

    /**
     * Creates the user {@code root}, and lets nobody in without a password from now on.
     *
     * @param address a member's {@code host:port}
     * @param password the user's password
     * @throws IOException if etcd refuses it
     * @throws InterruptedException if the thread is interrupted
     */
    public static void requirePassword(final String address, final String password)
            throws IOException, InterruptedException {
        call(address, "auth/user/add", "{\"name\":\"root\",\"password\":\"" + password + "\"}", "");
        call(address, "auth/role/add", "{\"name\":\"root\"}", "");
        call(address, "auth/user/grant", "{\"user\":\"root\",\"role\":\"root\"}", "");
        call(address, "auth/enable", "{}", "");
    }

    /**
     * Calls a method by etcd's JSON gateway.
     *
     * @param address a member's {@code host:port}
     * @param method for example {@code auth/enable}
     * @param body the request as JSON
     * @param token the token of a user, or empty
     * @return the response as JSON
     * @throws IOException if etcd refuses it
     * @throws InterruptedException if the thread is interrupted
     */
    public static String call(final String address, final String method, final String body, final String token)
            throws IOException, InterruptedException {
        final HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://" + address + "/v3/" + method))
                .timeout(CALL_LIMIT)
                .POST(HttpRequest.BodyPublishers.ofString(body));
        if (!token.isEmpty()) {
            request.header("Authorization", token);
        }
        final HttpResponse<String> response =
                HttpClient.newHttpClient().send(request.build(), HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() != HTTP_OK) {
            throw new IOException(method + " failed: " + response.body());
        }
        return response.body();
    }
}
