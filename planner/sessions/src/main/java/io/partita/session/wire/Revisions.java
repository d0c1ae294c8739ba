package io.partita.session.wire;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.request.Consumed;
import io.partita.engine.api.table.DatabaseHome;
import io.partita.parser.syntax.DeclaredParameter;
import io.partita.parser.syntax.Position;
import io.partita.planner.catalog.older.ViewMarks;
import io.partita.planner.statements.PreparedQuery;
import io.partita.planner.values.error.BrokenConstraint;
import io.partita.planner.values.error.PostgresqlState;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.session.DrawnNumbers;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.Isolation;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.values.session.SessionOptions.UnknownNames;
import io.partita.planner.values.session.SettingCall;
import io.partita.planner.values.session.TemporaryView;
import io.partita.planner.values.session.ThrottleOptions;
import io.partita.planner.values.session.TransactionOptions;
import io.partita.planner.values.session.TransactionOptions.AtomicStatements;
import io.partita.planner.values.session.WorkLimits;
import io.partita.planner.values.type.CatalogForm;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.EnumType;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.ValueForm;
import io.partita.planner.values.type.ValueOrigin;
import java.util.List;

/**
 * The messages of the revisions that this release speaks. A released revision never changes. A new component, constant or case
 * belongs to the next revision: append a call of {@link Layout#adding} for it.
 */
final class Revisions {
    /** The revision of the oldest release that works beside this one. */
    static final int OLDEST = 4;

