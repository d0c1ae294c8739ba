package io.partita.parser;

import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Relation;
import io.partita.parser.syntax.Statement;
import io.partita.parser.syntax.Statement.ConflictOf;
import io.partita.parser.syntax.Statement.Delete;
import io.partita.parser.syntax.Statement.DoNothing;
import io.partita.parser.syntax.Statement.DoReplace;
import io.partita.parser.syntax.Statement.DoUpdate;
import io.partita.parser.syntax.Statement.Insert;
import io.partita.parser.syntax.Statement.InsertQuery;
import io.partita.parser.syntax.Statement.InsertRows;
import io.partita.parser.syntax.Statement.InsertSource;
import io.partita.parser.syntax.Statement.InsertValue;
import io.partita.parser.syntax.Statement.OnConflict;
import io.partita.parser.syntax.Statement.RemoveClause;
import io.partita.parser.syntax.Statement.Returning;
import io.partita.parser.syntax.Statement.SetClause;
import io.partita.parser.syntax.Statement.Update;
import io.partita.parser.syntax.Statement.UpdateClause;
import java.util.List;
import java.util.Optional;

/** The statements that write items. */
final class WriteFormatter {
    private static final Dispatch<WriteFormatter, InsertSource> SOURCES = Dispatch.<WriteFormatter, InsertSource>over(
                    InsertSource.class)
            .on(InsertValue.class, (f, source) -> f.clause(" VALUE ", source.value()))
            .on(InsertRows.class, WriteFormatter::rows)
            .on(InsertQuery.class, WriteFormatter::query)
            .complete();
    private static final Dispatch<WriteFormatter, OnConflict> CONFLICTS = Dispatch.<WriteFormatter, OnConflict>over(
                    OnConflict.class)
            .on(ConflictOf.class, WriteFormatter::conflictOf)
            .on(Statement.ConflictOn.class, WriteFormatter::conflictOn)
            .on(Statement.DoOverwrite.class, (f, overwrite) -> {})
            .on(DoNothing.class, (f, nothing) -> f.sql.add(" DO NOTHING"))
            .on(DoReplace.class, (f, replace) -> f.sql.add(" DO REPLACE"))
            .on(DoUpdate.class, WriteFormatter::doUpdate)
            .complete();

    private final Formatters formatters;
    private final SqlText sql;

    WriteFormatter(Formatters formatters) {
        this.formatters = formatters;
        this.sql = formatters.text();
    }

    private void clause(String words, Expression expression) {
        sql.add(words);
        formatters.expressions().expression(expression);
    }

    void insert(Insert insert) {
        OnConflict conflict = insert.onConflict().orElse(null);
        List<Expression> key = conflict instanceof ConflictOf of ? of.parts() : List.of();
        boolean isMerge = (conflict instanceof ConflictOf of ? of.action() : conflict) instanceof Statement.DoOverwrite;
        sql.add(isMerge ? "MERGE " : insert.kind().name() + " ");
        formatters.queries().hints(insert.hints());
        sql.add("INTO ").name(insert.table());
        insert.alias().ifPresent(alias -> sql.add(" AS ").name(alias));
        sql.columns(
                insert.source() instanceof InsertRows rows
                        ? rows.columns()
                        : insert.source() instanceof InsertQuery query ? query.columns() : List.of());
        if (isMerge && !key.isEmpty()) {
            sql.add(" KEY");
            parts(key);
        }
        sql.addIf(insert.overridesIdentity(), " OVERRIDING SYSTEM VALUE");
        SOURCES.run(this, insert.source());
        if (conflict != null && !isMerge) {
            sql.add(" ON CONFLICT");
            CONFLICTS.run(this, conflict);
        }
        insert.returning().ifPresent(this::returning);
    }

    private void rows(InsertRows rows) {
        if (rows.rows().get(0).elements().isEmpty()) {
            sql.add(" DEFAULT VALUES");
        } else {
            sql.add(" ");
            formatters.queries().rows(rows.rows());
        }
    }

    private void query(InsertQuery source) {
        sql.add(" ");
        formatters.queries().query(source.query());
    }

    private void conflictOn(Statement.ConflictOn conflict) {
        sql.add(" ON CONSTRAINT ").name(conflict.constraint());
        CONFLICTS.run(this, conflict.action());
    }

