package io.partita.planner.plans;

import io.partita.engine.api.lock.Lock;
import io.partita.engine.api.lock.LockMode;
import io.partita.engine.api.table.ColumnDefinition;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TimeToLive;
import io.partita.parser.syntax.BlockStep;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Statement;
import io.partita.parser.syntax.Statement.Dependents;
import io.partita.parser.syntax.Statement.ExplainFormat;
import io.partita.planner.catalog.Sequence;
import io.partita.planner.catalog.constraint.PendingChange;
import io.partita.planner.catalog.table.Column;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.View;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.session.Isolation;
import io.partita.planner.values.session.SettingChange;
import io.partita.planner.values.session.TemporaryView;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.UserType;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What a statement does, ready to execute again and again. Immutable, free of Calcite's types, and cached. */
public sealed interface Plan {

    /** Whether its execution changes a definition. Every execution asks, and a call is cheaper than a test for an interface. */
    default boolean defines() {
        return false;
    }

    /**
     * Rows.
     *
     * @param hasOtherAttributes whether a hidden column follows, with a map of the attributes that {@code *} leaves out
     */
    record Reading(RowNode root, List<ColumnDescription> columns, boolean hasOtherAttributes, PlanAccesses accesses)
            implements Plan {
        public Reading(RowNode root, List<ColumnDescription> columns, boolean hasOtherAttributes) {
            this(root, columns, hasOtherAttributes, PlanAccesses.of(root));
        }

        public Reading(RowNode root, List<ColumnDescription> columns) {
            this(root, columns, false);
        }

        /** The same rows with the hidden column as an ordinary one. */
        public Reading revealed() {
            return hasOtherAttributes
                    ? new Reading(
                            root,
                            Stream.concat(
                                            columns.stream(),
                                            Stream.of(new ColumnDescription("", SqlType.MAP, null, null)))
                                    .toList(),
                            false,
                            accesses)
                    : this;
        }

        public Reading {
            columns = List.copyOf(columns);
        }
    }

    /**
     * Rows that are locked before they are returned.
     *
     * @param query the rows without OFFSET and LIMIT, with the keys of the locked tables
     * @param hidden how many columns at the end hold these keys, table by table; 0 if the rows are whole items
     * @param patience how long it waits for a lock; null for the time-out of the session
     * @param skipsLocked whether it leaves out the rows that other transactions have locked
     */
    record Locking(
            Reading query,
            List<SqlTable> tables,
            int hidden,
            @Nullable Scalar offset,
            @Nullable Scalar limit,
            LockMode mode,
            @Nullable Duration patience,
            boolean skipsLocked)
            implements Plan {
        public Locking {
            tables = List.copyOf(tables);
        }

        /** The query with the columns that the caller sees, to describe it. */
        public Reading visible() {
            return new Reading(
                    query.root(), query.columns().subList(0, query.columns().size() - hidden));
        }
    }

    /** LOCK TABLE. */
    record LockingTables(List<Lock> locks, boolean waits) implements Plan {}

    /** A query that runs to its end, because it calls functions on sessions or on advisory locks: those of its transaction, or else those of its connection. */
    record AdvisoryLocking(Reading query, boolean isOfTransaction, boolean takesLocks) implements Plan {}

    /** Items written by their keys. */
    record Writing(WritePlan write) implements Plan {}

    /** A statement that writes item by item, outside of every transaction. */
    sealed interface Bulk extends Plan {}

    /**
     * A write with the hints DRY_RUN, RATE or JOB.
     *
     * @param mayDrawNumbers whether even its dry run may move a sequence
     * @param rate write units in a second; 0 for no limit
     * @param statement its text without hints, by which a job knows it again
     */
    record BulkWriting(
            Writing writing,
            boolean isDryRun,

            boolean mayDrawNumbers,
            double rate,
            @Nullable String job,
            String statement)
            implements Bulk {
        private static final List<ColumnDescription> COLUMNS = List.of(
                new ColumnDescription("outcome", SqlType.STRING, null, null),
                new ColumnDescription("items", SqlType.BIGINT, null, null),
                new ColumnDescription("write_units", SqlType.BIGINT, null, null),
                new ColumnDescription("item_key", SqlType.STRING, null, null),
                new ColumnDescription("old_values", SqlType.MAP, null, null),
                new ColumnDescription("new_values", SqlType.MAP, null, null),
                new ColumnDescription("note", SqlType.STRING, null, null),
                new ColumnDescription("read_units", SqlType.BIGINT, null, null));

        /** Those of a dry run. */
        public List<ColumnDescription> columns() {
            return COLUMNS;
        }
    }

