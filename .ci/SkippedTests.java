import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

/**
 * Lists the tests that every build of this run skipped, and why, from the reports of Surefire and Failsafe. A test that one JDK skips and another runs
 * is not among them.
 *
 * <p>{@code java SkippedTests.java ROOT SINCE REQUIRED} reads the reports below the folder ROOT that are newer than the file SINCE. It fails unless each
 * {@code Class} or {@code Class#method} in the file REQUIRED has run, since Maven passes when a name matches nothing.
 */
final class SkippedTests {

    private static final int DEPTH = 6;

    private final Set<String> run = new HashSet<>();
    private final Map<String, String> skipped = new TreeMap<>();

    private SkippedTests() {}

    public static void main(final String[] args) throws Exception {
        final SkippedTests tests = new SkippedTests();
        final DocumentBuilder parser = DocumentBuilderFactory.newInstance().newDocumentBuilder();
        for (final Path report : reports(Path.of(args[0]), Files.getLastModifiedTime(Path.of(args[1])))) {
            tests.read(parser.parse(report.toFile()).getElementsByTagName("testcase"));
        }
        tests.skipped.keySet().removeAll(tests.run);
        tests.skipped.forEach((test, reason) -> System.out.println("SKIPPED " + test + ": " + reason));
        System.out.println("tests that were selected, but skipped: " + tests.skipped.size());
        final List<String> absent = Files.readAllLines(Path.of(args[2])).stream().filter(name -> !tests.hasRun(name)).toList();
        absent.forEach(name -> System.out.println("FAILED: " + name + " has not run: see above if it was skipped, or correct .ci/required-tests"));
        System.exit(absent.isEmpty() ? 0 : 1);
    }

    private boolean hasRun(final String name) {
        return run.stream().anyMatch(Pattern.compile("\\." + Pattern.quote(name.replace('#', ' ')) + "\\b").asPredicate());
    }

    private static List<Path> reports(final Path root, final FileTime since) throws IOException {
        try (Stream<Path> files = Files.find(
                root,
                DEPTH,
                (file, facts) -> file.getFileName().toString().matches("TEST-.*\\.xml")
                        && facts.lastModifiedTime().compareTo(since) >= 0)) {
            return files.toList();
        }
    }

    private void read(final NodeList cases) {
        for (int i = 0; i < cases.getLength(); i++) {
            final Element test = (Element) cases.item(i);
            // Without the name of the run, which follows that of the class.
            final String name = test.getAttribute("classname").replaceFirst("\\(.*", "") + " " + test.getAttribute("name");
            final Element skip = (Element) test.getElementsByTagName("skipped").item(0);
            if (skip == null) {
                // One case of a test with parameters; where such a test is skipped as a whole, it is reported without a number.
                run.add(name.replaceFirst("\\[\\d+]$", ""));
                run.add(name);
            } else {
                skipped.put(name, reason(skip));
            }
        }
    }

    /** Conditions are in the attribute. Of assumptions there is only the exception, which begins with its class. */
    private static String reason(final Element skip) {
        final String message = skip.getAttribute("message");
        return (message.isEmpty() ? skip.getTextContent().replaceFirst("^[\\w.]+: ", "") : message)
                .lines()
                .findFirst()
                .orElse("no reason is given");
    }
}
