package io.partita.parser.syntax;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A statement. */
public sealed interface Statement extends Node {

    /** A SELECT, VALUES or WITH. */
    record QueryStatement(Query query, Position position) implements Statement {}

    /**
     * {@code SELECT … FOR UPDATE} or {@code FOR SHARE}.
     *
     * @param keepsKeys whether it is {@code FOR NO KEY UPDATE}
     * @param tables those after OF; empty for all
     * @param waitSeconds of WAIT; 0 for NOWAIT
     */
    record LockingQuery(
            Query query,
            boolean exclusive,
            boolean keepsKeys,
            List<Identifier> tables,
            Optional<Integer> waitSeconds,
            boolean skipLocked,
            Position position)
            implements Statement {
        public LockingQuery {
            tables = List.copyOf(tables);
        }
    }

    /**
     * {@code LOCK TABLE}.
     *
     * @param mode in capitals, such as {@code ROW SHARE}
     */
    record LockTables(List<Identifier> tables, String mode, boolean waits, Position position) implements Statement {
        public LockTables {
            tables = List.copyOf(tables);
        }
    }

    /** SET and RESET. RESET ALL has no values. */
    record SetSettings(List<SettingValue> values, boolean isLocal, Position position) implements Statement {
        public SetSettings {
            values = List.copyOf(values);
        }
    }

    /** The name of a setting in lower case, and its new value, which is empty for DEFAULT. */
    record SettingValue(String name, Optional<String> value) {}

    /** SHOW of one setting, whose name is in lower case, or SHOW ALL. */
    record ShowSetting(Optional<String> name, Position position) implements Statement {}

    /** DECLARE. The text of its query ends where the statement does. */
    record DeclareCursor(String name, boolean isHeld, String query, Position position) implements Statement {}

    /** DO. Its body is read by itself, into a {@link BlockStep.Block}. */
    record Do(Expression.StringLiteral body, Position position) implements Statement {}

    /** FETCH, or MOVE, which skips the rows. */
    record FetchCursor(String name, long count, boolean skips, Position position) implements Statement {}

    /** CLOSE, DEALLOCATE and DISCARD. Without a name, all objects of the kind go. */
    record Discard(Discarded what, Optional<String> name, Position position) implements Statement {}

    /** What a session gives up. */
    enum Discarded {
        CURSORS,
        STATEMENTS,
        SEQUENCES,
        PLANS,
        TEMPORARY,
        ALL
    }

    /** {@code EXISTS (SELECT …)} as a statement of its own: the condition check of a transaction. */
    record ExistsCheck(Query query, Position position) implements Statement {}

    // ---- data ----

    /**
     * {@code INSERT INTO}, {@code UPSERT INTO} and {@code REPLACE INTO}; UPSERT and REPLACE mean the same.
     *
     * @param hints between INSERT and INTO
     * @param overridesIdentity whether it has OVERRIDING SYSTEM VALUE
     */
    record Insert(
            InsertKind kind,
            List<Hint> hints,
            Identifier table,
            Optional<Identifier> alias,
            InsertSource source,
            boolean overridesIdentity,
            Optional<OnConflict> onConflict,
            Optional<Returning> returning,
            Position position)
            implements Statement {
        public Insert {
            hints = List.copyOf(hints);
        }

        /** The same statement with other rows. */
        public Insert with(InsertSource rows) {
            return new Insert(kind, hints, table, alias, rows, overridesIdentity, onConflict, returning, position);
        }
    }

    enum InsertKind {
        INSERT,
        UPSERT,
        REPLACE
    }

    sealed interface InsertSource extends Node {}

    /** {@code VALUE {…}} or {@code VALUE ?}. */
    record InsertValue(Expression value, Position position) implements InsertSource {}

    /** {@code (columns) VALUES (…), (…)}; without a column list the declared columns are meant. */
    record InsertRows(List<Identifier> columns, List<Expression.RowValue> rows, Position position)
            implements InsertSource {
        public InsertRows {
            columns = List.copyOf(columns);
            rows = List.copyOf(rows);
        }
    }

    /** {@code [(columns)] SELECT …}. */
    record InsertQuery(List<Identifier> columns, Query query, Position position) implements InsertSource {
        public InsertQuery {
            columns = List.copyOf(columns);
        }
    }

    sealed interface OnConflict extends Node {}

