package io.partita.shell.help;

import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What {@code \h} shows. The manual is its only source, so the two cannot disagree. */
public final class SyntaxHelp {
    private static final String PAGES = "io/partita/shell/help/manual";
    private static final int LINE_LENGTH = 76;

    private final List<SyntaxTopic> topics = new ArrayList<>();

    /** Reads the pages in the folders of a manual, in the order of their file names. */
    SyntaxHelp(Path manual) throws IOException {
        try (Stream<Path> files = Files.walk(manual)) {
            for (Path page : files.map(manual::relativize)
                    .filter(file -> file.getNameCount() == 2 && file.toString().endsWith(".md"))
                    .sorted(Comparator.comparing(Path::getFileName))
                    .toList()) {
                String name = page.getName(0) + "/" + page.getName(1);
                topics.addAll(SyntaxTopic.in(name, Files.readString(manual.resolve(page))));
            }
        }
    }

    /** Reads the pages that lie beside this class, in a jar or in a folder. */
    public static SyntaxHelp ofBundledManual() throws IOException {
        Path classes = Path.of(URI.create(SyntaxHelp.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toString()));
        if (Files.isDirectory(classes)) {
            return new SyntaxHelp(classes.resolve(PAGES));
        }
        try (FileSystem jar = FileSystems.newFileSystem(classes)) {
            return new SyntaxHelp(jar.getPath(PAGES));
        }
    }

    /** The forms of the statements that begin with some words, or else of those that contain them, such as JOIN. */
    public Optional<String> about(String subject) {
        List<String> words = List.of(subject.strip().toUpperCase(Locale.ROOT).split("\\s+", -1));
        String beginning = String.join(" ", words) + " ";
        List<SyntaxTopic> named = topics.stream()
                .filter(topic -> topic.statements().anyMatch(name -> (name + " ").startsWith(beginning)))
                .toList();
        List<SyntaxTopic> found = named.isEmpty()
                ? topics.stream().filter(topic -> topic.mentions(words)).toList()
                : named;
        return found.stream()
                .map(topic -> topic.text(found.size() == 1))
                .reduce((first, second) -> first + "\n" + second);
    }

    /** The first words of all statements, in lines that fit a terminal. */
    public String statements() {
        return topics.stream()
                .flatMap(SyntaxTopic::statements)
                .map(name -> name.split(" ", 2)[0])
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "))
                .replaceAll("(.{1," + LINE_LENGTH + "})(?: |$)", "  $1\n");
    }
}