    /** A rate of 0 stands for that of the job. */
    record UndoingJob(String job, double rate) implements Bulk {}

    record DroppingJob(String job, boolean ifExists) implements Bulk {}

    /** A statement on a whole database, which belongs to no transaction. */
    sealed interface OfDatabase extends Plan {
        String name();
    }

    record CreatingDatabase(
            String name, boolean ifNotExists, @Nullable String template) implements OfDatabase {}

    /**
     * ALTER DATABASE.
     *
     * @param ifEmpty whether a database that has tables, or cannot be changed, only causes a warning
     * @param value null to reset the settings
     */
    record AlteringDatabase(
            String name,
            boolean ifEmpty,
            List<String> settings,
            @Nullable String value) implements OfDatabase {}

    /** DROP DATABASE. If it forces, it ends the sessions of that database first. */
    record DroppingDatabase(String name, boolean ifExists, boolean forces) implements OfDatabase {}

    /** Removes and adds temporary views, which the connection keeps. */
    record ChangingTemporaryViews(List<String> dropped, List<TemporaryView> created) implements Plan {}

    /** A change of the catalog. */
    sealed interface Defining extends Plan {
        /** The single definitions of which it consists, in their order. */
        default Stream<Defining> steps() {
            return this instanceof InOrder several
                    ? several.plans().stream().flatMap(Defining::steps)
                    : Stream.of(this);
        }

        /** The query with whose rows it fills a table. */
        default Optional<Filling> anyFilling() {
            return steps().map(step -> step instanceof CreatingTable creating
                            ? creating.filling()
                            : step instanceof RefreshingView refreshing ? refreshing.filling() : null)
                    .filter(Objects::nonNull)
                    .findFirst();
        }

        /** Whether it creates, renames or refreshes a materialized view, which only a draft does at once. */
        default boolean needsDraft() {
            return steps().anyMatch(step -> step instanceof RefreshingView
                    || (step instanceof CreatingView creating && creating.view().isMaterialized()));
        }

        @Override
        default boolean defines() {
            return true;
        }
    }

    /**
     * CREATE TABLE.
     *
     * @param ifNotExists whether a table of this name is left as it is
     * @param sequence of its identity column, or null; it gets another name if this one is taken
     */
    record CreatingTable(
            TableDefinition definition,
            boolean ifNotExists,
            @Nullable Sequence sequence,
            TimeToLive timeToLive,
            int recoveryDays,
            @Nullable Filling filling)
            implements Defining {}

    /**
     * The rows of CREATE TABLE … AS.
     *
     * @param attributes one for each column of the query
     */
    record Filling(Reading query, List<String> attributes) {
        public Filling {
            attributes = List.copyOf(attributes);
        }
    }

    /** Several definitions of one statement, one after the other. */
    record InOrder(List<Defining> plans) implements Defining {
        public InOrder {
            plans = List.copyOf(plans);
        }
    }

    /**
     * DROP TABLE.
     *
     * @param ifExists whether a missing table is no error
     * @param followers the foreign keys to it, which are dropped first
     */
    record DroppingTable(String table, boolean ifExists, Dependents dependents, List<PendingChange.Follower> followers)
            implements Defining {
        public DroppingTable {
            followers = List.copyOf(followers);
        }
    }

    /**
     * CREATE, ALTER or DROP of an enum or a domain, without the tables that use it.
     *
     * @param before as the statement has read it; null for a new one
     * @param after null for DROP
     * @param statement its text, by which it can be repeated
     */
    record ChangingType(@Nullable UserType before, @Nullable UserType after, String statement) implements Defining {}

    /** CREATE SEQUENCE. */
    record CreatingSequence(Sequence sequence, boolean ifNotExists) implements Defining {}

    /** ALTER SEQUENCE. */
    record ChangingSequence(String sequence, boolean ifExists, Statement.Numbering options) implements Defining {}

    /** ALTER SEQUENCE … RENAME TO. */
    record RenamingSequence(String sequence, boolean ifExists, String name) implements Defining {}

    /**
     * DROP SEQUENCE.
     *
     * @param isDisowned whether an earlier step of the statement has taken it from its column
     */
    record DroppingSequence(String sequence, boolean ifExists, boolean isDisowned) implements Defining {}

    /** A query that moves sequences. All its rows are computed before the first one is returned. */
    record TakingNumber(Reading query) implements Plan {}

    /** A statement whose stages run first, in its transaction. No part of it sees what another part writes. */
    record Staged(List<Stage> stages, Plan main) implements Plan {
        public Staged {
            stages = List.copyOf(stages);
        }

