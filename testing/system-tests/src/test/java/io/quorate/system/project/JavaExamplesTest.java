package io.quorate.system.project;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.system.Project;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compiles every Java block of every page. A block is a type, or statements, with or without imports. A comment on the
 * line before it can say {@code given: Type name; ...} for variables that it takes from the reader, or {@code package:
 * name} for the package whose types it uses. {@code file: name} marks a whole program.
 */
class JavaExamplesTest {

    private static final Pattern BLOCK =
            Pattern.compile("(?ms)^(?: *<!-- (given|package|file): ([^\\n]*?) -->\\n)? *```java\\n(.*?)^ *```$");
    private static final Pattern JAVADOC_SAMPLE = Pattern.compile("(?s)<pre>\\{@code\\n(.*?)}</pre>");
    private static final Pattern IMPORT = Pattern.compile("(?m)^ *import .*;$");
    private static final Pattern TYPE = Pattern.compile("(?m)^(public )?(final )?(class|record|interface) ");

    /** What a reader's editor imports without asking. */
    private static final String USUAL_IMPORTS = Arrays.stream("""
                    io.quorate io.quorate.engine io.quorate.error io.quorate.metrics io.quorate.quorum io.quorate.ring
                    io.quorate.validation io.quorate.version io.quorate.transport.grpc io.quorate.transport.inprocess
                    io.quorate.transport.redis java.io java.net java.nio java.nio.charset java.nio.file java.time
                    java.util java.util.concurrent""".split("\\s+"))
            .map(name -> "import " + name + ".*;")
            .collect(Collectors.joining(" "));

    @TempDir
    Path classes;

    @Test
    void shouldCompileWhenAReaderCopiesAnExample() throws IOException {
        final List<Example> examples = new ArrayList<>();
        for (final Path page : Project.filesEndingIn(".md")) {
            final String text = Files.readString(page);
            final List<Example> found = examples(Project.ROOT.relativize(page).toString(), text, examples.size());
            assertEquals(text.split("```java", -1).length - 1, found.size(), "blocks that were understood in " + page);
            examples.addAll(found);
        }

        assertTrue(examples.size() > 10, "the pages were found");
        assertEquals(List.of(), problems(examples));
    }

    @Test
    void shouldCompileWhenAReaderCopiesASampleOfTheJavadoc() throws IOException {
        final List<Example> examples = new ArrayList<>();
        for (final String type : List.of(
                "QuorateClient", "QuorateClientBuilder", "AsyncQuorateClient", "AtomicKeys", "Lease", "QuorateMap")) {
            final Matcher sample = JAVADOC_SAMPLE.matcher(
                    Files.readString(Project.file("client-core/src/main/java/io/quorate/" + type + ".java")));
            assertTrue(sample.find(), type + " has a sample");
            final String code = sample.group(1).replaceAll("(?m)^ \\*", "");
            examples.addAll(examples(
                    type, "<!-- given: QuorateClient client; -->\n```java\n" + code + "\n```\n", examples.size()));
        }

        assertEquals(List.of(), problems(examples));
    }

    @Test
    void shouldNameThePageWhenAnExampleIsWrong() {
        final String page = "text\n<!-- given: QuorateClient client; -->\n```java\nclient.scan();\n```\n";

        final List<String> problems = problems(examples("a.md", page, 0));

        assertEquals(1, problems.size(), problems.toString());
        assertTrue(problems.get(0).matches("(?s)a\\.md:2: .*scan.*"), problems.get(0));
    }

    private static List<Example> examples(final String page, final String text, final int firstNumber) {
        final List<Example> examples = new ArrayList<>();
        final Matcher block = BLOCK.matcher(text);
        while (block.find()) {
            final String hint = Objects.requireNonNullElse(block.group(2), "");
            final boolean namesPackage = "package".equals(block.group(1));
            final String name = "Example" + (firstNumber + examples.size());
            final String imports = IMPORT.matcher(block.group(3))
                    .results()
                    .map(found -> found.group())
                    .collect(Collectors.joining(" "));
            final String code = IMPORT.matcher(block.group(3)).replaceAll("");
            final String members = (TYPE.matcher(code).find() && namesPackage) || "file".equals(block.group(1))
                    // It becomes a nested class, which its main method must be able to create.
                    ? code.replaceAll("(?m)^public ", "static ")
                    : hint + " void run() throws Exception {\n" + code + "}";
            final String source = "package " + (namesPackage ? hint : "examples") + "; " + USUAL_IMPORTS + imports
                    + " class " + name + " { " + members + "}";
            final long line = text.substring(0, block.start()).lines().count() + 1;
            examples.add(new Example(page + ":" + line, name, source));
        }
        return examples;
    }

    private List<String> problems(final List<Example> examples) {
        final DiagnosticCollector<JavaFileObject> found = new DiagnosticCollector<>();
        final List<String> options = List.of(
                "-proc:none",
                "-Xlint:deprecation",
                "-d",
                classes.toString(),
                "-cp",
                System.getProperty("java.class.path"));
        ToolProvider.getSystemJavaCompiler()
                .getTask(null, null, found, options, null, examples)
                .call();
        // Warnings too: no page should teach what is deprecated.
        return found.getDiagnostics().stream()
                .filter(problem -> problem.getKind() == Diagnostic.Kind.ERROR || problem.getSource() instanceof Example)
                .map(problem -> problem.getSource() + ": " + problem.getMessage(Locale.ROOT))
                .toList();
    }

    private static final class Example extends SimpleJavaFileObject {
        private final String place;
        private final String source;

        Example(final String place, final String name, final String source) {
            super(URI.create("string:///" + name + ".java"), Kind.SOURCE);
            this.place = place;
            this.source = source;
        }

        @Override
        public CharSequence getCharContent(final boolean ignoreEncodingErrors) {
            return source;
        }

        @Override
        public String toString() {
            return place;
        }
    }
}
