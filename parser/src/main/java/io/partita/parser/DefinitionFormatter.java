package io.partita.parser;

import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Statement;
import io.partita.parser.syntax.Statement.AddColumn;
import io.partita.parser.syntax.Statement.AddIndex;
import io.partita.parser.syntax.Statement.AlterTable;
import io.partita.parser.syntax.Statement.Alteration;
import io.partita.parser.syntax.Statement.ColumnDeclaration;
import io.partita.parser.syntax.Statement.CreateIndex;
import io.partita.parser.syntax.Statement.CreateSequence;
import io.partita.parser.syntax.Statement.CreateTable;
import io.partita.parser.syntax.Statement.CreateView;
import io.partita.parser.syntax.Statement.DropColumn;
import io.partita.parser.syntax.Statement.DropIndex;
import io.partita.parser.syntax.Statement.DropNotNull;
import io.partita.parser.syntax.Statement.DropTableIndex;
import io.partita.parser.syntax.Statement.IndexColumn;
import io.partita.parser.syntax.Statement.IndexDeclaration;
import io.partita.parser.syntax.Statement.IndexKind;
import io.partita.parser.syntax.Statement.KeyConstraint;
import io.partita.parser.syntax.Statement.KeyRole;
import io.partita.parser.syntax.Statement.Numbering;
import io.partita.parser.syntax.Statement.Option;
import io.partita.parser.syntax.Statement.ProjectionClause;
import io.partita.parser.syntax.Statement.RenameTo;
import io.partita.parser.syntax.Statement.SetDefault;
import io.partita.parser.syntax.Statement.SetOptions;
import java.util.List;

