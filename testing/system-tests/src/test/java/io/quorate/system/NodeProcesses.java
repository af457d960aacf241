package io.quorate.system;

import io.quorate.QuorateClientBuilder;
import io.quorate.internal.net.FreePorts;
import io.quorate.load.cli.Program;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Three nodes as an operator starts them, each by a command of its own. In their options, {@value #NUMBER} stands for the node's number. */
public final class NodeProcesses implements AutoCloseable {

    public static final int COUNT = 3;
    public static final String NUMBER = "{n}";

    private final Path folder;
    private final List<String> nodeOptions;
    private final Map<String, String> environment;
    private final List<String> addresses = new ArrayList<>();
    private final List<Program> programs = new ArrayList<>();

    private NodeProcesses(final Path folder, final Map<String, String> environment, final List<String> nodeOptions) {
        this.folder = folder;
        this.environment = environment;
        this.nodeOptions = nodeOptions;
    }

    public static NodeProcesses start(final Path folder, final String... nodeOptions)
            throws IOException, InterruptedException {
        return start(folder, Map.of(), nodeOptions);
    }

    /** With more in their environment. */
    public static NodeProcesses start(
            final Path folder, final Map<String, String> environment, final String... nodeOptions)
            throws IOException, InterruptedException {
        final NodeProcesses nodes = new NodeProcesses(folder, environment, List.of(nodeOptions));
        FreePorts.find("127.0.0.1", COUNT).forEach(port -> nodes.addresses.add("127.0.0.1:" + port));
        boolean ok = false;
        try {
            for (int i = 0; i < COUNT; i++) {
                nodes.programs.add(nodes.startNode(i, environment));
            }
            for (final Program program : nodes.programs) {
                program.awaitOut("listening on ");
            }
            ok = true;
            return nodes;
        } finally {
            if (!ok) {
                nodes.close();
            }
        }
    }

    /** The first of three, for {@code quorate up}. */
    public static int freePortsInARow() throws IOException {
        while (true) {
            final int first = FreePorts.find("127.0.0.1", 1).get(0);
            try {
                for (int i = 1; i < COUNT; i++) {
                    new ServerSocket(first + i, 1, InetAddress.getLoopbackAddress()).close();
                }
                return first;
            } catch (final BindException e) {
                System.out.println("a port after " + first + " is taken");
            }
        }
    }

    /** Settings of a client that a busy machine does not keep from connecting. */
    public static QuorateClientBuilder client(final String target) {
        return NodeTransport.GRPC.client(target);
    }

    public String target() {
        return String.join(",", addresses);
    }

    public String address(final int number) {
        return addresses.get(number);
    }

    public Program program(final int number) {
        return programs.get(number);
    }

    public void kill(final int number) throws InterruptedException {
        programs.get(number).kill();
    }

    /** Waits until all vote. If a second node loses its data before that, the cluster waits for its operator. */
    public void awaitVotes() throws InterruptedException {
        for (final Program program : programs) {
            program.awaitErr(" votes: ");
        }
    }

    /** Starts a node that was killed again, at the same address. */
    public void restart(final int number) throws IOException, InterruptedException {
        restart(number, environment);
    }

    /** The same, in another environment. */
    public void restart(final int number, final Map<String, String> other) throws IOException, InterruptedException {
        programs.set(number, startNode(number, other));
        programs.get(number).awaitOut("listening on ");
    }

    /** The same, without waiting until it serves. */
    public void beginRestart(final int number) throws IOException {
        programs.set(number, startNode(number, environment));
    }

    private Program startNode(final int number, final Map<String, String> variables) throws IOException {
        final List<String> args =
                new ArrayList<>(List.of("node", "--listen", addresses.get(number), "--peers", target()));
        nodeOptions.forEach(option -> args.add(option.replace(NUMBER, Integer.toString(number))));
        return Program.start(folder, variables, args.toArray(String[]::new));
    }

    public void signalAll(final String name) throws Exception {
        for (int i = 0; i < COUNT; i++) {
            program(i).signal(name);
        }
    }

    @Override
    public void close() {
        programs.forEach(Program::close);
    }
}
