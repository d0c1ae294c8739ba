package io.partita.shell.transfer;

import io.partita.jdbc.PartitaConnection;
import io.partita.jdbc.open.ConnectionProperty;
import io.partita.shell.progress.Progress;
import io.partita.shell.session.DatabaseAddress;
import io.partita.shell.source.ColumnType;
import io.partita.shell.source.CsvFile;
import io.partita.shell.source.Destination;
import io.partita.shell.source.FileForm;
import io.partita.shell.source.FileReading;
import io.partita.shell.source.RecordSource;
import io.partita.shell.source.Records;
import io.partita.shell.source.SourceFile;
import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The one way from a file to a table, for the shell and the workbench. It judges the whole file before it writes. For one thread. */
public final class FileImport implements Closeable {
    private final Connection connection;
    private final SourceFile file;
    private final Records records;
    private final FileSurvey survey;
    private final List<String> notes = new ArrayList<>();
    private final TableKey key;

    /** Null if the table exists. */
    private final @Nullable NewTable newTable;

    /**
     * Reads the file, and writes nothing.
     *
     * @param wanted the table to create unless it exists, or null
     * @throws IOException if the file cannot be read as a whole, or if the progress was stopped
     */
    public FileImport(
            Connection connection,
            SourceFile file,
            FileReading reading,
            String table,
            @Nullable NewTable wanted,
            Progress progress)
            throws SQLException, IOException {
        this.connection = connection;
        this.file = file;
        TableKey found = table.isEmpty() ? null : TableKey.of(connection, table).orElse(null);
        if (found == null && wanted == null) {
            throw new SQLException(
                    "there is no table " + table
                            + "; --create creates it, and --key NAME[:TYPE][,NAME[:TYPE]] gives it a key",
                    "42P01");
        } else if (found != null && wanted != null && !wanted.keys().isEmpty()) {
            wanted.requireSameKey(found);
        }
        TableKey demands = found == null ? wanted.key() : found;
        file.watch(read -> {
            progress.at(read.fraction(), 0);
            if (progress.isStopped()) {
                throw new InterruptedIOException("the import was stopped, and has written nothing");
            }
        });
        this.records = new Records(
                file,
                reading.forTable(demands.allTypes(), demands.names()),
                new Destination(table, demands.required()));
        try {
            check(reading, demands);
            this.survey = new FileSurvey(records, file, List.of());
            refuseFractions(found == null ? wanted.wholeColumns() : found.whole(), found == null ? null : table);
        } catch (IOException | SQLException | RuntimeException failure) {
            records.close();
            throw failure;
        }
        file.watch(read -> {});
        notes.addAll(survey.notes());
        this.newTable = found == null ? completed(wanted, reading) : null;
        this.key = found == null ? newTable.key() : found;
        if (found != null) {
            found.attributes().forEach(this::noteConversion);
        }
    }

    private void check(FileReading reading, TableKey table) throws IOException {
        CsvFile csv = records.csv();
        if (csv != null) {
            csv.requireColumns(table.required());
            csv.noteUnusedTypes(reading.csv().types().keySet());
        }
        if (reading.csv().rawText() && records.form() != FileForm.CSV) {
            throw new IOException("--raw-text is for CSV only; leave it out");
        }
    }

    /** A document table stores the items of JSON as they are. */
    private boolean keepsItems(String table) throws SQLException {
        if (records.form() != FileForm.JSONL && records.form() != FileForm.DYNAMODB_JSON) {
            return false;
        }
        try (Statement statement = connection.createStatement();
                ResultSet definition =
                        statement.executeQuery("SHOW CREATE TABLE " + statement.enquoteIdentifier(table, true))) {
            boolean isDocumentTable = false;
            while (definition.next()) {
                isDocumentTable |= definition.getString("statement").contains("PARTITION KEY");
            }
            return isDocumentTable;
        }
    }

    /** An INSERT would round them. */
    private void refuseFractions(Set<String> wholeColumns, @Nullable String existing) throws IOException, SQLException {
        for (ColumnProfile column : survey.columns()) {
            if (column.scale() > 0
                    && wholeColumns.stream().anyMatch(column.name()::equalsIgnoreCase)
                    && !(existing != null && keepsItems(existing))) {
                throw new IOException(
                        "column " + column.name()
                                + " takes whole numbers, but the file has fractions; give it the type NUMERIC, or name the decimal sign with --decimal");
            }
        }
    }

