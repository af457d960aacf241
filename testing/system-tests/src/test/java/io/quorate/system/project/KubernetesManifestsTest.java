package io.quorate.system.project;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1PodDisruptionBudget;
import io.kubernetes.client.openapi.models.V1Service;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import io.quorate.cli.Cli;
import io.quorate.engine.internal.EngineConfig;
import io.quorate.load.internal.Json;
import io.quorate.system.Project;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Element;

/** Whether the manifests have only fields that Kubernetes knows, of the right types, and arguments that the program knows. */
class KubernetesManifestsTest {
    @Test
    void shouldFitTheModelOfKubernetes() throws IOException {
        final List<String> files;
        try (Stream<Path> found = Files.list(KubernetesManifests.FOLDER)) {
            files = found.map(file -> file.getFileName().toString()).sorted().toList();
        }
        assertEquals(List.of("load.yaml", "members.yaml", "nodes.yaml"), files);
        for (final String file : files) {
            for (final Object document : KubernetesManifests.read(file)) {
                assertDoesNotThrow(() -> validate(document), file);
            }
        }
    }

    /** The model must notice what is wrong. */
    @Test
    void shouldFindAFieldThatKubernetesDoesNotKnow() throws IOException {
        final String text = new Gson().toJson(KubernetesManifests.read("load.yaml", "Job"));
        final Object misspelt = Json.object(text.replace("restartPolicy", "restartPolice"));

        assertThrows(IllegalArgumentException.class, () -> validate(misspelt));
    }

    @Test
    void shouldPassArgumentsThatTheProgramKnows() throws IOException {
        for (final String file : new String[] {"load.yaml/Job", "members.yaml/Job", "nodes.yaml/StatefulSet"}) {
            final String[] parts = file.split("/", -1);
            final String[] args = Stream.concat(
                            KubernetesManifests.argsOf(KubernetesManifests.read(parts[0], parts[1])).stream(),
                            Stream.of("--help"))
                    .toArray(String[]::new);
            final Cli.Result result = Cli.run(args);
            assertEquals(0, result.exitCode(), result::toString);
        }
    }

    @Test
    void shouldServeOnlyClientsWithACertificateWhenTheManifestIsAppliedAsItIs() throws IOException {
        final List<String> args = KubernetesManifests.argsOf(KubernetesManifests.read("nodes.yaml", "StatefulSet"));

        assertEquals(
                List.of("--tls-cert=/tls/tls.crt", "--tls-key=/tls/tls.key", "--tls-client-ca=/tls/ca.crt"),
                args.stream()
                        .filter(arg -> arg.matches("--(tls|insecure|allow).*"))
                        .toList());
    }

    @Test
    void shouldWaitUntilClientsHaveFoundAPodWhenItReturnsAtANewAddress() throws IOException {
        final Object nodes = KubernetesManifests.read("nodes.yaml", "StatefulSet");
        final Map<?, ?> probe = (Map<?, ?>) Json.at(nodes, "spec/template/spec/containers/0/readinessProbe");
        final long confirmingS = (number(probe, "successThreshold") - 1) * number(probe, "periodSeconds");
        final EngineConfig.Timing client = EngineConfig.Timing.DEFAULT;
        final long redialS = TimeUnit.NANOSECONDS.toSeconds(client.dialTimeoutNs() + client.probeCapNs());
        final long clusterDnsS = 30;
        final long javaDnsS = 30;

        assertTrue(confirmingS >= redialS, "however long the node took to start");
        assertTrue(number(probe, "initialDelaySeconds") + confirmingS >= clusterDnsS + javaDnsS + redialS);
    }

    private static long number(final Map<?, ?> fields, final String name) {
        return ((Number) fields.get(name)).longValue();
    }

    /** Its entry point is the program, so that containers have arguments only. */
    @Test
    void shouldRunTheImageThatTheBuildMakes() throws Exception {
        final Element build = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(Project.file("packaging/image/pom.xml").toFile())
                .getDocumentElement();
        final String version = build.getElementsByTagName("jib.to.tags").item(0).getTextContent();
        final String name = build.getElementsByTagName("image.name").item(0).getTextContent();
        for (final Object workload : List.of(
                KubernetesManifests.read("load.yaml", "Job"),
                KubernetesManifests.read("members.yaml", "Job"),
                KubernetesManifests.read("nodes.yaml", "StatefulSet"))) {
            final Object container = Json.at(workload, "spec/template/spec/containers/0");
            assertEquals(name.replace("${project.version}", version), Json.at(container, "image"));
            assertFalse(((Map<?, ?>) container).containsKey("command"));
        }
    }

    private static void validate(final Object document) throws IOException {
        final JsonElement json = new Gson().toJsonTree(document);
        final String kind = Json.at(document, "kind").toString();
        switch (kind) {
            case "Job" -> V1Job.validateJsonElement(json);
            case "Service" -> V1Service.validateJsonElement(json);
            case "StatefulSet" -> V1StatefulSet.validateJsonElement(json);
            case "PodDisruptionBudget" -> V1PodDisruptionBudget.validateJsonElement(json);
            default -> throw new IllegalArgumentException("no model for " + kind);
        }
    }

    /** The settings of the manifests are those that the policy {@code restricted} asks for. */
    @Test
    void shouldBeAsRestrictedAsTheManifestsWhenTheManualRunsAPod() throws IOException {
        final String manual = Files.readString(Project.file("docs/containers.md"));
        final Object pod = Json.object(manual.replaceFirst("(?s).*?--overrides='(.*?)'.*", "$1"));
        final Object job = Json.at(
                Json.object(new Gson().toJson(KubernetesManifests.read("members.yaml", "Job"))), "spec/template");

        assertEquals(2, manual.split("kubectl run ", -1).length);
        assertTrue(manual.contains("kubectl run " + Json.at(pod, "spec/containers/0/name") + " ")
                && manual.contains("--override-type=strategic"));
        for (final String path : List.of(
                "spec/securityContext",
                "spec/containers/0/securityContext/allowPrivilegeEscalation",
                "spec/containers/0/securityContext/capabilities")) {
            assertEquals(Json.at(job, path), Json.at(pod, path), path);
        }
    }
}