/** The statements that define tables, indexes and views. */
final class DefinitionFormatter {
    private static final Dispatch<DefinitionFormatter, Alteration> ALTERATIONS =
            Dispatch.<DefinitionFormatter, Alteration>over(Alteration.class)
                    .on(AddColumn.class, (f, add) -> {
                        f.sql.add("ADD COLUMN ");
                        f.column(add.column());
                    })
                    .on(DropColumn.class, (f, drop) -> f.sql.add("DROP COLUMN ").name(drop.column()))
                    .on(AddIndex.class, (f, add) -> {
                        f.sql.add("ADD ");
                        f.index(add.index());
                    })
                    .on(
                            DropTableIndex.class,
                            (f, drop) -> f.sql.add("DROP INDEX ").name(drop.index()))
                    .on(SetOptions.class, (f, set) -> {
                        f.sql.add("SET ");
                        f.options(set.options());
                    })
                    .on(Statement.SetIndexOptions.class, (f, set) -> {
                        f.sql.add("ALTER INDEX ").name(set.index()).add(" SET ");
                        f.options(set.options());
                    })
                    .on(RenameTo.class, (f, rename) -> f.sql.add("RENAME TO ").name(rename.name()))
                    .on(
                            KeyConstraint.class,
                            (f, key) -> f.sql.add(key.primary() ? "ADD PRIMARY KEY" : "ADD UNIQUE")
                                    .columns(key.columns()))
                    .on(SetDefault.class, (f, set) -> {
                        f.sql.add("ALTER COLUMN ")
                                .name(set.column())
                                .add(set.value().isPresent() ? " SET" : " DROP DEFAULT");
                        set.value().ifPresent(f::defaultValue);
                    })
                    .on(
                            DropNotNull.class,
                            (f, drop) -> f.sql.add("ALTER COLUMN ")
                                    .name(drop.column())
                                    .add(" DROP NOT NULL"))
                    .complete();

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
        sql.list(table.columns(), this::column);
        if (!table.primaryKey().isEmpty()) {
            separate(start);
            sql.add("PRIMARY KEY").columns(table.primaryKey());
        }
        for (KeyConstraint unique : table.uniqueKeys()) {
            separate(start);
            sql.add("UNIQUE").columns(unique.columns());
        }
        for (IndexDeclaration index : table.indexes()) {
            separate(start);
            index(index);
        }
        sql.add(")");
        with(table.options());
    }

    private void separate(int start) {
        sql.addIf(sql.length() > start, ", ");
    }

    private void column(ColumnDeclaration column) {
        sql.name(column.name()).add(" ").type(column.type());
        column.key().ifPresent(this::keyRole);
        sql.addIf(column.unique(), " UNIQUE").addIf(column.notNull(), " NOT NULL");
        column.defaultValue().ifPresent(this::defaultValue);
        column.identity()
                .ifPresent(identity -> sql.add(" GENERATED " + (identity.always() ? "ALWAYS" : "BY DEFAULT")
                        + " AS IDENTITY (" + text(identity.numbering()) + ")"));
    }

    private void defaultValue(Expression value) {
        sql.add(" DEFAULT ");
        formatters.expressions().expression(value, Strength.SIGN);
    }

    private static String text(Numbering numbering) {
        return "START WITH " + numbering.start() + " INCREMENT BY " + numbering.increment();
    }

    private void keyRole(KeyRole role) {
        sql.add(" ").add(role.name().replace('_', ' '));
    }

    private void index(IndexDeclaration index) {
        kind(index.kind());
        sql.add("INDEX ").name(index.name());
        body(index);
    }

    private void kind(IndexKind kind) {
        sql.addIf(kind != IndexKind.DEFAULT, kind + " ");
    }

    private void body(IndexDeclaration index) {
        sql.add(" (").list(index.columns(), this::indexColumn).add(")");
        index.projection().ifPresent(this::projection);
        with(index.options());
    }

    private void indexColumn(IndexColumn column) {
        sql.name(column.name());
        column.type().ifPresent(type -> sql.add(" ").type(type));
        column.key().ifPresent(this::keyRole);
    }

    private void projection(ProjectionClause projection) {
        sql.add(" PROJECTION " + projection.kind()).columns(projection.included());
    }

    private void with(List<Option> options) {
        if (!options.isEmpty()) {
            sql.add(" WITH ");
            options(options);
        }
    }

    private void options(List<Option> options) {
        sql.add("(").list(options, option -> {
            sql.name(option.name()).add(" = ");
            formatters.expressions().expression(option.value(), Strength.SIGN);
        });
        sql.add(")");
    }

    void createIndex(CreateIndex create) {
        sql.add("CREATE ").addIf(create.unique(), "UNIQUE ");
        kind(create.index().kind());
        sql.add("INDEX ").addIf(create.ifNotExists(), "IF NOT EXISTS ");
        sql.name(create.index().name()).add(" ON ").name(create.table());
        body(create.index());
    }

    void dropIndex(DropIndex drop) {
        sql.add("DROP INDEX ").addIf(drop.ifExists(), "IF EXISTS ");
        sql.name(drop.index());
        drop.table().ifPresent(table -> sql.add(" ON ").name(table));
    }

    void alterTable(AlterTable alter) {
        sql.add("ALTER TABLE ").name(alter.table()).add(" ");
        sql.list(alter.alterations(), alteration -> ALTERATIONS.run(this, alteration));
    }

    void comment(Statement.Comment comment) {
        sql.add(comment.column().isPresent() ? "COMMENT ON COLUMN " : "COMMENT ON TABLE ")
                .name(comment.table());
        comment.column().ifPresent(column -> sql.add(".").name(column));
        sql.add(" IS ");
        comment.text().ifPresentOrElse(sql::string, () -> sql.add("NULL"));
    }

    void createView(CreateView create) {
        sql.add("CREATE ").addIf(create.orReplace(), "OR REPLACE ").add("VIEW ");
        sql.addIf(create.ifNotExists(), "IF NOT EXISTS ");
        sql.name(create.view()).columns(create.columns()).add(" AS ");
        formatters.queries().query(create.query());
    }

    void createSequence(CreateSequence create) {
        sql.add("CREATE SEQUENCE ").addIf(create.ifNotExists(), "IF NOT EXISTS ");
        sql.name(create.sequence()).add(" " + text(create.numbering()));
    }
}
