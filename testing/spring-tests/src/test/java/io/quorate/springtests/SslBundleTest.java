package io.quorate.springtests;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.QuorateClient;
import io.quorate.ring.KeyHash;
import io.quorate.ring.RingConfig;
import io.quorate.server.NodeServer;
import io.quorate.spring.QuorateAutoConfiguration;
import io.quorate.testkit.internal.Ports;
import io.quorate.testkit.server.internal.TestAuthority;
import io.quorate.testkit.server.internal.TestCertificate;
import io.quorate.transport.grpc.GrpcTls;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

/** A bundle that Boot reloads, against a real node. */
@Tag("slow")
@Tag("full")
class SslBundleTest {
    @TempDir
    private Path folder;

    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration({SslAutoConfiguration.class, QuorateAutoConfiguration.class})
    static class Application {}

    @Test
    void shouldConnectWithoutACopyOnDiskWhenTheBundleIsRenewed() throws Exception {
        final String address = Ports.address();
        final String bundle = "--spring.ssl.bundle.pem.kv.";
        final Set<Path> before = temporaryCopies();
        issue("old");

        try (ConfigurableApplicationContext context = new SpringApplicationBuilder(Application.class)
                .web(WebApplicationType.NONE)
                .run(
                        "--quorate.url=quorate://" + address,
                        "--quorate.ssl.bundle=kv",
                        "--spring.ssl.bundle.watch.file.quiet-period=200ms",
                        bundle + "reload-on-update=true",
                        bundle + "truststore.certificate=" + folder.resolve("ca"),
                        bundle + "keystore.certificate=" + folder.resolve("certificate"),
                        bundle + "keystore.private-key=" + folder.resolve("key"))) {
            final QuorateClient client = context.getBean(QuorateClient.class);
            assertEquals(before, temporaryCopies());
            final GrpcTls renewed = issue("new");

            try (NodeServer node = NodeServer.builder()
                    .listen(address)
                    .peers(List.of(address))
                    .placement(new RingConfig(KeyHash.XXH3_64, 16, 1))
                    .warmup(Duration.ZERO)
                    .grpc(options -> options.tls(renewed))
                    .start()) {
                Awaitility.await()
                        .atMost(Duration.ofMinutes(2))
                        .ignoreExceptions()
                        .untilAsserted(() -> client.put("k", "v"));
                assertEquals(1, node.node().entryCount());
            }
        }
    }

    /** Replaces the bundle's files by those of a new authority, and returns them for a node. */
    private GrpcTls issue(final String name) throws Exception {
        final TestAuthority authority = TestAuthority.in(folder.resolve(name));
        final TestCertificate own = authority.issue(Duration.ofDays(30), "127.0.0.1");
        Files.write(folder.resolve("ca"), Files.readAllBytes(authority.certificate()));
        Files.write(folder.resolve("certificate"), Files.readAllBytes(own.certificate()));
        Files.write(folder.resolve("key"), Files.readAllBytes(own.key()));
        return new GrpcTls(authority.certificate(), own.certificate(), own.key());
    }

    private static Set<Path> temporaryCopies() throws IOException {
        try (Stream<Path> files = Files.list(Path.of(System.getProperty("java.io.tmpdir")))) {
            return files.filter(file -> file.getFileName().toString().startsWith("quorate-ssl"))
                    .collect(Collectors.toSet());
        }
    }
}