        public boolean onlyReads() {
            return parts().stream().allMatch(Reading.class::isInstance);
        }

        /** The plans in the order in which they run. */
        public List<Plan> parts() {
            return Stream.concat(stages.stream().map(Stage::plan), Stream.of(main))
                    .toList();
        }
    }

    /**
     * A part of a statement that runs once. Later parts read its rows as {@link RowNode.StageRows}.
     *
     * @param columns empty if it returns no rows
     */
    record Stage(String name, Plan plan, List<ColumnDescription> columns) {}

    /**
     * COPY FROM STDIN, which the client executes because it has the data.
     *
     * @param target the name of the table, or of the entity view through which it is written
     * @param columns of the target, one for each field of a line
     */
    record CopyingIn(SqlTable table, String target, List<String> columns, CopyFormat format) implements Plan {}

    /** COPY TO STDOUT, which the client executes by the text of a query. */
    record CopyingOut(String query, CopyFormat format) implements Plan {}

    /** CHECK TABLE: rebuilds guards and hidden attributes, and returns the violations. */
    record CheckingTable(String table) implements Plan {
        public static final List<ColumnDescription> COLUMNS = List.of(
                new ColumnDescription("constraint_name", SqlType.STRING, null, null),
                new ColumnDescription("violation", SqlType.STRING, null, null));
    }

    /**
     * CREATE VIEW.
     *
     * @param view without the time, which is that of the execution
     * @param replaces whether a view of this name gives way
     * @param ifNotExists whether a view of this name is left as it is
     */
    record CreatingView(View view, List<SqlTable> tables, boolean replaces, boolean ifNotExists) implements Defining {}

    /**
     * ALTER VIEW … RENAME TO.
     *
     * @param copy makes the view under its new name
     */
    record RenamingView(View view, CreatingView copy) implements Defining {}

    /**
     * DROP VIEW.
     *
     * @param ifExists whether a missing view is no error
     */
    record DroppingView(String view, boolean ifExists) implements Defining {}

    /**
     * REFRESH MATERIALIZED VIEW.
     *
     * @param filling null for WITH NO DATA
     */
    record RefreshingView(String table, @Nullable Filling filling) implements Defining {}

    /** A statement about backups. It is refused or accepted wherever a definition is. */
    sealed interface OfBackups extends Defining {}

    /**
     * BACKUP.
     *
     * @param table null for all
     * @param name null for one that has the time of the execution
     */
    record BackingUp(@Nullable String table, @Nullable String name) implements OfBackups {}

    /** DROP BACKUP, by name or id. */
    record DroppingBackup(String backup, boolean ifExists) implements OfBackups {}

    /**
     * RESTORE TABLE. Without a time and a backup, it restores the latest state that is kept.
     *
     * @param time a constant scalar
     * @param backup a name or id; empty for the newest
     */
    record Restoring(
            List<RestoredTable> tables,
            @Nullable Scalar time,
            @Nullable String backup) implements OfBackups {}

    /**
     * A table of a restore.
     *
     * @param source may have been dropped
     * @param ignoresCase whether the name of a dropped source may have another case
     */
    record RestoredTable(String source, boolean ignoresCase, String target) {}

    /** A definition that has nothing to do. */
    record Unchanged() implements Defining {}

    /** Adds a replica in another region, or drops it. */
    record ChangingReplica(SqlTable table, boolean adds, String region) implements Defining {}

    /** Makes a mirror an ordinary table. */
    record DetachingMirror(String table, boolean isForced) implements Defining {}

    /** TRUNCATE TABLE. */
    record TruncatingTable(List<String> tables, boolean restartsIdentity) implements Defining {
        public TruncatingTable {
            tables = List.copyOf(tables);
        }
    }

    /**
     * The columns that a change drops or gives another type, by their former names.
     *
     * @param restricted those that no view may use
     * @param cascading those whose views are dropped
     */
    record LostColumns(Set<String> restricted, Set<String> cascading) {
        /** Stands among the columns for the primary key. */
        public static final String PRIMARY_KEY = "";

        public LostColumns {
            restricted = Set.copyOf(restricted);
            cascading = Set.copyOf(cascading);
        }
    }