    /** {@code ON CONFLICT (columns) DO …}: only for a conflict in these columns or expressions. */
    record ConflictOf(List<Expression> parts, Optional<Expression> condition, OnConflict action, Position position)
            implements OnConflict {
        public ConflictOf {
            parts = List.copyOf(parts);
        }
    }

    /** {@code ON CONFLICT ON CONSTRAINT name DO …}. */
    record ConflictOn(Identifier constraint, OnConflict action, Position position) implements OnConflict {}

    record DoNothing(Position position) implements OnConflict {}

    record DoReplace(Position position) implements OnConflict {}

    record DoUpdate(List<SetClause> assignments, Optional<Expression> where, Position position) implements OnConflict {
        public DoUpdate {
            assignments = List.copyOf(assignments);
        }
    }

    /** {@code UPDATE t [AS x] SET … REMOVE … FROM … WHERE … RETURNING …}; clauses in the order of the text. */
    record Update(
            List<Hint> hints,
            Identifier table,
            Optional<Identifier> alias,
            List<UpdateClause> clauses,
            Optional<Relation> from,
            Optional<Expression> where,
            Optional<Returning> returning,
            Position position)
            implements Statement {
        public Update {
            hints = List.copyOf(hints);
            clauses = List.copyOf(clauses);
        }
    }

    sealed interface UpdateClause extends Node {}

    /** {@code SET path = value}. */
    record SetClause(Expression.PathExpression path, Expression value, Position position) implements UpdateClause {}

    /** {@code REMOVE path}. */
    record RemoveClause(Expression.PathExpression path, Position position) implements UpdateClause {}

    record Delete(
            List<Hint> hints,
            Identifier table,
            Optional<Identifier> alias,
            Optional<Relation> using,
            Optional<Expression> where,
            Optional<Returning> returning,
            Position position)
            implements Statement {
        public Delete {
            hints = List.copyOf(hints);
        }
    }

    /** {@code MERGE INTO table USING source ON condition WHEN …}. */
    record Merge(
            List<Hint> hints,
            Identifier table,
            Optional<Identifier> alias,
            Relation source,
            Expression on,
            List<MergeClause> clauses,
            Position position)
            implements Statement {
        public Merge {
            hints = List.copyOf(hints);
            clauses = List.copyOf(clauses);
        }
    }

    /**
     * {@code WHEN [NOT] MATCHED [AND condition] THEN …}.
     *
     * @param assignments of UPDATE
     * @param row of INSERT
     */
    record MergeClause(
            boolean matched,
            Optional<Expression> condition,
            MergeAction action,
            List<SetClause> assignments,
            Optional<InsertRows> row,
            Position position)
            implements Node {
        public MergeClause {
            assignments = List.copyOf(assignments);
        }
    }

    enum MergeAction {
        UPDATE,
        DELETE,
        INSERT,
        NOTHING
    }

    /** H2's {@code MERGE INTO table KEY (…) VALUES …}: an INSERT that updates the given columns of a row with the same key. */
    record DoOverwrite(Position position) implements OnConflict {}

    /** {@code WITH …} before INSERT, UPDATE, DELETE or MERGE. */
    record WriteWith(List<Query.CommonTable> with, Statement write, Position position) implements Statement {
        public WriteWith {
            with = List.copyOf(with);
        }
    }

    /**
     * {@code RETURNING ALL OLD *} and its kin, or {@code RETURNING items} (of the new item; of the old one in a DELETE).
     *
     * @param image absent when only items are named
     */
    record Returning(Optional<ReturningImage> image, List<Query.SelectItem> items, Position position) implements Node {
        public Returning {
            items = List.copyOf(items);
        }
    }

    enum ReturningImage {
        ALL_OLD,
        MODIFIED_OLD,
        ALL_NEW,
        MODIFIED_NEW
    }

    record Truncate(List<Identifier> tables, boolean restartsIdentity, boolean cascades, Position position)
            implements Statement {
        public Truncate {
            tables = List.copyOf(tables);
        }
    }

    /** {@code COPY table (columns) FROM STDIN (options)}. */
    record CopyFrom(Identifier table, List<Identifier> columns, List<CopyOption> options, Position position)
            implements Statement {
        public CopyFrom {
            columns = List.copyOf(columns);
            options = List.copyOf(options);
        }
    }

    /** {@code COPY (query) TO STDOUT (options)}. The form with a table stands for the query of its columns, and names the table if it lists none. */
    record CopyTo(Query query, Optional<Identifier> wholeTable, List<CopyOption> options, Position position)
            implements Statement {
        public CopyTo {
            options = List.copyOf(options);
        }
    }

