package io.partita.tck.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Document;
import org.w3c.dom.NodeList;

/** The map in the manual has the arrows of the poms: solid to compile, dotted to run. */
class ModuleMapTest {
    @Test
    void theMapMatchesThePoms() throws Exception {
        Map<String, String> folders = new HashMap<>();
        for (String folder : texts(".", "//modules/module")) {
            if (!folder.startsWith("tck-tests") && !folder.startsWith("examples")) {
                folders.put(texts(folder, "/project/artifactId").get(0), folder);
            }
        }
        List<String> arrows = new ArrayList<>();
        for (String folder : folders.values()) {
            for (var kind :
                    Map.of(" --> ", "not(scope)", " -.-> ", "scope='runtime'").entrySet()) {
                for (String used : texts(
                        folder,
                        "/project/dependencies/dependency[groupId='io.partita' and " + kind.getValue()
                                + "]/artifactId")) {
                    arrows.add(Path.of(folder).getFileName()
                            + kind.getKey()
                            + Path.of(folders.get(used)).getFileName());
                }
            }
            assertThat(texts(folder, "//optional")).as(folder).isEmpty();
        }

        assertThat(drawn()).containsExactlyInAnyOrderElementsOf(arrows);
    }

    private static Stream<String> drawn() throws IOException {
        return Pattern.compile("(?m)^ +(\\S+ -[.]?-> )(.*)$")
                .matcher(Files.readString(Repository.root().resolve("docs/internals/architecture.md")))
                .results()
                .flatMap(line -> Stream.of(line.group(2).split(" & ")).map(line.group(1)::concat));
    }

    private static List<String> texts(String folder, String path) throws Exception {
        Document pom = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(Repository.root().resolve(folder).resolve("pom.xml").toFile());
        NodeList found = (NodeList) XPathFactory.newInstance().newXPath().evaluate(path, pom, XPathConstants.NODESET);
        return IntStream.range(0, found.getLength())
                .mapToObj(i -> found.item(i).getTextContent())
                .toList();
    }
}
