package io.partita.shell.source;

import io.partita.shell.json.JsonValues;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A folder that was downloaded from an export to S3: {@code manifest-files.json} names the files of items, which lie in
 * {@code data}. A folder without a manifest is taken for such a folder of data.
 *
 * @param files in the order of the manifest
 * @param size of all of them, in bytes
 */
record ExportFolder(List<Path> files, long size) {
    private static final String MANIFEST = "manifest-files.json";

    /** All incremental exports under a prefix share this folder. */
    private static final String INCREMENTAL_DATA = "AWSDynamoDB/data/";

    /** An export lies in {@code AWSDynamoDB/ID}, below the prefix that it was given. */
    private static final int DEEPEST = 4;

    /**
     * The files of a folder.
     *
     * @throws IOException if there are none, if some are missing, or if they are of several exports
     */
    static ExportFolder of(Path folder) throws IOException {
        List<Path> manifests = find(folder, DEEPEST, MANIFEST);
        if (manifests.size() > 1) {
            throw new IOException("the folder has several exports; name one of " + manifests);
        }
        List<Path> files =
                manifests.isEmpty() ? find(folder, 1, ".json.gz", ".json", ".ion.gz", ".ion") : named(manifests.get(0));
        if (files.isEmpty()) {
            throw new IOException("the folder " + folder + " has no " + MANIFEST
                    + " and no .json.gz files, so it is not an export of a table to S3");
        }
        long size = 0;
        for (Path file : files) {
            size += Files.size(file);
        }
        return new ExportFolder(files, size);
    }

    private static List<Path> find(Path folder, int depth, String... endings) throws IOException {
        try (Stream<Path> files = Files.walk(folder, depth)) {
            return files.filter(Files::isRegularFile)
                    .filter(file -> Stream.of(endings).anyMatch(file.toString()::endsWith))
                    .sorted()
                    .toList();
        }
    }

    private static List<Path> named(Path manifest) throws IOException {
        List<Path> files = new ArrayList<>();
        Path data = manifest.resolveSibling("data");
        for (String line : Files.readAllLines(manifest)) {
            if (!line.isBlank()) {
                String key = keyIn(line, manifest);
                // Only the name counts, so that the file is found in the folder of data and nowhere else.
                String name = key.substring(key.lastIndexOf('/') + 1);
                Path file = data.resolve(name);
                if (key.endsWith(INCREMENTAL_DATA + name)) {
                    throw new IOException(
                            manifest
                                    + " is of an incremental export, which holds changes and not items; import a full export of the table");
                } else if (!Files.exists(file)) {
                    throw new FileNotFoundException(file + ", which " + MANIFEST + " names; download the whole export");
                }
                files.add(file);
            }
        }
        return files;
    }

    private static String keyIn(String line, Path manifest) throws IOException {
        try {
            if (JsonValues.parse(line) instanceof Map<?, ?> entry && entry.get("dataFileS3Key") instanceof String key) {
                return key;
            }
        } catch (IllegalArgumentException e) {
            throw new IOException(manifest + ": " + e.getMessage(), e);
        }
        throw new IOException(manifest + " has a line without a dataFileS3Key");
    }
}
