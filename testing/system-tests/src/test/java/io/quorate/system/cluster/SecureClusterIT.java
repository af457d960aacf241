package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.cli.Cli;
import io.quorate.cli.Program;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.load.internal.Json;
import io.quorate.system.NodeProcesses;
import io.quorate.system.NodeTransport;
import io.quorate.system.project.KubernetesManifests;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Encrypted clusters, as an operator sets them up. */
@Timeout(300)
@Tag("slow")
class SecureClusterIT {

    /** A busy machine needs seconds for its first handshake. */
    private static final String PATIENT = "--dial-timeout=60s";

    @TempDir
    private Path temp;

    @Test
    @Tag("full")
    void shouldServeOnlyThoseWithACertificateWhenNodesAskForOne() throws Exception {
        final Cli.Result made = Cli.run("certs", "--out=" + temp.resolve("certs"), "127.0.0.1", "app.example");
        assertEquals(0, made.exitCode(), made.toString());
        final String ca = "--tls-ca=certs/ca.crt";
        final String certificate = "--tls-cert=certs/app.example.crt";
        final String key = "--tls-key=certs/app.example.key";
        try (NodeProcesses nodes = NodeProcesses.start(
                temp,
                "--tls-cert=certs/127.0.0.1.crt",
                "--tls-key=certs/127.0.0.1.key",
                "--tls-client-ca=certs/ca.crt")) {
            final String target = "--target=" + nodes.target();
            final Cli.Result put = Program.run(temp, "put", target, PATIENT, ca, certificate, key, "user/1", "Ada");
            assertEquals(0, put.exitCode(), put.toString());

            for (final NodeTransport transport : NodeTransport.values()) {
                final String over = transport.option();
                final Cli.Result get = Program.run(temp, "get", target, over, PATIENT, ca, certificate, key, "user/1");
                assertEquals(new Cli.Result(0, "Ada\n", ""), get);
                try (Program plain = Program.start(temp, "get", target, over, PATIENT, "user/1");
                        Program stranger = Program.start(temp, "get", target, over, PATIENT, ca, "user/1")) {
                    assertCannotConnect(plain.end(), "the server requires TLS");
                    assertCannotConnect(stranger.end(), "refused this client's certificate, or requires one");
                }
            }

            assertEquals(
                    0,
                    Program.run(temp, "cluster", "init", "--ring=file:ring.json", "--members=" + nodes.target())
                            .exitCode());
            final Cli.Result status = Program.run(temp, "cluster", "status", "--ring=file:ring.json");
            assertTrue(status.out().contains("requires TLS (give --tls-ca"), status.toString());
            assertCannotConnect(
                    Program.run(temp, "top", target, PATIENT, "--duration=1s"), "requires TLS: give --tls-ca");
            final Cli.Result advised = Program.run(temp, "top", target, PATIENT, "--duration=1s", ca, certificate, key);
            assertEquals(0, advised.exitCode(), advised.toString());
        }
    }

    private static void assertCannotConnect(final Cli.Result result, final String reason) {
        assertEquals(ExitCode.CANNOT_CONNECT, result.exitCode(), result.toString());
        assertTrue(result.err().contains(reason), result.err());
    }

