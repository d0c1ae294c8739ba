package io.partita.tck.documentation;

import io.partita.tck.architecture.Repository;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A Markdown file of the repository.
 *
 * @param path from the root of the repository
 */
record Page(Path path, List<String> lines) {
    private static final Path ROOT = Repository.root();
    private static final String FENCE = "```";
    private static final String INDENT = "    ";
    private static final Pattern FILE = Pattern.compile("`(\\w[\\w/-]*\\.(?:java|py|mjs|sql|xml))`:$");

    Page {
        lines = List.copyOf(lines);
    }

    /** Every page there is, by name, so that a new one is checked without being listed anywhere. */
    static List<Page> all() {
        List<Page> pages = new ArrayList<>();
        try {
            Files.walkFileTree(ROOT, new SimpleFileVisitor<>() {
                @Override
                public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                    String name = folder.getFileName().toString();
                    boolean isOurs = folder.equals(ROOT)
                            || !(name.startsWith(".") || name.equals("target") || name.equals("node_modules"));
                    return isOurs ? FileVisitResult.CONTINUE : FileVisitResult.SKIP_SUBTREE;
                }

                @Override
                public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                    if (file.toString().endsWith(".md")) {
                        pages.add(new Page(ROOT.relativize(file), Files.readAllLines(file)));
                    }
                    return FileVisitResult.CONTINUE;
                }
            });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        pages.sort((one, other) -> one.path.compareTo(other.path));
        return pages;
    }

    /** The page at this place in the repository. */
    static Page at(String path) throws IOException {
        return new Page(Path.of(path), Files.readAllLines(ROOT.resolve(path)));
    }

    /** The blocks of code, in order. */
    List<Example> examples() {
        List<Example> examples = new ArrayList<>();
        int next = 0;
        while (next < lines.size()) {
            String line = lines.get(next);
            int begin = next;
            if (line.startsWith(FENCE)) {
                next++;
                while (next < lines.size() && !lines.get(next).startsWith(FENCE)) {
                    next++;
                }
                String language = line.substring(FENCE.length()).strip();
                examples.add(
                        new Example(begin + 2, language, fileBefore(begin), lines.subList(begin + 1, next), next + 1));
            } else if (line.startsWith(INDENT)
                    && (begin == 0 || lines.get(begin - 1).isBlank())) {
                while (next < lines.size() && lines.get(next).startsWith(INDENT)) {
                    next++;
                }
                List<String> text = lines.subList(begin, next).stream()
                        .map(indented -> indented.substring(INDENT.length()))
                        .toList();
                examples.add(new Example(begin + 1, "", "", text, next));
                continue;
            }
            next++;
        }
        return examples;
    }

    private String fileBefore(int fence) {
        Matcher name = FILE.matcher(lines.get(Math.max(0, fence - 2)));
        return name.find() ? name.group(1) : "";
    }

    /** Whether the page has the reader save a file whose name ends like this. */
    boolean hasFile(String ending) {
        return examples().stream().anyMatch(example -> example.file().endsWith(ending));
    }

    /** What a block prints: the block marked {@code text} below it, or nothing if there is none. */
    List<String> outputOf(Example example) {
        int next = example.end();
        while (next < lines.size() && lines.get(next).isBlank()) {
            next++;
        }
        int first = next + 2;
        return examples().stream()
                .filter(below -> below.line() == first && below.language().equals("text"))
                .findFirst()
                .map(Example::lines)
                .orElse(List.of());
    }

    @Override
    public String toString() {
        return path.toString();
    }
}
