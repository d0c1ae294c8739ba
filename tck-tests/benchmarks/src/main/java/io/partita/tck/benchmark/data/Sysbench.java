package io.partita.tck.benchmark.data;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** Runs a script of {@code sysbench} against a server of PostgreSQL's protocol, which the variables of libpq name. */
public record Sysbench(Map<String, String> server, Path directory, List<String> options) {
    /** The transactions a second of one run, and their 99th percentile. */
    public record Pace(double rate, double slowMillis) {}

    public Pace measure(String script, int seconds) throws IOException, InterruptedException {
        String output = run(script, "--time=" + seconds, "--percentile=99", "run");
        return new Pace(
                Double.parseDouble(output.replaceFirst("(?s).*transactions: +\\d+ +\\(([\\d.]+).*", "$1")),
                Double.parseDouble(output.replaceFirst("(?s).*99th percentile: +([\\d.]+).*", "$1")));
    }

    /** The sum of their rates, and the worst of their percentiles. */
    public static Pace together(List<Sysbench> clients, String script, int seconds)
            throws ExecutionException, InterruptedException {
        List<FutureTask<Pace>> runs = clients.stream()
                .map(client -> new FutureTask<>(() -> client.measure(script, seconds)))
                .toList();
        runs.forEach(run -> new Thread(run, "sysbench").start());
        Pace all = new Pace(0, 0);
        for (FutureTask<Pace> run : runs) {
            all = new Pace(all.rate + run.get().rate, Math.max(all.slowMillis, run.get().slowMillis));
        }
        return all;
    }

    public String run(String script, String... arguments) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(
                        "sysbench",
                        script,
                        "--db-driver=pgsql",
                        "--pgsql-db=postgres",
                        "--pgsql-host=" + server.get("PGHOST"),
                        "--pgsql-port=" + server.get("PGPORT"),
                        "--pgsql-user=" + server.get("PGUSER"))
                .directory(directory.toFile())
                .redirectErrorStream(true);
        builder.command().addAll(options);
        builder.command().addAll(List.of(arguments));
        builder.environment().putAll(server);
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        if (process.waitFor() != 0 || output.contains("FATAL")) {
            throw new IOException("sysbench has failed:\n" + output);
        }
        return output;
    }
}