    private NewTable completed(NewTable wanted, FileReading reading) {
        NewTable keyed = wanted.keys().isEmpty()
                        && wanted.primaryKey().isEmpty()
                        && wanted.types().isEmpty()
                ? new NewTable(
                        wanted.table(),
                        survey.statedKey().entrySet().stream()
                                .map(column -> new NewTable.KeyColumn(column.getKey(), column.getValue()))
                                .toList())
                : wanted;
        return keyed.withTypes(reading.csv()::type).withTypes(this::chooseKeyType);
    }

    /** The type of a new key attribute is that of its values, or text if they differ. */
    private ColumnType chooseKeyType(String name) {
        Set<ColumnType> types = keyTypes(name);
        ColumnType type = types.size() == 1 ? types.iterator().next() : ColumnType.TEXT;
        String other = name + ":TYPE in --key sets another";
        if (type != ColumnType.TEXT) {
            notes.add("the key " + name + " has the type " + type.word() + ", as in the file; " + other);
        } else if (types.size() > 1) {
            notes.add("the key " + name + " is text, because the file has values of several types for it; " + other);
        } else if (survey.column(name).isNumbersAsText()) {
            notes.add("the key " + name + " is text, so 10 sorts before 9; " + name
                    + ":number in --key makes it a number");
        }
        return type;
    }

    private Set<ColumnType> keyTypes(String name) {
        return survey.column(name).storedTypes().stream()
                .filter(NewTable.KEY_TYPES::contains)
                .collect(Collectors.toSet());
    }

    private void noteConversion(String name) {
        keyTypes(name).stream()
                .filter(type -> type != key.keyType(name))
                .findFirst()
                .ifPresent(type -> notes.add("the key " + name + " has the type " + type.word()
                        + " in the file, and is converted to the type that the table declares"));
    }

    public FileSurvey survey() {
        return survey;
    }

    /** How the file was understood. */
    public List<String> notes() {
        return notes;
    }

    /** Writes the records, as one transaction if the store can and no record may fail. To be called once. After an exception, the caller closes the connection. */
    public ImportSummary load(DatabaseAddress address, ImportOptions options, Progress progress)
            throws SQLException, IOException, InterruptedException {
        notes.forEach(progress::note);
        if (options.maxFailures() >= 0 && survey.malformed() > options.maxFailures()) {
            survey.problems().forEach(progress::note);
            return new ImportSummary(0, 0, survey.malformed(), ImportSummary.Ending.REFUSED);
        } else if (newTable != null
                && newTable.keys().isEmpty()
                && NewTable.declarable(survey).isEmpty()) {
            throw new SQLException("the file has no column for a new table; name a key with --key");
        }
        boolean isAtomic = options.maxFailures() == 0 && canBeAtomic(address);
        // A refusal would abort the transaction of the dialect postgresql, so the question comes before it.
        boolean canKeepValues = newTable == null
                ? ConvertedValues.canStay(connection, options.table())
                : !newTable.keys().isEmpty();
        Importer importer = new Importer(options, key.attributes(), canKeepValues, progress);
        try (RecordSource source = records.read()) {
            if (isAtomic) {
                return inTransaction(importer, source);
            }
            create();
            ImportSummary summary = importer.inParts(address, source, file);
            if (newTable != null && summary.written() == 0 && !summary.isComplete()) {
                newTable.dropEmpty(connection);
            }
            return summary;
        }
    }

    /** A pace would keep other writers waiting for the table. */
    private boolean canBeAtomic(DatabaseAddress address) throws SQLException {
        return connection.getMetaData().supportsDataDefinitionAndDataManipulationTransactions()
                && !connection
                        .unwrap(PartitaConnection.class)
                        .getProperty(ConnectionProperty.ATOMIC_STATEMENTS)
                        .equals("false")
                && address.settings().number(ConnectionProperty.WRITE_UNITS_PER_SECOND) == 0;
    }

    private ImportSummary inTransaction(Importer importer, RecordSource source)
            throws SQLException, IOException, InterruptedException {
        connection.setAutoCommit(false);
        create();
        ImportSummary summary = importer.inTransaction(connection, source, file);
        if (summary.isComplete()) {
            connection.commit();
        } else {
            connection.rollback();
        }
        connection.setAutoCommit(true);
        return summary;
    }

    private void create() throws SQLException {
        if (newTable != null) {
            try (Statement statement = connection.createStatement()) {
                statement.execute(newTable.statement(survey));
            }
        }
    }

    @Override
    public void close() throws IOException {
        records.close();
    }
}