    /**
     * An option of COPY, which has a value, columns or neither.
     *
     * @param name in upper case
     */
    record CopyOption(String name, Optional<String> value, List<Identifier> columns, Position position)
            implements Node {
        public CopyOption {
            columns = List.copyOf(columns);
        }
    }

    // ---- definitions ----

    /**
     * CREATE TABLE.
     *
     * @param following what MySQL's options after the parenthesis stand for
     */
    record CreateTable(
            boolean ifNotExists,
            Identifier table,
            List<ColumnDeclaration> columns,
            List<LikeTable> likes,
            List<ConstraintClause> constraints,
            List<IndexDeclaration> indexes,
            List<Alteration.TableOption> following,
            List<Option> options,
            Position position)
            implements Statement {
        public CreateTable {
            likes = List.copyOf(likes);
            columns = List.copyOf(columns);
            constraints = List.copyOf(constraints);
            indexes = List.copyOf(indexes);
            following = List.copyOf(following);
            options = List.copyOf(options);
        }
    }

    /**
     * {@code LIKE table INCLUDING …} among the columns of a new table.
     *
     * @param place how many declared columns stand before it
     */
    record LikeTable(Identifier table, Set<LikePart> included, int place, Position position) implements Node {
        public LikeTable {
            included = Set.copyOf(included);
        }
    }

    /** What LIKE copies on request. */
    enum LikePart {
        COMMENTS,
        COMPRESSION,
        CONSTRAINTS,
        DEFAULTS,
        GENERATED,
        IDENTITY,
        INDEXES,
        STATISTICS,
        STORAGE
    }

    /** {@code CREATE TABLE t (columns) AS query WITH NO DATA}. */
    record CreateTableAs(
            boolean ifNotExists,
            Identifier table,
            List<Identifier> columns,
            List<Option> options,
            Query query,
            boolean withData,
            Position position)
            implements Statement {
        public CreateTableAs {
            columns = List.copyOf(columns);
            options = List.copyOf(options);
        }
    }

    /**
     * A column with everything that follows its type.
     *
     * @param stampsUpdates whether it has ON UPDATE CURRENT_TIMESTAMP
     * @param collations its clauses COLLATE and CHARACTER SET
     */
    record ColumnDeclaration(
            Identifier name,
            TypeName type,
            Optional<KeyRole> key,
            boolean notNull,
            Optional<Expression> defaultValue,
            Optional<Identity> identity,
            Optional<Expression> generated,
            List<ConstraintClause> constraints,
            Optional<String> comment,
            boolean stampsUpdates,
            List<Alteration.WithoutEffect> collations,
            Position position)
            implements Node {
        public ColumnDeclaration {
            constraints = List.copyOf(constraints);
            collations = List.copyOf(collations);
        }

        public ColumnDeclaration withoutConstraints() {
            return new ColumnDeclaration(
                    name,
                    type,
                    key,
                    notNull,
                    defaultValue,
                    identity,
                    generated,
                    List.of(),
                    comment,
                    stampsUpdates,
                    collations,
                    position);
        }
    }

    /** How a sequence fills a column. The SERIAL types are BY DEFAULT. */
    record Identity(Generation generation, Numbering numbering, Position position) implements Node {}

    /** What an identity column makes of a value that a statement gives. */
    enum Generation {
        /** Refuses it. */
        ALWAYS,
        BY_DEFAULT,
        /** Takes it, and goes on above it. */
        AUTO_INCREMENT
    }

    /**
     * The options of a sequence that a statement names.
     *
     * @param restarts whether it has RESTART, with or without a number
     * @param owner the table and the column of OWNED BY
     */
    record Numbering(
            Optional<Long> start,
            Optional<Long> increment,
            Optional<Long> min,
            Optional<Long> max,
            Optional<Boolean> cycles,
            boolean restarts,
            Optional<Long> restart,
            Optional<Identifier> name,
            List<Identifier> owner,
            Position position)
            implements Node {
        public Numbering {
            owner = List.copyOf(owner);
        }

        /** With only RESTART. */
        public static Numbering restarting(Optional<Long> next, Position position) {
            return new Numbering(
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    true,
                    next,
                    Optional.empty(),
                    List.of(),
                    position);
        }

        /** Without any option. */
        public static Numbering none(Position position) {
            return new Numbering(
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    false,
                    Optional.empty(),
                    Optional.empty(),
                    List.of(),
                    position);
        }
    }

