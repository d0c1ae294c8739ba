package io.partita.engine.vectors;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;

/** Tidies directories of graphs. A file that cannot be removed, as a mapped one on Windows, stays until the next start. */
final class DerivedFiles {

    private DerivedFiles() {}

    static List<String> namesIn(Path directory) {
        String[] names = directory.toFile().list();
        return names == null ? List.of() : List.of(names);
    }

    static void removeOthers(Path directory, Predicate<String> isKept) {
        namesIn(directory).stream()
                .filter(isKept.negate())
                .map(directory::resolve)
                .forEach(DerivedFiles::remove);
    }

    static void remove(Path path) {
        if (!Files.isSymbolicLink(path)) {
            removeOthers(path, name -> false);
        }
        boolean unused = path.toFile().delete();
    }
}
