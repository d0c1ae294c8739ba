package io.partita.faults.processes;

import java.io.IOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** What a running node takes of its machine. The heap is the total of a histogram, which counts the live objects of one moment. */
record Footprint(long heapMegabytes, long threads, long openFiles, long diskMegabytes) {
    static Footprint of(ProcessCluster cluster, int node) throws IOException {
        String pid = String.valueOf(cluster.node(node).pid());
        String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        String[] histogram = run(jcmd, pid, "GC.class_histogram").strip().split("\\s+", -1);
        long heap = Long.parseLong(histogram[histogram.length - 1]);
        String disk = run("du", "-sm", cluster.data(node).toString());
        return new Footprint(
                heap >> 20,
                entries(pid, "task"),
                entries(pid, "fd"),
                Long.parseLong(disk.substring(0, disk.indexOf('\t'))));
    }

    private static long entries(String pid, String folder) throws IOException {
        try (Stream<Path> entries = Files.list(Path.of("/proc", pid, folder))) {
            return entries.count();
        }
    }

    private static String run(String... command) throws IOException {
        try (Reader output = new ProcessBuilder(command).start().inputReader(StandardCharsets.UTF_8)) {
            return output.readAllAsString();
        }
    }
}