    enum KeyRole {
        PARTITION_KEY,
        SORT_KEY,
        PRIMARY_KEY
    }

    /** {@code GLOBAL INDEX name (a PARTITION KEY, b SORT KEY) PROJECTION … WHERE …}. */
    record IndexDeclaration(
            IndexKind kind,
            Optional<Identifier> name,
            Optional<IndexMethod> method,
            List<IndexColumn> columns,
            Optional<ProjectionClause> projection,
            boolean nullsAreEqual,
            List<Option> options,
            Optional<Expression> where,
            Position position)
            implements Node {
        public IndexDeclaration {
            columns = List.copyOf(columns);
            options = List.copyOf(options);
        }
    }

    /** The methods of PostgreSQL that search within values, which no index does here, and those of pgvector. */
    enum IndexMethod {
        GIN,
        GIST,
        SPGIST,
        HNSW,
        IVFFLAT;

        /** The column of such an index has its class of operators as its type. */
        public boolean isOfVectors() {
            return this == HNSW || this == IVFFLAT;
        }
    }

    /** DEFAULT is a plain INDEX, which is global. */
    enum IndexKind {
        DEFAULT,
        GLOBAL,
        LOCAL
    }

    /**
     * A column of an index, or an expression.
     *
     * @param type may be given where the table does not declare the column
     */
    record IndexColumn(
            Expression value, Optional<TypeName> type, Optional<KeyRole> key, Optional<String> order, Position position)
            implements Node {}

    /** {@code PROJECTION ALL | KEYS | INCLUDE (…)}. PostgreSQL's plain {@code INCLUDE (…)} is ALL with its columns. */
    record ProjectionClause(ProjectionKind kind, List<Identifier> included, Position position) implements Node {
        public ProjectionClause {
            included = List.copyOf(included);
        }
    }

    enum ProjectionKind {
        ALL,
        KEYS,
        INCLUDE
    }

    /** {@code name = value} in WITH or SET. */
    record Option(Identifier name, Expression value, Position position) implements Node {
        /** The option for which CREATE TEMPORARY TABLE stands. Its value has the words after ON COMMIT, in lower case. */
        public static final String TEMPORARY = "temporary";
    }

    record DropTable(boolean ifExists, List<Identifier> tables, Dependents dependents, Position position)
            implements Statement {
        public DropTable {
            tables = List.copyOf(tables);
        }
    }

    /** What a statement does about the views and foreign keys that depend on what it drops. */
    enum Dependents {
        IGNORE,
        CASCADE,
        RESTRICT
    }

    record CreateIndex(
            boolean unique,
            boolean concurrently,
            boolean ifNotExists,
            Identifier table,
            IndexDeclaration index,
            Position position)
            implements Statement {}

    record DropIndex(boolean ifExists, Identifier index, Optional<Identifier> table, Position position)
            implements Statement {}

    record AlterTable(boolean ifExists, Identifier table, List<Alteration> alterations, Position position)
            implements Statement {
        public AlterTable {
            alterations = List.copyOf(alterations);
        }
    }

    /** {@code COMMENT ON TABLE table IS 'text'}, {@code ON COLUMN table.column} or {@code ON CONSTRAINT name ON table}; {@code IS NULL} has no text. */
    record Comment(
            Identifier table,
            Optional<Identifier> column,
            Optional<Identifier> constraint,
            Optional<String> text,
            Position position)
            implements Statement {}

    /** {@code ALTER INDEX index RENAME TO name}. */
    record RenameIndex(boolean ifExists, Identifier index, Identifier name, Position position) implements Statement {}

    /** {@code ALTER INDEX index SET (…)}. */
    record AlterIndex(boolean ifExists, Identifier index, List<Option> options, Position position)
            implements Statement {
        public AlterIndex {
            options = List.copyOf(options);
        }
    }

    /** {@code CHECK TABLE table}. */
    record CheckTable(Identifier table, Position position) implements Statement {}

    /** CHECK VIEW, or with {@code repairs} REPAIR VIEW. */
    record CheckView(boolean repairs, List<Hint> hints, Identifier view, Optional<Expression> where, Position position)
            implements Statement {
        public CheckView {
            hints = List.copyOf(hints);
        }
    }

