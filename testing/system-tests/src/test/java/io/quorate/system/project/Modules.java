package io.quorate.system.project;

import io.quorate.system.Project;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/** What the POMs say. A module of ours goes by its folder, and a library by its artifact. */
final class Modules {
    private static final String DEPENDENCY = "(/project|/project/profiles/profile)/dependencies/dependency";
    private static final String PASSED_ON = "[not(scope='test' or scope='provided' or optional='true')]";

    private Modules() {}

    /** In the order of the parent POM. */
    static List<String> folders() throws IOException {
        return texts(Project.file("pom.xml"), "/project/modules/module");
    }

    /** The modules of ours that its main code may use. */
    static List<String> compiledAgainst(final String folder) throws IOException {
        return named(folder, "[groupId='io.quorate' and not(scope='test')]");
    }

    /** All that a module passes on to its users, without what libraries bring. */
    static Set<String> broughtBy(final String folder) throws IOException {
        final Set<String> all = new TreeSet<>();
        for (final String name : named(folder, PASSED_ON)) {
            all.add(name);
            if (folders().contains(name)) {
                all.addAll(broughtBy(name));
            }
        }
        return all;
    }

    /** The artifacts that any POM passes on. */
    static List<String> passedOn(final Path pom) throws IOException {
        return texts(pom, DEPENDENCY + PASSED_ON + "/artifactId");
    }

    private static List<String> named(final String folder, final String condition) throws IOException {
        final List<String> folders = folders();
        return texts(Project.file(folder + "/pom.xml"), DEPENDENCY + condition + "/artifactId").stream()
                .map(artifact -> folders.stream()
                        .filter(other ->
                                artifact.equals("quorate-" + Path.of(other).getFileName()))
                        .findAny()
                        .orElse(artifact))
                .toList();
    }

    private static List<String> texts(final Path pom, final String path) throws IOException {
        try {
            final NodeList found = (NodeList) XPathFactory.newInstance()
                    .newXPath()
                    .evaluate(
                            path,
                            DocumentBuilderFactory.newInstance()
                                    .newDocumentBuilder()
                                    .parse(pom.toFile()),
                            XPathConstants.NODESET);
            return IntStream.range(0, found.getLength())
                    .mapToObj(i -> found.item(i).getTextContent())
                    .toList();
        } catch (final XPathExpressionException | ParserConfigurationException | SAXException e) {
            throw new IOException(pom + " cannot be read", e);
        }
    }
}
