package io.partita.parser.internal.statement;

import io.partita.parser.internal.PartitaParser;
import io.partita.parser.internal.token.Source;
import io.partita.parser.syntax.Alteration;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The changes of ALTER TABLE. */
final class AlterationBuilder {
    private final Source source;
    private final Builders builders;
    private final PartitaParser.AlterationContext context;
    private final Position position;

    private AlterationBuilder(Source source, Builders builders, PartitaParser.AlterationContext context) {
        this.source = source;
        this.builders = builders;
        this.context = context;
        this.position = source.position(context);
    }

    /** The changes that one clause stands for. */
    static List<? extends Alteration> of(Source source, Builders builders, PartitaParser.AlterationContext context) {
        return new AlterationBuilder(source, builders, context).alterations();
    }

    private List<? extends Alteration> alterations() {
        if (context.DETACH() != null) {
            return List.of(new Alteration.DetachMirror(context.FORCE() != null, position));
        } else if (context.REPLICA() != null) {
            return List.of(new Alteration.ChangeReplica(
                    context.ADD() != null,
                    LiteralBuilder.unquote(source.text(context.STRING().getSymbol())),
                    position));
        }
        if (!context.constraintState().isEmpty()) {
            return List.of(timing());
        }
        return switch (context.start.getType()) {
            case PartitaParser.ENABLE, PartitaParser.DISABLE ->
                List.of(new Alteration.SwitchTriggers(context.ENABLE() != null, position));
            case PartitaParser.ADD -> additions();
            case PartitaParser.ALTER ->
                context.columnChange() == null
                        ? List.of(new Alteration.SetIndexOptions(
                                name(0), builders.definitions().options(context.option()), position))
                        : changes(name(0), context.columnChange());
            case PartitaParser.MODIFY, PartitaParser.CHANGE -> {
                Statement.ColumnDeclaration column = builders.columns().column(context.columnDeclaration(0));
                yield List.of(new Alteration.RedeclareColumn(
                        context.CHANGE() == null ? column.name() : name(0), column, place(), position));
            }
            case PartitaParser.DROP -> removals();
            case PartitaParser.VALIDATE -> List.of(new Alteration.ValidateConstraint(name(0), position));
            case PartitaParser.SET ->
                List.of(new Alteration.SetOptions(builders.definitions().options(context.option()), position));
            case PartitaParser.RESET_OPTIONS -> List.of(reset());
            case PartitaParser.RENAME -> List.of(renaming());
            default ->
                context.foreignOption().stream()
                        .map(builders.definitions()::tableOption)
                        .toList();
        };
    }

    static boolean isStorageOption(String name) {
        return name.matches("(?i)fillfactor|autovacuum_\\w+");
    }

    private Alteration reset() {
        for (PartitaParser.IdentifierContext option : context.identifier()) {
            if (!isStorageOption(option.getText())) {
                throw source.failure(
                        option.start, "RESET takes only PostgreSQL's storage options; change this one with SET");
            }
        }
        return builders.definitions().withoutEffect(context);
    }

    private Identifier name(int place) {
        return builders.names().name(context.identifier(place));
    }

    private List<? extends Alteration> additions() {
        if (context.adopted != null) {
            return List.of(new Alteration.AdoptIndex(
                    Optional.ofNullable(context.named).map(builders.names()::name),
                    context.PRIMARY() != null,
                    builders.names().name(context.adopted),
                    position));
        } else if (context.tableConstraint() != null) {
            return List.of(new Alteration.AddConstraint(
                    context.tableConstraint().ifNotExists() != null,
                    builders.constraints().ofTable(context.tableConstraint()),
                    position));
        } else if (context.indexDeclaration() != null) {
            return List.of(
                    new Alteration.AddIndex(builders.indexes().declaration(context.indexDeclaration()), position));
        }
        return context.columnDeclaration().stream()
                .map(column -> new Alteration.AddColumn(
                        context.ifNotExists() != null, builders.columns().column(column), place(), position))
                .toList();
    }

