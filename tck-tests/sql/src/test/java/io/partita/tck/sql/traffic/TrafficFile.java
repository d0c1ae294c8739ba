package io.partita.tck.sql.traffic;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The parts of {@code traffic.txt}. Each has a heading and a line for each statement, and an empty line separates them. */
enum TrafficFile {
    THROUGH_A_SERVER(0),
    ON_A_LARGE_TABLE(1),
    WITH_TENANTS(2);

    private static final Path FILE = Path.of("src/test/resources/traffic.txt");

    private final int place;

    TrafficFile(int place) {
        this.place = place;
    }

    static boolean isRecording() {
        return Boolean.getBoolean("traffic.record");
    }

    List<String> lines() throws IOException {
        return parts()[place].lines().skip(1).toList();
    }

    void record(List<String> lines) throws IOException {
        replace(place, lines);
    }

    private static synchronized void replace(int place, List<String> lines) throws IOException {
        String[] parts = parts();
        parts[place] = parts[place].lines().findFirst().orElseThrow() + "\n" + String.join("\n", lines);
        Files.writeString(FILE, String.join("\n\n", parts) + "\n");
    }

    private static synchronized String[] parts() throws IOException {
        return Files.readString(FILE).stripTrailing().split("\n\n", -1);
    }
}
