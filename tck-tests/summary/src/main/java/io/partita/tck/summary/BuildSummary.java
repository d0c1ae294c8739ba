package io.partita.tck.summary;

import io.partita.tck.fixtures.Prerequisite;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/** Summarizes the reports of Surefire and Failsafe, and the notes of {@link Prerequisite}. */
public final class BuildSummary {
    private static final int SLOWEST = 20;

    /** The deepest reports are {@code engine/api/target/surefire-reports/TEST-*.xml}. */
    private static final int DEPTH = 5;

    private record Timing(String testClass, double seconds) {}

    private BuildSummary() {}

    /** Takes the root of the sources, and the instant at which the build began. */
    public static void main(String[] arguments) throws IOException, XMLStreamException {
        lines(Path.of(arguments[0]), Instant.parse(arguments[1])).forEach(System.out::println);
    }

    static List<String> lines(Path root, Instant start) throws IOException, XMLStreamException {
        List<Timing> timings = new ArrayList<>();
        List<String> skipped = new ArrayList<>();
        for (Path file : writtenSince(root, start)) {
            if (file.getParent().endsWith(Prerequisite.NOTES)) {
                skipped.add("  " + file.getFileName() + " needs " + Files.readString(file));
            } else if (file.getFileName().toString().matches("TEST-.*\\.xml")) {
                timings.add(timing(file));
            }
        }
        List<String> lines = new ArrayList<>(List.of("The slowest of " + timings.size() + " test classes:"));
        timings.stream()
                .sorted(Comparator.comparingDouble(Timing::seconds).reversed())
                .limit(SLOWEST)
                .forEach(
                        each -> lines.add(String.format(Locale.ROOT, "%6.0f s  %s", each.seconds(), each.testClass())));
        lines.add("Skipped for a missing prerequisite:" + (skipped.isEmpty() ? " nothing" : ""));
        lines.addAll(skipped);
        return lines;
    }

    private static List<Path> writtenSince(Path root, Instant start) throws IOException {
        try (Stream<Path> files = Files.find(
                root,
                DEPTH,
                (file, attributes) -> attributes.isRegularFile()
                        && attributes.lastModifiedTime().toInstant().isAfter(start))) {
            return files.sorted().toList();
        }
    }

    private static Timing timing(Path report) throws IOException, XMLStreamException {
        try (InputStream bytes = Files.newInputStream(report)) {
            XMLStreamReader suite = XMLInputFactory.newDefaultFactory().createXMLStreamReader(bytes);
            suite.nextTag();
            return new Timing(
                    suite.getAttributeValue(null, "name"), Double.parseDouble(suite.getAttributeValue(null, "time")));
        }
    }
}