    /** The nodes get the arguments that the manifest gives them, and the files of the secret. */
    @Test
    void shouldVoteAndServeWhenTheManualOfKubernetesIsFollowed() throws Exception {
        final Path made = temp.resolve("certs");
        final Cli.Result certs = Cli.run("certs", "--out=" + made, "127.0.0.1,quorate-0.quorate");
        assertEquals(0, certs.exitCode(), certs.toString());
        final Path secret = Files.createDirectory(temp.resolve("tls"));
        Files.copy(made.resolve("ca.crt"), secret.resolve("ca.crt"));
        Files.copy(made.resolve("127.0.0.1.crt"), secret.resolve("tls.crt"));
        Files.copy(made.resolve("127.0.0.1.key"), secret.resolve("tls.key"));
        final String[] arguments =
                KubernetesManifests.argsOf(KubernetesManifests.read("nodes.yaml", "StatefulSet")).stream()
                        .filter(argument -> argument.startsWith("--tls-"))
                        .map(argument -> argument.replace("=/tls/", "=" + secret + "/"))
                        .toArray(String[]::new);
        assertEquals(3, arguments.length);
        try (NodeProcesses nodes = NodeProcesses.start(temp, arguments)) {
            final String target = "--target=" + nodes.target();
            final String ca = "--tls-ca=tls/ca.crt";
            final String cert = "--tls-cert=tls/tls.crt";
            final String key = "--tls-key=tls/tls.key";
            final Cli.Result ring = Program.run(temp, "ring", target, PATIENT, ca, cert, key, "--wait-healthy=60s");
            final Cli.Result put = Program.run(temp, "put", target, PATIENT, ca, cert, key, "user/1", "Ada");
            final Cli.Result anonymous = Program.run(temp, "put", target, ca, "user/1", "Eve");

            assertEquals(0, ring.exitCode(), ring.toString());
            assertEquals(0, put.exitCode(), put.toString());
            assertNotEquals(0, anonymous.exitCode(), anonymous.toString());
        }
    }

    @Test
    @Tag("full")
    void shouldTakePkcs12FilesWhenTheirPasswordIsInAFileOrTheEnvironment() throws Exception {
        final Path password = Files.writeString(temp.resolve("password"), "secret\n");
        final Cli.Result made = Cli.run(
                "certs", "--out=" + temp.resolve("certs"), "--password-file=" + password, "127.0.0.1", "app.example");
        assertEquals(0, made.exitCode(), made.toString());
        final String app = "certs/app.example.p12";
        try (NodeProcesses nodes = NodeProcesses.start(
                temp,
                "--tls-cert=certs/127.0.0.1.p12",
                "--tls-password-file=" + password,
                "--tls-client-ca=certs/ca.crt")) {
            final String[] put = {
                "put",
                "--target=" + nodes.target(),
                PATIENT,
                "--tls-ca=certs/ca.crt",
                "--tls-cert=" + app,
                "user/1",
                "Ada"
            };
            final Cli.Result right = withPassword("secret", put);
            final Cli.Result wrong = withPassword("hidden", put);

            final Cli.Result direct = Program.run(
                    temp,
                    "get",
                    "--target=" + nodes.target(),
                    NodeTransport.DIRECT.option(),
                    PATIENT,
                    "--tls-ca=certs/ca.crt",
                    "--tls-cert=" + app,
                    "--tls-password-file=" + password,
                    "user/1");

            assertEquals(0, right.exitCode(), right.toString());
            assertEquals(new Cli.Result(0, "Ada\n", ""), direct);
            assertEquals(ExitCode.USAGE, wrong.exitCode(), wrong.toString());
            assertTrue(wrong.err().contains("the password of " + app + " is wrong"), wrong.err());
            assertTrue(!wrong.toString().contains("hidden"), wrong.toString());
        }
    }

    private Cli.Result withPassword(final String password, final String... args) throws Exception {
        try (Program program = Program.start(temp, Map.of("QUORATE_TLS_PASSWORD", password), args)) {
            return program.end();
        }
    }

    @Test
    @Tag("full")
    void shouldEncryptALoadWhenItStartsItsOwnNodes() throws Exception {
        final Cli.Result run = Program.run(
                temp, "run", "--target=local", "--tls", "--rate=200", "--duration=2s", "--warmup=1s", "--out=out");

        final Map<String, Object> json = Json.object(Files.readString(temp.resolve("out/run.json")));
        assertEquals(0, Json.number(json, "load/failed"), run.toString());
        assertEquals("direct", Json.at(json, "config/transport"));
    }
}
