package io.partita.planner.values.session;

import io.partita.engine.api.Capabilities;
import io.partita.parser.syntax.Position;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.function.Consumer;

/**
 * What a session decides about its statements. Hints in a statement go before it.
 *
 * @param dialect which of SQL and Amazon's dialect is meant where they disagree
 * @param scanPolicy what happens to a statement that would read a whole table or index
 * @param scanLimitUnits how many read units the scans of a statement may take under REJECT; 0 refuses every scan
 * @param scanPreviewItems how many items a scan that is bounded by a row limit may evaluate above that limit
 * @param scanSegments how many segments an allowed scan reads in parallel; 0 chooses by the table's size
 * @param scanUnitsPerSecond how many read units a scan consumes in a second, so that it leaves some to others; 0 for as
 *     many as it can
 * @param maxReadUnits the budget of one statement; 0 for none
 * @param consistentReads whether reads of tables and local indexes are strongly consistent
 * @param maxIntermediateBytes bound on rows that are held in memory, for instance to sort them
 * @param user what CURRENT_USER gives
 * @param unknownNames whether a name that no column and no item has is refused
 * @param hidesExpired whether reads pass over items that have expired and are not deleted yet
 * @param pushesDown whether Partita's engine computes conditions, partial aggregates and the like where the items are
 * @param isInUtc whether the session computes times in UTC, as the expressions of indexes do
 * @param hasDocumentRules whether SQL tables follow the rules of documents too. No session asks for that: the binder sets it for stored
 *     text that has those rules
 * @param temporarySchema the prefix of the temporary tables of the connection; empty until it has one
 */