    static final Layout LAYOUT = Layout.from(OLDEST)
            .with(SessionRequest.class, "Close Commit Discard Execute Explain Fetch Restore Save Outline")
            .with(SessionRequest.Close.class, "result")
            .with(SessionRequest.Commit.class, "token options sparesLocks")
            .with(SessionOptions.class, """
                dialect scanPolicy scanLimitUnits scanPreviewItems scanSegments scanUnitsPerSecond maxReadUnits
                consistentReads maxIntermediateBytes user unknownNames transactions hidesExpired throttling work
                pushesDown isInUtc edition temporaryViews temporarySchema
                """)
            .with(SessionOptions.Dialect.class, "SQL PARTIQL POSTGRESQL")
            .with(SessionOptions.ScanPolicy.class, "REJECT WARN ALLOW AUTO")
            .with(SentNames.class, "AUTO WARN ERROR")
            .with(TransactionOptions.class, "hasAmazonLimits atomicStatements lockTimeout snapshotAge locksWrites")
            .with(SentAtomicity.class, "AUTO TRUE ALWAYS FALSE")
            .with(ThrottleOptions.class, "ofSingle ofMany")
            .with(WorkLimits.class, "maxSpillBytes maxRecursionDepth isCostFixed maxWriteBytes maxWriteUnits")
            .with(SessionRequest.Discard.class, "")
            .with(SessionRequest.Execute.class, "source parameters isBatch settings mode definition")
            .with(PreparedQuery.Source.class, "text options returned times")
            .with(SqlType.class, """
                STRING NUMBER INTEGER BIGINT DOUBLE BOOLEAN BINARY DATE TIME TIMESTAMP LOCAL_TIMESTAMP
                TIMESTAMPTZ INTERVAL MAP JSON LIST STRING_SET NUMBER_SET BINARY_SET ANY
                """)
            .with(SessionRequest.Settings.class, "maxRows fetchSize timeZone drawn shown loadRows")
            .with(DrawnNumbers.Values.class, "bySequence last")
            .with(SessionRequest.Mode.class, "inTransaction isolation isReadOnly")
            .with(Isolation.class, "READ_COMMITTED SERIALIZABLE")
            .with(SessionRequest.Explain.class, "source parameters")
            .with(SessionRequest.Fetch.class, "result")
            .with(SessionRequest.Restore.class, "position")
            .with(SessionRequest.Save.class, "mode position")
            .with(Reply.class, "payload effects standing")
            .with(Payload.class, "Committed Count Done Each Explained Failed Rows Outline")
            .with(Payload.Committed.class, "tables")
            .with(Payload.Count.class, "items")
            .with(Payload.Done.class, "")
            .with(Payload.Each.class, "results")
            .with(Payload.Explained.class, "plan")
            .with(Payload.Failed.class, "failure")
            .with(Failure.class, "code message position storeCode storeMessage state constraint")
            .with(QueryErrorCode.class, """
                SYNTAX NOT_SUPPORTED_YET NOT_SUPPORTED UNKNOWN_TABLE UNKNOWN_INDEX UNKNOWN_COLUMN AMBIGUOUS_NAME
                DUPLICATE_TABLE DUPLICATE_OBJECT GENERATED_COLUMN WRONG_OBJECT INVALID_DEFINITION
                UNKNOWN_FUNCTION TYPE_MISMATCH INVALID_STATEMENT PARAMETER_MISMATCH MORE_THAN_ONE_ROW
                INVALID_VALUE INVALID_TEXT INVALID_LABEL NUMBER_OUT_OF_RANGE DIVISION_BY_ZERO VALUE_TOO_LARGE
                NULL_KEY DUPLICATE_KEY FOREIGN_KEY_VIOLATION CHECK_VIOLATION DEPENDENT_OBJECTS SEQUENCE_EXHAUSTED
                NOTHING_DRAWN CONDITION_FAILED LIMIT_EXCEEDED SCAN_REFUSED BUDGET_EXCEEDED MEMORY_EXCEEDED
                SPILL_EXCEEDED SPILL_FAILED RECURSION_TOO_DEEP TOO_COMPLEX TRANSACTION_TOO_LARGE
                TRANSACTION_REFUSED TRANSACTION_CONFLICT DEADLOCK LOCK_NOT_AVAILABLE OUTCOME_UNKNOWN CANCELLED
                TIMED_OUT SESSION_CLOSED STORE OUTSIDE_OF_VIEW WRONG_STATE TERMINATED IDLE_TRANSACTION
                UNKNOWN_DATABASE DUPLICATE_DATABASE OBJECT_IN_USE WRITE_BUDGET_EXCEEDED
                """)
            .with(Position.class, "line column offset length")
            .with(ErrorCode.class, """
                VALIDATION RESOURCE_NOT_FOUND RESOURCE_IN_USE CONDITIONAL_CHECK_FAILED DUPLICATE_ITEM
                ITEM_COLLECTION_SIZE_LIMIT_EXCEEDED TRANSACTION_CONFLICT TRANSACTION_CANCELED
                TRANSACTION_IN_PROGRESS TOKEN_MISMATCH LIMIT_EXCEEDED THROTTLED ACCESS_DENIED NOT_SUPPORTED
                LOCKED FOREIGN_DATA STORAGE_FULL CORRUPTION UNAVAILABLE MOVED GUARDED SNAPSHOT_GONE TRIMMED
                ITERATOR_EXPIRED BACKUP_NOT_FOUND BACKUP_IN_USE RECOVERY_OFF OUTSIDE_WINDOW UNKNOWN_OUTCOME
                INTERNAL
                """)
            .with(PostgresqlState.class, """
                INVALID_TEXT INVALID_TIME TIME_OUT_OF_RANGE INTERVAL_OUT_OF_RANGE NEGATIVE_LENGTH INVALID_ESCAPE
                INVALID_PATTERN INVALID_LOGARITHM INVALID_POWER ARRAY_DIMENSIONS NO_SUCH_CAST NO_CONFLICT_TARGET
                GENERATED_ALWAYS
                """)
            .with(Payload.Rows.class, "columns rows rest failure")
            .with(Payload.Columns.class, "all")
            .with(ColumnDescription.class, "label type table attribute isSampled members source isRequired origin form")
            .with(ColumnDescription.Members.class, "table isKey")
            .with(ColumnDescription.Source.class, "view name")
            .with(ValueOrigin.class, "UNKNOWN JSON_MEMBER VECTOR_TEXT CHAR_CAST NUMBERS_AND_LITERALS SQL_TABLE")
            .with(ValueForm.class, "type size enumType element catalog")
            .with(EnumType.class, "name labels")
            .with(CatalogForm.class, """
                REGCLASS REGTYPE REGPROC REGNAMESPACE VECTOR REGROLE REGPROCEDURE REGOPER REGOPERATOR
                """)
            .with(Reply.Effects.class, "tally warnings drawn definition settingCalls readUnits writeUnits")
            .with(Execution.Tally.class, "consumed requests itemsRead itemsReturned")
            .with(Consumed.class, "readUnits writeUnits indexes saved")
            .with(Consumed.IndexUnits.class, "index readUnits writeUnits vectorBytes")
            .with(Consumed.Saved.class, "hits readUnits")
            .with(Execution.Warning.class, "sqlState message")
            .with(Reply.Standing.class, "held openResults isEmpty home")
            .with(Reply.Held.class, "NOTHING STATE WORK DRAFT")
            .with(Execution.Progress.class, "task rows total")
            .with(TemporaryView.class, "name columns query isOfFile")
            .with(SettingCall.class, "name value isLocal")
            .with(SessionRequest.Outline.class, "")
            .with(Payload.Outline.class, "catalog")
            .with(BrokenConstraint.class, "name table parts duplicate detail")
            .with(DatabaseHome.class, "leader position homes")
            .converting(
                    SessionOptions.class,
                    "unknownNames",
                    new Layout.Form(
                            "unknownNames",
                            SentNames.class,
                            own -> own == UnknownNames.ERROR ? SentNames.ERROR : SentNames.AUTO,
                            sent -> sent == SentNames.ERROR ? UnknownNames.ERROR : UnknownNames.AUTO))
            .converting(
                    TransactionOptions.class,
                    "atomicStatements",
                    new Layout.Form(
                            "atomicStatements",
                            SentAtomicity.class,
                            own -> own == AtomicStatements.FALSE ? SentAtomicity.FALSE : SentAtomicity.ALWAYS,
                            sent -> sent == SentAtomicity.FALSE ? AtomicStatements.FALSE : AtomicStatements.ALWAYS))
            // The editions before 3 are those with the rules of documents.
            .converting(
                    SessionOptions.class,
                    "edition",
                    new Layout.Form(
                            "hasDocumentRules",
                            int.class,
                            flag -> (boolean) flag ? 2 : 3,
                            edition -> (int) edition < 3))
            .converting(
                    TemporaryView.class,
                    "query",
                    new Layout.Form(
                            "query",
                            String.class,
                            query -> ViewMarks.marked((String) query),
                            marked -> ViewMarks.query((String) marked)))
            .adding(5, QueryErrorCode.class, "TOO_LONG_FOR_TYPE", QueryErrorCode.VALUE_TOO_LARGE)
            .adding(5, PreparedQuery.Source.class, "declared", List.of())
            .with(DeclaredParameter.class, "name type scale");

    /** The values of unknownNames in messages. WARN comes from a driver of 0.6.0, and means AUTO. */
    enum SentNames {
        AUTO,
        WARN,
        ERROR
    }

    /** The values of atomicStatements in messages. AUTO and TRUE come from a driver of 0.6.0, and mean ALWAYS. */
    enum SentAtomicity {
        AUTO,
        TRUE,
        ALWAYS,
        FALSE
    }

    private Revisions() {}
}