    /** ANALYZE of some tables, or of all if it names none. */
    record Analyze(List<Identifier> tables, Position position) implements Statement {
        public Analyze {
            tables = List.copyOf(tables);
        }
    }

    /** A statement of a dump that has nothing to act on, as it was written. */
    record WithoutEffect(String text, Optional<String> reason, Position position) implements Statement {}

    /**
     * CREATE VIEW.
     *
     * @param columns their names; empty leaves them to the query
     */
    record CreateView(
            boolean orReplace,
            boolean isTemporary,
            boolean ifNotExists,
            Identifier view,
            List<Identifier> columns,
            Query query,
            Optional<ViewRules> rules,
            boolean checksWrites,
            Position position)
            implements Statement {
        public CreateView {
            columns = List.copyOf(columns);
        }
    }

    /** CREATE, ALTER, DROP or COMMENT with the words MATERIALIZED VIEW, as the statement that has the word TABLE in their place. */
    record OfMaterializedView(Statement ofTable, Position position) implements Statement {}

    /** {@code REFRESH MATERIALIZED VIEW CONCURRENTLY view WITH NO DATA}. */
    record RefreshView(boolean isConcurrent, Identifier view, boolean withData, Position position)
            implements Statement {}

    record RenameView(boolean ifExists, Identifier view, Identifier name, Position position) implements Statement {}

    /** One DROP of several indexes, views or sequences. */
    record DropSeveral(List<Statement> drops, Position position) implements Statement {
        public DropSeveral {
            drops = List.copyOf(drops);
        }
    }

    record DropView(boolean ifExists, Identifier view, boolean cascades, Position position) implements Statement {}

    record CreateSequence(boolean ifNotExists, Identifier sequence, Numbering numbering, Position position)
            implements Statement {}

    record AlterSequence(boolean ifExists, Identifier sequence, Numbering numbering, Position position)
            implements Statement {}

    record RenameSequence(boolean ifExists, Identifier sequence, Identifier name, Position position)
            implements Statement {}

    record DropSequence(boolean ifExists, Identifier sequence, boolean cascades, Position position)
            implements Statement {}

    /** A statement that creates, changes or drops an enum or a domain. */
    sealed interface OfTypes extends Statement {}

    record CreateEnum(Identifier type, List<Expression.StringLiteral> labels, Position position) implements OfTypes {
        public CreateEnum {
            labels = List.copyOf(labels);
        }
    }

    /** CREATE DOMAIN, which is written as the declaration of a column is. */
    record CreateDomain(ColumnDeclaration declaration, Position position) implements OfTypes {}

    /** {@code ALTER TYPE type ADD VALUE label}, with BEFORE or AFTER if it has a neighbour. */
    record AddLabel(
            Identifier type,
            boolean ifNotExists,
            Expression.StringLiteral label,
            boolean isBefore,
            Optional<Expression.StringLiteral> neighbour,
            Position position)
            implements OfTypes {}

    record RenameLabel(
            Identifier type, Expression.StringLiteral label, Expression.StringLiteral newLabel, Position position)
            implements OfTypes {}

    /** ALTER DOMAIN. Its change is that of a column with the name of the domain, or that of a check. */
    record AlterDomain(Identifier domain, Alteration change, Position position) implements OfTypes {}

    record RenameType(Identifier type, Identifier name, Position position) implements OfTypes {}

    record DropType(boolean ifExists, List<Identifier> types, boolean cascades, Position position) implements OfTypes {
        public DropType {
            types = List.copyOf(types);
        }
    }

    // ---- everything else ----

    /** Asks for the plan of a statement. Its idle options are those of PostgreSQL, such as {@code COSTS FALSE}, which change no plan. */
    record Explain(
            boolean analyze, ExplainFormat format, List<String> idleOptions, Statement statement, Position position)
            implements Statement {
        public Explain {
            idleOptions = List.copyOf(idleOptions);
        }
    }

    enum ExplainFormat {
        TEXT,
        JSON,
        XML
    }

    /**
     * SHOW TABLES.
     *
     * @param like a pattern of SHOW TABLES LIKE
     */
    record ShowTables(Optional<String> like, Position position) implements Statement {}

    /**
     * SHOW INDEXES.
     *
     * @param table absent for the indexes of all tables
     */
    record ShowIndexes(Optional<Identifier> table, Position position) implements Statement {}