public record SessionOptions(
        Dialect dialect,
        ScanPolicy scanPolicy,
        double scanLimitUnits,
        int scanPreviewItems,
        int scanSegments,
        double scanUnitsPerSecond,
        double maxReadUnits,
        boolean consistentReads,
        long maxIntermediateBytes,
        String user,
        UnknownNames unknownNames,
        TransactionOptions transactions,
        boolean hidesExpired,
        ThrottleOptions throttling,
        WorkLimits work,
        boolean pushesDown,
        boolean isInUtc,
        boolean hasDocumentRules,
        List<TemporaryView> temporaryViews,
        String temporarySchema) {

    public static final SessionOptions DEFAULT = new SessionOptions(
            Dialect.SQL,
            ScanPolicy.REJECT,
            10_000,
            10_000,
            0,
            0,
            0,
            false,
            defaultIntermediateBytes(),
            "",
            UnknownNames.AUTO,
            TransactionOptions.DEFAULT,
            false,
            ThrottleOptions.DEFAULT,
            WorkLimits.DEFAULT,
            true,
            true,
            false,
            List.of(),
            "");

    /** The smaller of 256 MB and a quarter of the heap. */
    private static long defaultIntermediateBytes() {
        return Math.min(256L << 20, Runtime.getRuntime().maxMemory() / 4);
    }

    /** The dialects of the language. */
    public enum Dialect {
        SQL,
        PARTIQL,
        POSTGRESQL;

        /** Whether its statements go to the binder of SQL. */
        public boolean isSql() {
            return this != PARTIQL;
        }

        public boolean has(Meaning meaning) {
            return meaning.holdsIn(this);
        }
    }

    /** What happens to a scan. */
    public enum ScanPolicy {
        /** It is refused if it would cost more than the limit, and runs with a warning otherwise. */
        REJECT,
        /** As REJECT for a document table. A scan of a SQL table or of a mirror runs, and warns above the limit. */
        AUTO,
        WARN,
        ALLOW;

        /** What this policy of a session means for a table. */
        public ScanPolicy on(boolean expectsScans) {
            return this == AUTO && !expectsScans ? REJECT : this;
        }
    }

    /** What happens to a name that is no column, and that no item has. */
    public enum UnknownNames {
        /** A write is refused where the name is likely a mistake; other statements run with a warning. */
        AUTO,
        ERROR
    }

    public boolean has(Meaning meaning) {
        return dialect.has(meaning);
    }

    /** Whether SQL tables and their values have the meaning. */
    public boolean hasOnSqlTables(Meaning meaning) {
        return hasDocumentRules ? has(meaning) : meaning.holdsOnSqlTables(dialect);
    }

    /** Whether a transaction may go on in a draft, so that it takes definitions, and writes beyond the size of one commit. */
    public boolean allowsDrafts(Capabilities store) {
        return dialect.isSql() && store.hasGate() && !transactions.hasAmazonLimits();
    }

    /** Whether scans are computed where the items are, and no budget or pace counts their units. */
    public boolean scansFreely() {
        return pushesDown && maxReadUnits == 0 && scanUnitsPerSecond == 0;
    }

    public SessionOptions withDialect(Dialect value) {
        return with(copy -> copy.dialect = value);
    }

    public SessionOptions withScanPolicy(ScanPolicy value) {
        return with(copy -> copy.scanPolicy = value);
    }

    public SessionOptions withScanLimitUnits(double value) {
        return with(copy -> copy.scanLimitUnits = value);
    }

    public SessionOptions withScanPreviewItems(int value) {
        return with(copy -> copy.scanPreviewItems = value);
    }

    public SessionOptions withScanSegments(int value) {
        return with(copy -> copy.scanSegments = value);
    }

    public SessionOptions withScanUnitsPerSecond(double value) {
        return with(copy -> copy.scanUnitsPerSecond = value);
    }

    public SessionOptions withMaxReadUnits(double value) {
        return with(copy -> copy.maxReadUnits = value);
    }

    public SessionOptions withConsistentReads(boolean value) {
        return with(copy -> copy.consistentReads = value);
    }

    public SessionOptions withMaxIntermediateBytes(long value) {
        return with(copy -> copy.maxIntermediateBytes = value);
    }

    public SessionOptions withTransactions(TransactionOptions value) {
        return with(copy -> copy.transactions = value);
    }

    public SessionOptions withHidesExpired(boolean value) {
        return with(copy -> copy.hidesExpired = value);
    }

    public SessionOptions withTemporaryViews(List<TemporaryView> value) {
        return with(copy -> copy.temporaryViews = value);
    }

    public SessionOptions withTemporarySchema(String value) {
        return with(copy -> copy.temporarySchema = value);
    }

    public SessionOptions withDocumentRules(boolean value) {
        return with(copy -> copy.hasDocumentRules = value);
    }

    public SessionOptions withUser(String value) {
        return with(copy -> copy.user = value);
    }

    public SessionOptions withWork(WorkLimits value) {
        return with(copy -> copy.work = value);
    }

    /** Refuses a scan policy of a statement that is looser than a fixed one. */
    public void requireAllowed(ScanPolicy wanted, Position position) {
        if (work.isCostFixed() && wanted.compareTo(scanPolicy) > 0) {
            throw new QueryException(
                    QueryErrorCode.SCAN_REFUSED, "a statement of this session cannot loosen the scan policy", position);
        }
    }

    /** The options of a session in a time zone; the same object if that changes nothing. */
    public SessionOptions in(ZoneId zone) {
        boolean isUtc = zone.normalized().equals(ZoneOffset.UTC);
        return isUtc == isInUtc ? this : with(copy -> copy.isInUtc = isUtc);
    }

    private SessionOptions with(Consumer<Builder> change) {
        Builder copy = new Builder();
        change.accept(copy);
        return new SessionOptions(
                copy.dialect,
                copy.scanPolicy,
                copy.scanLimitUnits,
                copy.scanPreviewItems,
                copy.scanSegments,
                copy.scanUnitsPerSecond,
                copy.maxReadUnits,
                copy.consistentReads,
                copy.maxIntermediateBytes,
                copy.user,
                unknownNames,
                copy.transactions,
                copy.hidesExpired,
                throttling,
                copy.work,
                pushesDown,
                copy.isInUtc,
                copy.hasDocumentRules,
                copy.temporaryViews,
                copy.temporarySchema);
    }

    /** A mutable copy of these options. */
    private final class Builder {
        Dialect dialect = dialect();
        ScanPolicy scanPolicy = scanPolicy();
        double scanLimitUnits = scanLimitUnits();
        int scanPreviewItems = scanPreviewItems();
        int scanSegments = scanSegments();
        double scanUnitsPerSecond = scanUnitsPerSecond();
        double maxReadUnits = maxReadUnits();
        boolean consistentReads = consistentReads();
        long maxIntermediateBytes = maxIntermediateBytes();
        TransactionOptions transactions = transactions();
        boolean hidesExpired = hidesExpired();
        WorkLimits work = work();
        String user = user();
        boolean isInUtc = isInUtc();
        boolean hasDocumentRules = hasDocumentRules();
        List<TemporaryView> temporaryViews = temporaryViews();
        String temporarySchema = temporarySchema();
    }
}
