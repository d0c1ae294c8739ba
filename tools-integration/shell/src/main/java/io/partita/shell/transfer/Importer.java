package io.partita.shell.transfer;

import io.partita.jdbc.PartitaConnection;
import io.partita.jdbc.open.ConnectionProperty;
import io.partita.shell.progress.Progress;
import io.partita.shell.session.DatabaseAddress;
import io.partita.shell.source.RecordSource;
import io.partita.shell.source.SourceFile;
import io.partita.shell.source.SourceRecord;
import io.partita.shell.source.SourceRecord.Item;
import io.partita.shell.source.SourceRecord.Malformed;
import io.partita.shell.transfer.ImportSummary.Ending;
import java.io.IOException;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;

/** Writes the records of a file into a table. Records with one key are written in the order of the file. To be used once. */
public final class Importer {
    private final ImportOptions options;
    private final List<String> keys;
    private final boolean canKeepValues;
    private final Progress progress;
    private final ImportTally tally = new ImportTally();
    private long reported;
    private long unreported;
    private LongFunction<String> places = line -> "line " + line;

    /**
     * @param keys the attributes of the table's primary key
     * @param canKeepValues whether the table takes the hint STORED(values)
     * @param progress also told of each record that fails
     */
    public Importer(ImportOptions options, List<String> keys, boolean canKeepValues, Progress progress) {
        this.options = options;
        this.keys = List.copyOf(keys);
        this.canKeepValues = canKeepValues;
        this.progress = progress;
    }

    /** Writes in the open transaction of a connection, up to the first failure. The caller commits it if the import is complete. */
    ImportSummary inTransaction(Connection connection, RecordSource records, SourceFile file)
            throws SQLException, IOException, InterruptedException {
        ImportSummary summary = run(List.of(connection), records, file);
        return summary.isComplete()
                ? summary
                : progress.isStopped()
                        ? new ImportSummary(0, 0, 0, Ending.STOPPED)
                        : new ImportSummary(0, 0, summary.failed(), Ending.REFUSED);
    }

    /** Writes over several connections with auto-commit. A record that cannot be written is reported, and does not stop the others. */
    public ImportSummary inParts(DatabaseAddress address, RecordSource records, SourceFile file)
            throws SQLException, IOException, InterruptedException {
        // Each connection would have the whole rate.
        int count =
                address.settings().number(ConnectionProperty.WRITE_UNITS_PER_SECOND) > 0 ? 1 : options.connections();
        List<Connection> connections = new ArrayList<>();
        try {
            while (connections.size() < count) {
                connections.add(address.connect());
            }
            return run(connections, records, file);
        } finally {
            for (Connection connection : connections) {
                connection.close();
            }
        }
    }

    private ImportSummary run(List<Connection> connections, RecordSource records, SourceFile file)
            throws SQLException, IOException, InterruptedException {
        places = file::place;
        JsonColumns json = jsonColumns(connections.get(0));
        ExecutorService threads = Executors.newFixedThreadPool(connections.size());
        try {
            List<ImportLane> lanes = new ArrayList<>();
            for (Connection connection : connections) {
                lanes.add(new ImportLane(
                        new ImportWorker(connection, options, json, canKeepValues, tally),
                        options.batchItems(),
                        progress,
                        threads));
            }
            boolean hasRest = dispatch(records, file, lanes);
            finish(lanes);
            return tally.summary(
                    progress.isStopped() ? Ending.STOPPED : hasRest ? Ending.TOO_MANY_FAILURES : Ending.END_OF_FILE);
        } finally {
            threads.shutdownNow();
            threads.awaitTermination(1, TimeUnit.MINUTES);
            reportTheRest();
            progress.end(tally.done());
        }
    }

    /** The dialect partiql stores text unchanged, so it needs no quotes. */
    private JsonColumns jsonColumns(Connection connection) throws SQLException {
        return connection
                        .unwrap(PartitaConnection.class)
                        .getProperty(ConnectionProperty.DIALECT)
                        .equals("partiql")
                ? new JsonColumns(Set.of())
                : JsonColumns.of(connection, options.table());
    }

    private boolean dispatch(RecordSource records, SourceFile file, List<ImportLane> lanes)
            throws SQLException, IOException, InterruptedException {
        SourceRecord record = records.next();
        while (record != null && !hasTooManyFailures() && !progress.isStopped()) {
            if (record instanceof Item item) {
                lanes.get(lanes.size() == 1 ? 0 : Math.floorMod(keyHash(item), lanes.size()))
                        .add(item);
            } else if (record instanceof Malformed malformed) {
                tally.failed(malformed.line(), malformed.reason());
            }
            report();
            progress.at(file.fraction(), tally.done());
            record = records.next();
        }
        return record != null;
    }

    private boolean hasTooManyFailures() {
        return options.maxFailures() >= 0 && tally.failures() > options.maxFailures();
    }

    private int keyHash(Item item) {
        int hash = keys.isEmpty() ? Long.hashCode(item.line() / options.batchItems()) : 0;
        for (String key : keys) {
            Object value = item.attributes().get(key);
            Object canonical = value instanceof BigDecimal number ? number.stripTrailingZeros() : value;
            int keyHash = canonical instanceof byte[] bytes ? Arrays.hashCode(bytes) : Objects.hashCode(canonical);
            hash = 31 * hash + keyHash;
        }
        return hash ^ (hash >>> 16);
    }

    private void finish(List<ImportLane> lanes) throws SQLException, InterruptedException {
        for (ImportLane lane : lanes) {
            lane.finish();
        }
        for (ImportLane lane : lanes) {
            lane.awaitEnd();
            report();
        }
    }

    private void report() {
        for (ImportTally.Failure failure = tally.nextFailure(); failure != null; failure = tally.nextFailure()) {
            if (options.maxFailures() < 0
                    || reported <= (options.maxFailures() == 0 ? FileSurvey.MOST_LISTED : options.maxFailures())) {
                progress.note(places.apply(failure.line()) + ": " + failure.reason());
                reported++;
            } else {
                unreported++;
            }
        }
    }

    /** Batches that were on their way when there were too many failures may fail as a whole. */
    private void reportTheRest() {
        report();
        if (unreported > 0) {
            progress.note(moreLines(unreported));
        }
    }

    static String moreLines(long count) {
        return String.format(Locale.ROOT, "and %,d more lines", count);
    }
}
