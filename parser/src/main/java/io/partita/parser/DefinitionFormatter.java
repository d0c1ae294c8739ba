package io.partita.parser;

import io.partita.parser.syntax.ConstraintClause;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Statement;
import io.partita.parser.syntax.Statement.AlterTable;
import io.partita.parser.syntax.Statement.ColumnDeclaration;
import io.partita.parser.syntax.Statement.CreateIndex;
import io.partita.parser.syntax.Statement.CreateSequence;
import io.partita.parser.syntax.Statement.CreateTable;
import io.partita.parser.syntax.Statement.CreateView;
import io.partita.parser.syntax.Statement.DropIndex;
import io.partita.parser.syntax.Statement.IndexColumn;
import io.partita.parser.syntax.Statement.IndexDeclaration;
import io.partita.parser.syntax.Statement.IndexKind;
import io.partita.parser.syntax.Statement.KeyRole;
import io.partita.parser.syntax.Statement.Numbering;
import io.partita.parser.syntax.Statement.Option;
import io.partita.parser.syntax.Statement.ProjectionClause;
import io.partita.parser.syntax.ViewRules;
import java.util.List;

/** The statements that define tables, indexes and views. */
final class DefinitionFormatter {
    private final Formatters formatters;
    private final SqlText sql;

    DefinitionFormatter(Formatters formatters) {
        this.formatters = formatters;
        this.sql = formatters.text();
    }

    void createTable(CreateTable table) {
        sql.add("CREATE TABLE ")
                .addIf(table.ifNotExists(), "IF NOT EXISTS ")
                .name(table.table())
                .add(" (");
        int start = sql.length();
        for (int place = 0; place <= table.columns().size(); place++) {
            for (Statement.LikeTable like : table.likes()) {
                if (like.place() == place) {
                    separate(start);
                    sql.add("LIKE ").name(like.table());
                    like.included().stream().sorted().forEach(part -> sql.add(" INCLUDING " + part));
                }
            }
            if (place < table.columns().size()) {
                separate(start);
                column(table.columns().get(place));
            }
        }
        for (ConstraintClause constraint : table.constraints()) {
            separate(start);
            new ConstraintFormatter(formatters).constraint(constraint, true, false);
        }
        for (IndexDeclaration index : table.indexes()) {
            separate(start);
            index(index);
        }
        sql.add(")")
                .addIf(!table.following().isEmpty(), " ")
                .list(table.following(), new AlterationFormatter(formatters)::alteration);
        with(table.options());
    }

    void createTableAs(Statement.CreateTableAs table) {
        sql.add("CREATE TABLE ")
                .addIf(table.ifNotExists(), "IF NOT EXISTS ")
                .name(table.table())
                .columns(table.columns());
        with(table.options());
        sql.add(" AS ");
        formatters.queries().query(table.query());
        sql.addIf(!table.withData(), " WITH NO DATA");
    }

    private void separate(int start) {
        sql.addIf(sql.length() > start, ", ");
    }

    void column(ColumnDeclaration column) {
        sql.name(column.name()).add(" ").type(column.type());
        column.key().ifPresent(this::keyRole);
        sql.addIf(column.notNull(), " NOT NULL");
        column.defaultValue().ifPresent(this::defaultValue);
        column.identity().ifPresent(this::identity);
        column.generated().ifPresent(value -> {
            sql.add(" GENERATED ALWAYS AS (");
            formatters.expressions().expression(value);
            sql.add(") STORED");
        });
        sql.addIf(column.stampsUpdates(), " ON UPDATE CURRENT_TIMESTAMP");
        column.comment().ifPresent(text -> sql.add(" COMMENT ").string(text));
        column.collations().forEach(collation -> sql.add(" " + collation.text()));
        for (ConstraintClause constraint : column.constraints()) {
            sql.add(" ");
            new ConstraintFormatter(formatters).constraint(constraint, false, false);
        }
    }

