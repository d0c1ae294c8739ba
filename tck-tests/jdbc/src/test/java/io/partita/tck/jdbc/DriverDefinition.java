package io.partita.tck.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

/**
 * What a file in {@code tools-integration/definitions} tells its tool.
 *
 * @param templates of URLs by their names: for a server, a directory and Amazon, in this order
 */
record DriverDefinition(String name, String driverClass, String jar, String port, Map<String, String> templates) {
    static final Path ROOT = Path.of("..", "..");

    static DriverDefinition dbeaver() throws Exception {
        String file = "dbeaver/drivers.xml";
        List<Element> drivers = elements(file, "driver");
        Element server = drivers.get(0);
        return new DriverDefinition(
                server.getAttribute("name"),
                shared(drivers, "class"),
                shared(elements(file, "library"), "path"),
                server.getAttribute("port"),
                byName(drivers, "url"));
    }

    /** The part of DBeaver that works with all drivers of the definition. */
    static String dbeaverProvider() throws Exception {
        return shared(elements("dbeaver/drivers.xml", "provider"), "id");
    }

    static DriverDefinition intellij() throws Exception {
        String file = "intellij/databaseDrivers.xml";
        Element driver = elements(file, "driver").get(0);
        List<Element> templates = elements(file, "url-template");
        return new DriverDefinition(
                driver.getAttribute("name"),
                driver.getAttribute("driver-class"),
                elements(file, "url").get(0).getTextContent(),
                templates.get(0).getAttribute("template").replaceAll(".*port::|}.*", ""),
                byName(templates, "template"));
    }

    String template(int number) {
        return List.copyOf(templates.values()).get(number);
    }

    /** The properties of the server's URL, each after {@code &}. */
    String properties() {
        return url(0).replaceFirst(".*\\?", "&");
    }

    /** A template with these values in its first fields, and the default database. */
    String url(int number, String... values) {
        String url = template(number).replace("{database}", "partita");
        for (String value : values) {
            url = url.replaceFirst("\\{[^}]*}", Matcher.quoteReplacement(value));
        }
        return url;
    }

    private static String shared(List<Element> elements, String attribute) {
        String value = elements.get(0).getAttribute(attribute);
        assertThat(elements)
                .extracting(element -> element.getAttribute(attribute))
                .containsOnly(value);
        return value;
    }

    private static Map<String, String> byName(List<Element> elements, String attribute) {
        Map<String, String> values = new LinkedHashMap<>();
        elements.forEach(element -> values.put(element.getAttribute("name"), element.getAttribute(attribute)));
        return values;
    }

    private static List<Element> elements(String file, String tag) throws Exception {
        NodeList found = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(ROOT.resolve("tools-integration/definitions")
                        .resolve(file)
                        .toFile())
                .getElementsByTagName(tag);
        return IntStream.range(0, found.getLength())
                .mapToObj(i -> (Element) found.item(i))
                .toList();
    }
}