    /**
     * ALTER TABLE, COMMENT ON, CREATE INDEX and DROP INDEX.
     *
     * @param before as the statement has read it
     * @param followers the foreign keys of other tables that change with it
     * @param sequence of a new identity column, or null; it gets another name if this one is taken
     * @param indexCapacity of new indexes, by name
     * @param keptColumns for each declared column that stays, its name afterwards
     */
    record ChangingTable(
            SqlTable before,
            TableDefinition after,
            Map<String, String> keptColumns,
            RowRewrite rows,
            List<PendingChange.Follower> followers,
            @Nullable Sequence sequence,
            Map<String, CapacityPlan> indexCapacity,
            TableSwitches switches,
            LostColumns lost,
            boolean isConcurrent)
            implements Defining {
        public ChangingTable {
            followers = List.copyOf(followers);
            keptColumns = Map.copyOf(keptColumns);
            indexCapacity = Map.copyOf(indexCapacity);
        }

        public ChangingTable withRows(RowRewrite others) {
            return new ChangingTable(
                    before,
                    after,
                    keptColumns,
                    others,
                    followers,
                    sequence,
                    indexCapacity,
                    switches,
                    lost,
                    isConcurrent);
        }

        /** Whether the table is renamed, or a column is renamed, added, dropped or moved. */
        public boolean changesNames() {
            return !before.name().equals(after.name())
                    || !lost.restricted().isEmpty()
                    || !lost.cascading().isEmpty()
                    || !columnNames(before.definition()).equals(columnNames(after))
                    || !columnNames(after).stream().allMatch(name -> name.equals(keptColumns.get(name)));
        }

        private static List<String> columnNames(TableDefinition table) {
            return table.columns().stream().map(ColumnDefinition::name).toList();
        }
    }

    /**
     * BEGIN, COMMIT, ROLLBACK and savepoints. The session executes them, because the transaction is its own.
     *
     * @param savepoint its name, where the step is about one
     * @param isolation that BEGIN or SET TRANSACTION names; null for that of the session
     * @param chains whether COMMIT or ROLLBACK begins another transaction with the same modes
     */
    record Transacting(
            TransactionStep step,
            @Nullable String savepoint,
            @Nullable Isolation isolation,
            boolean chains) implements Plan {
        public Transacting(TransactionStep step, @Nullable String savepoint, @Nullable Isolation isolation) {
            this(step, savepoint, isolation, false);
        }

        public Transacting(TransactionStep step, @Nullable String savepoint) {
            this(step, savepoint, null);
        }
    }

    /** SET and RESET, which the connection executes. RESET ALL has no changes. */
    record ChangingSettings(List<SettingChange> changes, boolean isLocal, String text) implements Plan {}

    /** A statement about the cursors, prepared statements or properties of a session on PostgreSQL's port, which executes it. */
    record OfPort(Statement statement) implements Plan {}

    /** DO, whose statements the connection prepares and executes one by one. */
    record RunningBlock(BlockStep.Block block) implements Plan {}

    /** SET CONSTRAINTS. ALL has no names. */
    record SettingConstraints(Set<String> names, boolean defers) implements Plan {
        public SettingConstraints {
            names = Set.copyOf(names);
        }
    }

    /** What a statement does to the transaction of its session. */
    enum TransactionStep {
        BEGIN,
        BEGIN_READ_ONLY,
        BEGIN_READ_WRITE,
        /** SET TRANSACTION with nothing but an isolation level. */
        SET_ISOLATION,
        SET_READ_ONLY,
        SET_READ_WRITE,
        COMMIT,
        ROLLBACK,
        SAVEPOINT,
        ROLLBACK_TO,
        RELEASE,
        /** A statement that is only a comment. */
        NONE
    }

    /** What SHOW and DESCRIBE print. */
    record Showing(Subject subject, @Nullable String argument) implements Plan {}

    /** ANALYZE of some tables, or of all if it names none. They are looked for when it runs. */
    record Analyzing(List<Identifier> tables) implements Plan {}

    /** What DESCRIBE prints of a view. */
    record Describing(List<Column> columns) implements Plan {
        public Describing {
            columns = List.copyOf(columns);
        }
    }

    /** What there is to show. */
    enum Subject {
        TABLES,
        INDEXES,
        CREATE_TABLE,
        VIEWS,
        CREATE_VIEW,
        SEQUENCES,
        BACKUPS,
        CAPACITY,
        HOT_KEYS,
        STATISTICS,
        PARTITIONS,
        NODES,
        REPLICAS,
        MIRRORS,
        SCALING,
        ENTITIES,
        /** All jobs, or the conflicts of one. */
        JOBS,
        COLUMNS,
        FUNCTIONS
    }

    /** EXPLAIN of another plan. */
    record Explaining(Plan plan, boolean analyze, ExplainFormat format) implements Plan {
        @Override
        public boolean defines() {
            return analyze && plan.defines();
        }

        public static final List<ColumnDescription> COLUMNS =
                List.of(new ColumnDescription("plan", SqlType.STRING, null, null));
    }
}
