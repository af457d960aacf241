package io.quorate.comparison.internal.results;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonNull;
import com.google.gson.JsonPrimitive;
import com.google.gson.JsonSerializer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What a comparison has measured, and where: the object {@code about}, then sections of rows. {@link Row} reads it. */
public final class Results {

    /** JSON has no infinity and no NaN. Such a figure is left out, so that it does not cost all the others. */
    private static final JsonSerializer<Double> FINITE =
            (number, type, context) -> Double.isFinite(number) ? new JsonPrimitive(number) : JsonNull.INSTANCE;

    private static final Gson GSON = new GsonBuilder()
            .setPrettyPrinting()
            .disableHtmlEscaping()
            .registerTypeAdapter(Double.class, FINITE)
            .registerTypeAdapter(double.class, FINITE)
            .create();

    /** An object or array without others in it. */
    private static final Pattern INNERMOST = Pattern.compile("[{\\[][^{}\\[\\]]*[}\\]]");

    private static final Pattern PROCESSOR = Pattern.compile("(?m)^model name\\s*: (.+)$");

    private final Map<String, Object> about = new LinkedHashMap<>();
    private final Map<String, Object> root = new LinkedHashMap<>(Map.of("about", about));
    private boolean isComplete = true;

    /** Describes the time, the machine and the JDK. */
    public Results() {
        about.put("when", Instant.now().truncatedTo(ChronoUnit.SECONDS).toString());
        about.put("jdk", System.getProperty("java.vm.name") + " " + System.getProperty("java.runtime.version"));
        about.put("os", System.getProperty("os.name") + " " + System.getProperty("os.version"));
        about.put("processors", Runtime.getRuntime().availableProcessors());
        about.put("processor", processor());
    }

    private static String processor() {
        final String architecture = System.getProperty("os.arch");
        try {
            final Matcher model = PROCESSOR.matcher(Files.readString(Path.of("/proc/cpuinfo")));
            return model.find() ? model.group(1) : architecture;
        } catch (final IOException e) {
            return architecture; // Not Linux.
        }
    }

    /**
     * Adds a fact about all rows.
     *
     * @param value text or a number
     */
    public Results about(final String name, final Object value) {
        about.put(name, value);
        return this;
    }

    /**
     * Adds rows.
     *
     * @param rows maps or records
     * @param succeeded false if a measurement or an operation has failed
     */
    public Results section(final String name, final List<?> rows, final boolean succeeded) {
        root.put(name, rows);
        isComplete &= succeeded;
        return this;
    }

    /** {@return the results as a reader of their file gets them} */
    public Row toRow() {
        return Row.parse(GSON.toJson(root));
    }

    /** {@return whether nothing has failed} */
    public boolean isComplete() {
        return isComplete;
    }

    /**
     * Writes JSON, with each sample on one line, since there are many.
     *
     * @param file is replaced
     */
    public void write(final Path file) throws IOException {
        Files.writeString(
                file,
                INNERMOST
                                .matcher(GSON.toJson(root))
                                .replaceAll(flat ->
                                        Matcher.quoteReplacement(flat.group().replaceAll("\n *", " ")))
                        + "\n");
    }
}