    void merge(Statement.Merge merge) {
        sql.add("MERGE ");
        formatters.queries().hints(merge.hints());
        sql.add("INTO ").name(merge.table());
        merge.alias().ifPresent(alias -> sql.add(" AS ").name(alias));
        boolean isJoin = merge.source() instanceof Relation.Join;
        sql.add(" USING ").addIf(isJoin, "(");
        formatters.relations().from(merge.source());
        sql.addIf(isJoin, ")");
        clause(" ON ", merge.on());
        merge.clauses().forEach(this::mergeClause);
    }

    private void mergeClause(Statement.MergeClause clause) {
        sql.add(clause.matched() ? " WHEN MATCHED" : " WHEN NOT MATCHED");
        clause.condition().ifPresent(condition -> clause(" AND ", condition));
        sql.add(clause.action() == Statement.MergeAction.NOTHING ? " THEN DO NOTHING" : " THEN " + clause.action());
        clauses(List.copyOf(clause.assignments()));
        clause.row().ifPresent(row -> {
            sql.columns(row.columns());
            rows(row);
        });
    }

    private void others(String word, Optional<Relation> relation) {
        relation.ifPresent(tables -> {
            sql.add(word);
            formatters.relations().from(tables);
        });
    }

    private void conflictOf(ConflictOf conflict) {
        parts(conflict.parts());
        conflict.condition().ifPresent(condition -> {
            sql.add(" WHERE ");
            formatters.expressions().expression(condition);
        });
        CONFLICTS.run(this, conflict.action());
    }

    private void parts(List<Expression> parts) {
        sql.add(" (").list(parts, formatters.expressions()::expression).add(")");
    }

    private void doUpdate(DoUpdate update) {
        sql.add(" DO UPDATE SET ").list(update.assignments(), this::assignment);
        update.where().ifPresent(where -> clause(" WHERE ", where));
    }

    private void assignment(SetClause set) {
        formatters.expressions().path(set.path());
        clause(" = ", set.value());
    }

    void update(Update update) {
        sql.add("UPDATE ");
        formatters.queries().hints(update.hints());
        sql.name(update.table());
        update.alias().ifPresent(alias -> sql.add(" AS ").name(alias));
        clauses(update.clauses());
        others(" FROM ", update.from());
        update.where().ifPresent(where -> clause(" WHERE ", where));
        update.returning().ifPresent(this::returning);
    }

    /** Neighbours of one kind share their word. */
    private void clauses(List<UpdateClause> clauses) {
        for (int i = 0; i < clauses.size(); i++) {
            UpdateClause clause = clauses.get(i);
            boolean again = i > 0 && clauses.get(i - 1).getClass() == clause.getClass();
            if (clause instanceof SetClause set) {
                sql.add(again ? ", " : " SET ");
                assignment(set);
            } else if (clause instanceof RemoveClause remove) {
                sql.add(again ? ", " : " REMOVE ");
                formatters.expressions().path(remove.path());
            }
        }
    }

    void delete(Delete delete) {
        sql.add("DELETE ");
        formatters.queries().hints(delete.hints());
        sql.add("FROM ").name(delete.table());
        delete.alias().ifPresent(alias -> sql.add(" AS ").name(alias));
        others(" USING ", delete.using());
        delete.where().ifPresent(where -> clause(" WHERE ", where));
        delete.returning().ifPresent(this::returning);
    }

    void copyFrom(Statement.CopyFrom copy) {
        sql.add("COPY ").name(copy.table()).columns(copy.columns()).add(" FROM STDIN");
        options(copy.options());
    }

    void copyTo(Statement.CopyTo copy) {
        sql.add("COPY ");
        if (copy.wholeTable().isPresent()) {
            sql.name(copy.wholeTable().get());
        } else {
            sql.add("(");
            formatters.queries().query(copy.query());
            sql.add(")");
        }
        sql.add(" TO STDOUT");
        options(copy.options());
    }

    private void options(List<Statement.CopyOption> options) {
        if (!options.isEmpty()) {
            sql.add(" (").list(options, this::option).add(")");
        }
    }

    private void option(Statement.CopyOption option) {
        sql.add(option.name()).columns(option.columns());
        option.value().ifPresent(value -> sql.add(" ").string(value));
    }

    private void returning(Returning returning) {
        sql.add(" RETURNING ");
        returning
                .image()
                .ifPresent(image -> sql.add(image.name().replace('_', ' ')).add(" "));
        formatters.queries().items(returning.items());
    }
}
