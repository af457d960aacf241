import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

/**
 * Lists the tests that every build of this run skipped, and why, from the reports of Surefire and Failsafe. A test that one JDK skips and another runs
 * is not among them.
 *
 * <p>{@code java SkippedTests.java ROOT SINCE} reads the reports below the folder ROOT that are newer than the file SINCE.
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
        System.out.println("tests that no build ran: " + tests.skipped.size());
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
