package io.quorate.system.project;

import io.quorate.load.internal.Json;
import io.quorate.system.Project;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.StreamSupport;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** Reads {@code packaging/deploy/kubernetes}. */
public final class KubernetesManifests {
    static final Path FOLDER = Project.file("packaging/deploy/kubernetes");

    private KubernetesManifests() {}

    static List<Object> read(final String file) throws IOException {
        final Iterable<Object> documents =
                new Load(LoadSettings.builder().build()).loadAllFromString(Files.readString(FOLDER.resolve(file)));
        return StreamSupport.stream(documents.spliterator(), false).toList();
    }

    /** The only object of its kind in a file. */
    public static Object read(final String file, final String kind) throws IOException {
        return read(file).stream()
                .filter(document -> Json.at(document, "kind").equals(kind))
                .findFirst()
                .orElseThrow();
    }

    /** The arguments of the program in the pods of a workload. */
    @SuppressWarnings("unchecked")
    public static List<String> argsOf(final Object workload) {
        return (List<String>) ((Map<?, ?>) Json.at(workload, "spec/template/spec/containers/0")).get("args");
    }
}