    private Optional<Alteration.Place> place() {
        return Optional.ofNullable(context.place())
                .map(place -> new Alteration.Place(
                        Optional.ofNullable(place.identifier()).map(builders.names()::name)));
    }

    private Alteration timing() {
        for (PartitaParser.ConstraintStateContext state : context.constraintState()) {
            if (state.DEFERRABLE() == null && state.INITIALLY() == null) {
                throw source.unsupported(
                        state.start,
                        "ALTER CONSTRAINT changes only whether a key is deferred; drop the constraint, and add it again");
            }
        }
        return new Alteration.SetTiming(name(0), builders.constraints().timing(context.constraintState()), position);
    }

    private List<? extends Alteration> removals() {
        boolean ifExists = context.ifExists() != null;
        boolean cascades = DefinitionBuilder.dependents(context.dependents()) == Statement.Dependents.CASCADE;
        if (context.PRIMARY() != null) {
            return List.of(new Alteration.DropConstraint(false, Optional.empty(), cascades, position));
        } else if (context.CONSTRAINT() != null || context.FOREIGN() != null || context.CHECK() != null) {
            return List.of(new Alteration.DropConstraint(ifExists, Optional.of(name(0)), cascades, position));
        }
        return context.INDEX() != null || context.KEY() != null
                ? List.of(new Alteration.DropTableIndex(ifExists, name(0), position))
                : builders
                        .names()
                        .names(
                                context.columnNames() == null
                                        ? context.identifier()
                                        : context.columnNames().identifier())
                        .stream()
                        .map(column -> new Alteration.DropColumn(ifExists, column, cascades, position))
                        .toList();
    }

    private Alteration renaming() {
        if (context.identifier().size() == 1) {
            return new Alteration.RenameTo(name(0), position);
        }
        return context.CONSTRAINT() != null || context.INDEX() != null || context.KEY() != null
                ? new Alteration.RenameConstraint(name(0), name(1), position)
                : new Alteration.RenameColumn(name(0), name(1), position);
    }

    private List<Alteration> changes(Identifier column, PartitaParser.ColumnChangeContext change) {
        if (change.columnType() != null) {
            return typeChange(column, change);
        } else if (change.GENERATED() != null) {
            return List.of(new Alteration.SetGeneration(column, change.ALWAYS() != null, position));
        } else if (change.DEFAULT() != null) {
            return List.of(new Alteration.SetDefault(
                    column,
                    Optional.ofNullable(change.arithmetic()).map(builders.expressions()::arithmetic),
                    position));
        } else if (change.NULL() != null) {
            return List.of(new Alteration.SetNotNull(column, change.SET() != null && change.NOT() != null, position));
        } else if (change.EXPRESSION() != null) {
            return List.of(new Alteration.DropExpression(change.ifExists() != null, column, position));
        } else if (change.RESTART() != null) {
            return List.of(new Alteration.RestartIdentity(
                    column, Optional.ofNullable(change.signedInteger()).map(builders.numberings()::number), position));
        }
        return List.of(
                change.RENAME() != null
                        ? new Alteration.RenameColumn(column, builders.names().name(change.identifier()), position)
                        : new Alteration.SetIdentity(
                                column,
                                Optional.ofNullable(change.identity()).map(builders.columns()::identity),
                                position));
    }

    private List<Alteration> typeChange(Identifier column, PartitaParser.ColumnChangeContext change) {
        List<Alteration> changes = new ArrayList<>();
        changes.add(new Alteration.ChangeType(
                column,
                builders.columns().type(change.columnType()),
                Optional.ofNullable(change.expression()).map(builders.expressions()::expression),
                position));
        builders.columns()
                .implied(column, change.columnType())
                .forEach(check -> changes.add(new Alteration.AddConstraint(false, check, position)));
        if (change.collation() != null) {
            changes.add(builders.definitions().withoutEffect(change.collation()));
        } else if (change.NULL() != null) {
            changes.add(new Alteration.SetNotNull(column, change.NOT() != null, position));
        }
        return changes;
    }
}
