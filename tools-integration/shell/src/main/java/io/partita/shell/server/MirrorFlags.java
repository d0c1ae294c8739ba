package io.partita.shell.server;

import io.partita.engine.api.MirrorSource;
import io.partita.engine.api.mirror.TableExport;
import io.partita.engine.server.transfer.StoredExport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The tables of other endpoints of which a server or a node keeps mirrors. */
final class MirrorFlags {

    @Option(
            names = "--mirror",
            paramLabel = "URL",
            description =
                    "The source of mirrors, such as dynamodb://eu-central-1. The URL may have the properties of the driver, such as ?profile=reports.")
    private @Nullable String source;

    @Option(
            names = "--mirror-table",
            paramLabel = "TABLE[=URL]",
            description = "Keep a read-only copy of this table of the source, or of another URL. Repeat it for each.")
    private List<String> written = new ArrayList<>();

    @Option(
            names = "--mirror-max-lag",
            paramLabel = "DURATION",
            converter = DurationConverter.class,
            description = "The age from which on a mirror answers no query. Default: PT60S")
    private @Nullable Duration maxLag;

    @Option(
            names = "--mirror-read-rate",
            paramLabel = "UNITS",
            description =
                    "Read units in a second for filling a mirror. Default: half of the provisioned units, and no limit on demand.")
    private @Nullable Long readRate;

    @Option(
            names = "--mirror-export",
            paramLabel = "TABLE=LOCATION",
            description =
                    "Fill a new mirror from this export of its table, such as s3://bucket/AWSDynamoDB/ID, and not by a scan. Repeat it for each.")
    private List<String> exports = new ArrayList<>();

    /** Opens nothing. It fails with IllegalArgumentException, which says what is wrong. */
    List<MirrorSource> sources() {
        Duration lag = Objects.requireNonNullElse(maxLag, Duration.ofSeconds(MirrorSource.MAX_LAG_SECONDS));
        Map<String, List<String>> tables = tables();
        if (source != null && !tables.containsKey(source)) {
            throw new IllegalArgumentException("--mirror needs --mirror-table");
        } else if (tables.isEmpty() && (maxLag != null || readRate != null)) {
            throw new IllegalArgumentException(
                    "--mirror-max-lag and --mirror-read-rate need --mirror and --mirror-table");
        } else if (lag.toSeconds() < MirrorSource.LEAST_LAG_SECONDS || (readRate != null && readRate < 1)) {
            throw new IllegalArgumentException("--mirror-max-lag takes at least " + MirrorSource.LEAST_LAG_SECONDS
                    + " seconds, and --mirror-read-rate at least 1");
        }
        Map<String, TableExport> byTable =
                exports(tables.values().stream().flatMap(List::stream).toList());
        List<MirrorSource> sources = new ArrayList<>();
        tables.forEach((url, names) -> {
            EndpointAddress address = new EndpointAddress(url, Map.of());
            sources.add(new MirrorSource(
                    address.toString(), address::open, names, lag, Objects.requireNonNullElse(readRate, 0L), byTable));
        });
        return sources;
    }

    private Map<String, TableExport> exports(List<String> tables) {
        Map<String, TableExport> byTable = new HashMap<>();
        for (String export : exports) {
            String[] parts = export.split("=", 2);
            if (parts.length < 2
                    || !tables.contains(parts[0])
                    || byTable.put(parts[0], new StoredExport(parts[1])) != null) {
                throw new IllegalArgumentException(
                        "--mirror-export takes TABLE=LOCATION, once for a table of --mirror-table");
            }
        }
        return byTable;
    }

    /** By their URLs. A file of settings names an option once, so one value may have several tables with spaces between them. */
    private Map<String, List<String>> tables() {
        Map<String, List<String>> tables = new LinkedHashMap<>();
        for (String table : written.stream()
                .flatMap(value -> Stream.of(value.strip().split("\\s+", -1)))
                .toList()) {
            String[] parts = table.split("=", 2);
            String url = parts.length == 2 ? parts[1] : source;
            if (url == null) {
                throw new IllegalArgumentException(
                        "--mirror-table needs --mirror, such as --mirror dynamodb://eu-central-1");
            }
            tables.computeIfAbsent(url, first -> new ArrayList<>()).addAll(List.of(parts[0].split(",", -1)));
        }
        return tables;
    }
}