    void identity(Statement.Identity identity) {
        if (identity.generation() == Statement.Generation.AUTO_INCREMENT) {
            sql.add(" AUTO_INCREMENT");
            return;
        }
        sql.add(" GENERATED " + identity.generation().name().replace('_', ' ') + " AS IDENTITY");
        int start = sql.length();
        numbering(identity.numbering());
        if (sql.length() > start) {
            sql.parenthesize(start + 1);
        }
    }

    void defaultValue(Expression value) {
        sql.add(" DEFAULT ");
        formatters.expressions().expression(value, Strength.SIGN);
    }

    private void numbering(Numbering numbering) {
        numbering.start().ifPresent(number -> sql.add(" START WITH " + number));
        numbering.increment().ifPresent(number -> sql.add(" INCREMENT BY " + number));
        numbering.min().ifPresent(number -> sql.add(" MINVALUE " + number));
        numbering.max().ifPresent(number -> sql.add(" MAXVALUE " + number));
        numbering.cycles().ifPresent(cycles -> sql.add(cycles ? " CYCLE" : " NO CYCLE"));
        sql.addIf(
                numbering.restarts(),
                " RESTART"
                        + numbering.restart().map(number -> " WITH " + number).orElse(""));
        numbering.name().ifPresent(name -> sql.add(" SEQUENCE NAME ").name(name));
        for (int i = 0; i < numbering.owner().size(); i++) {
            sql.add(i == 0 ? " OWNED BY " : ".").name(numbering.owner().get(i));
        }
    }

    private void keyRole(KeyRole role) {
        sql.add(" ").add(role.name().replace('_', ' '));
    }

    void index(IndexDeclaration index) {
        kind(index.kind());
        sql.add("INDEX");
        index.name().ifPresent(name -> sql.add(" ").name(name));
        body(index);
    }

    private void kind(IndexKind kind) {
        sql.addIf(kind != IndexKind.DEFAULT, kind + " ");
    }

    private void body(IndexDeclaration index) {
        index.method().ifPresent(method -> sql.add(" USING " + method));
        sql.add(" (").list(index.columns(), this::indexColumn).add(")");
        index.projection().ifPresent(this::projection);
        sql.addIf(index.nullsAreEqual(), " NULLS NOT DISTINCT");
        with(index.options());
        index.where().ifPresent(where -> {
            sql.add(" WHERE ");
            formatters.expressions().expression(where);
        });
    }

    private void indexColumn(IndexColumn column) {
        if (column.value() instanceof Expression.PathExpression path
                && path.steps().isEmpty()) {
            sql.name(path.root());
        } else {
            sql.add("(");
            formatters.expressions().expression(column.value());
            sql.add(")");
        }
        column.type().ifPresent(type -> sql.add(" ").type(type));
        column.key().ifPresent(this::keyRole);
        column.order().ifPresent(order -> sql.add(" ").add(order));
    }

    private void projection(ProjectionClause projection) {
        boolean isOfPostgresql = projection.kind() == Statement.ProjectionKind.ALL
                && !projection.included().isEmpty();
        sql.add(isOfPostgresql ? " INCLUDE" : " PROJECTION " + projection.kind())
                .columns(projection.included());
    }

    private void with(List<Option> options) {
        if (!options.isEmpty()) {
            sql.add(" WITH ");
            options(options);
        }
    }

    void options(List<Option> options) {
        sql.add("(").list(options, option -> {
            sql.name(option.name()).add(" = ");
            formatters.expressions().expression(option.value(), Strength.SIGN);
        });
        sql.add(")");
    }

    void createIndex(CreateIndex create) {
        sql.add("CREATE ").addIf(create.unique(), "UNIQUE ");
        kind(create.index().kind());
        sql.add("INDEX ").addIf(create.concurrently(), "CONCURRENTLY ").addIf(create.ifNotExists(), "IF NOT EXISTS ");
        create.index().name().ifPresent(name -> sql.name(name).add(" "));
        sql.add("ON ").name(create.table());
        body(create.index());
    }

    void dropIndex(DropIndex drop) {
        sql.add("DROP INDEX ").addIf(drop.ifExists(), "IF EXISTS ");
        sql.name(drop.index());
        drop.table().ifPresent(table -> sql.add(" ON ").name(table));
    }