    /**
     * SHOW VIEWS.
     *
     * @param like a pattern of SHOW VIEWS LIKE
     */
    record ShowViews(Optional<String> like, Position position) implements Statement {}

    /**
     * SHOW FUNCTIONS.
     *
     * @param like a pattern of names, in any case
     */
    record ShowFunctions(Optional<String> like, Position position) implements Statement {}

    /** SHOW CREATE TABLE, of a view too. */
    record ShowCreateTable(Identifier table, Position position) implements Statement {}

    record ShowCreateView(Identifier view, Position position) implements Statement {}

    /** {@code SHOW JOBS}, or {@code SHOW JOB name} for the conflicts of one. */
    record ShowJobs(Optional<Identifier> job, Position position) implements Statement {}

    record UndoJob(List<Hint> hints, Identifier job, Position position) implements Statement {}

    record DropJob(boolean ifExists, Identifier job, Position position) implements Statement {}

    record ShowSequences(Position position) implements Statement {}

    /** CREATE DATABASE. The value of each option is a text. */
    record CreateDatabase(boolean ifNotExists, Identifier database, List<Option> options, Position position)
            implements Statement {
        public CreateDatabase {
            options = List.copyOf(options);
        }
    }

    /**
     * ALTER DATABASE with SET or RESET.
     *
     * @param database empty for IF EMPTY, which means that of the connection
     * @param setting empty for RESET ALL
     */
    record AlterDatabase(Optional<String> database, Optional<SettingValue> setting, Position position)
            implements Statement {}

    /** DROP DATABASE, which may end the sessions of that database first. */
    record DropDatabase(boolean ifExists, Identifier database, boolean forces, Position position)
            implements Statement {}

    /** {@code SHOW BACKUPS FROM table}. */
    record ShowBackups(Optional<Identifier> table, Position position) implements Statement {}

    /** {@code SHOW CAPACITY} and the other reports; without a table, of all. {@code SHOW NODES} has none. */
    record ShowReport(TableReport view, Optional<Identifier> table, Position position) implements Statement {}

    /** What {@link ShowReport} shows; the names are its words. */
    enum TableReport {
        CAPACITY,
        HOT_KEYS,
        SCALING,
        STATISTICS,
        REPLICAS,
        MIRRORS,
        PARTITIONS,
        NODES,
        ENTITIES
    }

    /** {@code BACKUP TABLE t AS 'name'}, or without a table {@code BACKUP DATABASE}. */
    record CreateBackup(Optional<Identifier> table, Optional<String> name, Position position) implements Statement {}

    /** {@code DROP BACKUP 'name'}. */
    record DropBackup(boolean ifExists, String name, Position position) implements Statement {}

    /**
     * {@code RESTORE TABLE source AS target, ..}, with {@code AT TIMESTAMP time} or {@code FROM BACKUP 'name'}.
     *
     * @param backup empty without FROM BACKUP; the empty text if no name follows it
     */
    record Restore(List<RestoredTable> tables, Optional<Expression> time, Optional<String> backup, Position position)
            implements Statement {
        public Restore {
            tables = List.copyOf(tables);
        }
    }

    /** {@code source AS target} in a RESTORE. */
    record RestoredTable(Identifier source, Identifier target) {}

    record Describe(Identifier table, Position position) implements Statement {}

    record Begin(Optional<Boolean> readOnly, Optional<IsolationLevel> isolation, Position position)
            implements Statement {}

    /** SET TRANSACTION. */
    record SetTransaction(Optional<Boolean> readOnly, Optional<IsolationLevel> isolation, Position position)
            implements Statement {}

    /** SET CONSTRAINTS. ALL has no names. */
    record SetConstraints(List<Identifier> names, boolean defers, Position position) implements Statement {
        public SetConstraints {
            names = List.copyOf(names);
        }
    }

    /** The level after ISOLATION LEVEL. */
    enum IsolationLevel {
        READ_UNCOMMITTED,
        READ_COMMITTED,
        REPEATABLE_READ,
        SERIALIZABLE
    }

    record Commit(boolean chains, Position position) implements Statement {}

    record Rollback(boolean chains, Position position) implements Statement {}

    record Savepoint(Identifier name, Position position) implements Statement {}

    record RollbackTo(Identifier name, Position position) implements Statement {}

    record ReleaseSavepoint(Identifier name, Position position) implements Statement {}

    /** A text that has only comments, with which clients test a connection. */
    record Empty(Position position) implements Statement {}
}
