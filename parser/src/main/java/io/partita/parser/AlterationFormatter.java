package io.partita.parser;

import io.partita.parser.syntax.Alteration;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Statement;
import java.util.Optional;

/** The changes of ALTER TABLE. */
final class AlterationFormatter {
    private static final Dispatch<AlterationFormatter, Alteration> CASES =
            others(columns(Dispatch.over(Alteration.class))).complete();

    private final Formatters formatters;
    private final DefinitionFormatter definitions;
    private final SqlText sql;

    AlterationFormatter(Formatters formatters) {
        this.formatters = formatters;
        this.definitions = formatters.definitions();
        this.sql = formatters.text();
    }

    private static Dispatch<AlterationFormatter, Alteration> columns(Dispatch<AlterationFormatter, Alteration> cases) {
        return cases.on(Alteration.AddColumn.class, (f, add) -> {
                    f.sql.add("ADD COLUMN ").addIf(add.ifNotExists(), "IF NOT EXISTS ");
                    f.column(add.column(), add.place());
                })
                .on(Alteration.RedeclareColumn.class, (f, change) -> {
                    f.sql.add("CHANGE COLUMN ").name(change.column()).add(" ");
                    f.column(change.declaration(), change.place());
                })
                .on(
                        Alteration.DropColumn.class,
                        (f, drop) -> f.sql.add("DROP COLUMN ")
                                .addIf(drop.ifExists(), "IF EXISTS ")
                                .name(drop.column())
                                .addIf(drop.cascades(), " CASCADE"))
                .on(
                        Alteration.RenameColumn.class,
                        (f, rename) -> f.sql.add("RENAME COLUMN ")
                                .name(rename.column())
                                .add(" TO ")
                                .name(rename.name()))
                .on(
                        Alteration.DropExpression.class,
                        (f, drop) ->
                                f.alter(drop.column()).add(" DROP EXPRESSION").addIf(drop.ifExists(), " IF EXISTS"))
                .on(Alteration.ChangeType.class, AlterationFormatter::changeType)
                .on(Alteration.SetDefault.class, (f, set) -> {
                    f.alter(set.column()).add(set.value().isPresent() ? " SET" : " DROP DEFAULT");
                    set.value().ifPresent(f.definitions::defaultValue);
                })
                .on(
                        Alteration.SetNotNull.class,
                        (f, set) -> f.alter(set.column()).add(set.notNull() ? " SET NOT NULL" : " DROP NOT NULL"))
                .on(Alteration.SetIdentity.class, (f, set) -> {
                    f.alter(set.column()).add(set.identity().isPresent() ? " ADD" : " DROP IDENTITY");
                    set.identity().ifPresent(f.definitions::identity);
                })
                .on(
                        Alteration.RestartIdentity.class,
                        (f, restart) -> f.alter(restart.column()).add(" RESTART WITH " + restart.next()));
    }

    private static Dispatch<AlterationFormatter, Alteration> others(Dispatch<AlterationFormatter, Alteration> cases) {
        return cases.on(Alteration.AddConstraint.class, (f, add) -> {
                    f.sql.add("ADD ");
                    new ConstraintFormatter(f.formatters).constraint(add.constraint(), true, add.ifNotExists());
                })
                .on(Alteration.DropConstraint.class, (f, drop) -> {
                    drop.name()
                            .ifPresentOrElse(
                                    name -> f.sql.add("DROP CONSTRAINT ")
                                            .addIf(drop.ifExists(), "IF EXISTS ")
                                            .name(name),
                                    () -> f.sql.add("DROP PRIMARY KEY"));
                    f.sql.addIf(drop.cascades(), " CASCADE");
                })
                .on(
                        Alteration.ChangeReplica.class,
                        (f, change) -> f.sql.add(change.adds() ? "ADD REPLICA " : "DROP REPLICA ")
                                .string(change.region()))
                .on(
                        Alteration.RenameConstraint.class,
                        (f, rename) -> f.sql.add("RENAME CONSTRAINT ")
                                .name(rename.constraint())
                                .add(" TO ")
                                .name(rename.name()))
                .on(
                        Alteration.ValidateConstraint.class,
                        (f, validate) -> f.sql.add("VALIDATE CONSTRAINT ").name(validate.constraint()))
                .on(Alteration.AdoptIndex.class, (f, adopt) -> {
                    f.sql.add("ADD");
                    adopt.name().ifPresent(name -> f.sql.add(" CONSTRAINT ").name(name));
                    f.sql.add(adopt.isPrimary() ? " PRIMARY KEY" : " UNIQUE")
                            .add(" USING INDEX ")
                            .name(adopt.index());
                })
                .on(
                        Alteration.SetTiming.class,
                        (f, set) -> f.sql.add("ALTER CONSTRAINT ")
                                .name(set.constraint())
                                .add(" " + set.timing().words()))
                .on(
                        Alteration.SwitchTriggers.class,
                        (f, change) -> f.sql.add(change.enables() ? "ENABLE" : "DISABLE")
                                .add(" TRIGGER ALL"))
                .on(Alteration.AddIndex.class, (f, add) -> {
                    f.sql.add("ADD ");
                    f.definitions.index(add.index());
                })
                .on(
                        Alteration.DropTableIndex.class,
                        (f, drop) -> f.sql.add("DROP INDEX ")
                                .addIf(drop.ifExists(), "IF EXISTS ")
                                .name(drop.index()))
                .on(Alteration.SetIndexOptions.class, (f, set) -> {
                    f.sql.add("ALTER INDEX ").name(set.index()).add(" SET ");
                    f.definitions.options(set.options());
                })
                .on(Alteration.SetOptions.class, (f, set) -> {
                    f.sql.add("SET ");
                    f.definitions.options(set.options());
                })
                .on(
                        Alteration.RenameTo.class,
                        (f, rename) -> f.sql.add("RENAME TO ").name(rename.name()))
                .on(Alteration.NextNumber.class, (f, option) -> f.sql.add("AUTO_INCREMENT = " + option.next()))
                .on(
                        Alteration.SetComment.class,
                        (f, option) -> f.sql.add("COMMENT = ").string(option.text()))
                .on(Alteration.WithoutEffect.class, (f, option) -> f.sql.add(option.text()));
    }

    void alteration(Alteration alteration) {
        CASES.run(this, alteration);
    }

    private SqlText alter(Identifier column) {
        return sql.add("ALTER COLUMN ").name(column);
    }

    private void changeType(Alteration.ChangeType change) {
        alter(change.column()).add(" SET DATA TYPE ").type(change.type());
        change.using().ifPresent(value -> {
            sql.add(" USING ");
            formatters.expressions().expression(value);
        });
    }

    private void column(Statement.ColumnDeclaration column, Optional<Alteration.Place> place) {
        definitions.column(column);
        place.ifPresent(given ->
                given.after().ifPresentOrElse(other -> sql.add(" AFTER ").name(other), () -> sql.add(" FIRST")));
    }
}