    void alterTable(AlterTable alter) {
        sql.add("ALTER TABLE ")
                .addIf(alter.ifExists(), "IF EXISTS ")
                .name(alter.table())
                .add(" ");
        sql.list(alter.alterations(), new AlterationFormatter(formatters)::alteration);
    }

    void comment(Statement.Comment comment) {
        comment.constraint()
                .ifPresentOrElse(
                        name -> sql.add("COMMENT ON CONSTRAINT ").name(name).add(" ON "),
                        () -> sql.add(comment.column().isPresent() ? "COMMENT ON COLUMN " : "COMMENT ON TABLE "));
        sql.name(comment.table());
        comment.column().ifPresent(column -> sql.add(".").name(column));
        sql.add(" IS ");
        comment.text().ifPresentOrElse(sql::string, () -> sql.add("NULL"));
    }

    void createView(CreateView create) {
        sql.add("CREATE ")
                .addIf(create.orReplace(), "OR REPLACE ")
                .addIf(create.isTemporary(), "TEMPORARY ")
                .add("VIEW ");
        sql.addIf(create.ifNotExists(), "IF NOT EXISTS ");
        sql.name(create.view()).columns(create.columns()).add(" AS ");
        formatters.queries().query(create.query());
        create.rules().ifPresent(rules -> {
            sql.add(" WITH RULES (");
            for (int place = 0; place < rules.rules().size(); place++) {
                sql.addIf(place > 0, ", ");
                rule(rules.rules().get(place));
            }
            sql.add(")");
        });
        sql.addIf(create.checksWrites(), " WITH CHECK OPTION");
    }

    private void rule(ViewRules.Rule rule) {
        if (rule instanceof ViewRules.Equation equation) {
            sql.name(equation.attribute());
            after(" = ", equation.value());
            equation.when().ifPresent(condition -> after(" WHEN ", condition));
            sql.addIf(equation.isRelied(), " RELY");
        } else if (rule instanceof ViewRules.Typed typed) {
            sql.name(typed.column()).add(" ").type(typed.type());
        } else if (rule instanceof ViewRules.Given given) {
            sql.name(given.attribute());
            after(" " + given.purpose().words() + " ", given.value());
        } else if (rule instanceof ViewRules.Condition check) {
            after("CHECK (", check.condition());
            sql.add(")");
        } else {
            sql.name(((ViewRules.Unexplained) rule).attribute()).add(" UNEXPLAINED");
        }
    }

    void checkView(Statement.CheckView check) {
        sql.add(check.repairs() ? "REPAIR " : "CHECK ");
        formatters.queries().hints(check.hints());
        sql.add("VIEW ").name(check.view());
        check.where().ifPresent(condition -> after(" WHERE ", condition));
    }

    private void after(String words, Expression expression) {
        sql.add(words);
        formatters.expressions().expression(expression);
    }

    void createSequence(CreateSequence create) {
        sql.add("CREATE SEQUENCE ").addIf(create.ifNotExists(), "IF NOT EXISTS ");
        sql.name(create.sequence());
        numbering(create.numbering());
    }

    void rename(String kind, boolean ifExists, Identifier from, Identifier to) {
        sql.add("ALTER " + kind + " ")
                .addIf(ifExists, "IF EXISTS ")
                .name(from)
                .add(" RENAME TO ")
                .name(to);
    }

    void alterSequence(Statement.AlterSequence alter) {
        sql.add("ALTER SEQUENCE ").addIf(alter.ifExists(), "IF EXISTS ").name(alter.sequence());
        int start = sql.length();
        numbering(alter.numbering());
        sql.addIf(sql.length() == start, " NO CACHE");
    }

    void createDatabase(Statement.CreateDatabase create) {
        sql.add("CREATE DATABASE ")
                .addIf(create.ifNotExists(), "IF NOT EXISTS ")
                .name(create.database());
        create.options()
                .forEach(option ->
                        sql.add(" ").name(option.name()).add(" = " + StatementFormatter.format(option.value())));
    }
}
