package io.partita.parser.internal.statement;

import io.partita.parser.internal.PartitaParser;
import io.partita.parser.internal.token.Source;
import io.partita.parser.internal.token.TokenList;
import io.partita.parser.syntax.Alteration;
import io.partita.parser.syntax.ConstraintClause;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Statement;
import io.partita.parser.syntax.Statement.AlterTable;
import io.partita.parser.syntax.Statement.ColumnDeclaration;
import io.partita.parser.syntax.Statement.CreateSequence;
import io.partita.parser.syntax.Statement.CreateTable;
import io.partita.parser.syntax.Statement.CreateView;
import io.partita.parser.syntax.Statement.Dependents;
import io.partita.parser.syntax.Statement.DropIndex;
import io.partita.parser.syntax.Statement.DropSequence;
import io.partita.parser.syntax.Statement.DropTable;
import io.partita.parser.syntax.Statement.DropView;
import io.partita.parser.syntax.Statement.IndexDeclaration;
import io.partita.parser.syntax.Statement.Option;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.tree.TerminalNode;
import org.jspecify.annotations.Nullable;

/** The statements that define tables, indexes and views. */
final class DefinitionBuilder {
    private final Source source;
    private final TokenList tokens;
    private final Builders builders;

    DefinitionBuilder(Source source, TokenList tokens, Builders builders) {
        this.source = source;
        this.tokens = tokens;
        this.builders = builders;
    }

    /** A definition is kept as it is; there is nothing that could be filled in later. */
    private void refuseParameters() {
        tokens.firstParameter().ifPresent(parameter -> {
            throw source.failure(parameter, "a definition takes no parameters");
        });
    }

    Statement create(PartitaParser.CreateContext context) {
        refuseParameters();
        Position position = source.position(context);
        if (context.createTable() != null) {
            return createTable(context.createTable(), position);
        }
        PartitaParser.CreateMaterializedViewContext materialized = context.createMaterializedView();
        if (materialized != null) {
            return new Statement.OfMaterializedView(
                    new Statement.CreateTableAs(
                            materialized.ifNotExists() != null,
                            name(materialized.identifier()),
                            builders.names().optionalColumns(materialized.columnNames()),
                            options(materialized.withOptions()),
                            builders.queries().query(materialized.query()),
                            materialized.NO() == null,
                            position),
                    position);
        }
        PartitaParser.CreateDatabaseContext database = context.createDatabase();
        if (database != null) {
            return new Statement.CreateDatabase(
                    database.ifNotExists() != null,
                    name(database.identifier()),
                    database.databaseOption().stream().map(this::option).toList(),
                    position);
        }
        if (context.createType() != null) {
            return new UserTypeBuilder(source, builders).create(context.createType(), position);
        }
        if (context.createIndex() != null) {
            return builders.indexes().create(context.createIndex(), position);
        }
        PartitaParser.CreateSequenceContext sequence = context.createSequence();
        if (sequence != null) {
            return new CreateSequence(
                    sequence.ifNotExists() != null,
                    name(sequence.identifier()),
                    builders.numberings().numbering(sequence.numbering(), position),
                    position);
        }
        PartitaParser.CreateViewContext view = context.createView();
        return new CreateView(
                view.REPLACE() != null,
                view.TEMPORARY_WORD() != null,
                view.ifNotExists() != null,
                name(view.identifier()),
                builders.names().optionalColumns(view.columnNames()),
                builders.queries().query(view.query()),
                Optional.ofNullable(view.viewRules()).map(new ViewRuleBuilder(source, builders)::rules),
                checksWrites(view.checkOption()),
                position);
    }

    Statement refresh(PartitaParser.RefreshContext context) {
        if (context.CONCURRENTLY() != null && context.NO() != null) {
            throw source.failure(
                    context.NO().getSymbol(),
                    "CONCURRENTLY and WITH NO DATA exclude each other; leave out CONCURRENTLY");
        }
        return new Statement.RefreshView(
                context.CONCURRENTLY() != null,
                name(context.identifier()),
                context.NO() == null,
                source.position(context));
    }

    /** @param materialized that word of the statement, or null */
    private static Statement asWritten(@Nullable TerminalNode materialized, Statement ofTable) {
        return materialized == null ? ofTable : new Statement.OfMaterializedView(ofTable, ofTable.position());
    }

    private Identifier name(PartitaParser.IdentifierContext context) {
        return builders.names().name(context);
    }

    private Statement createTable(PartitaParser.CreateTableContext context, Position position) {
        boolean ifNotExists = context.ifNotExists() != null;
        if (context.query() != null) {
            return new Statement.CreateTableAs(
                    ifNotExists,
                    name(context.identifier()),
                    builders.names().optionalColumns(context.columnNames()),
                    tableOptions(context),
                    builders.queries().query(context.query()),
                    context.NO() == null,
                    position);
        }
        List<ColumnDeclaration> columns = new ArrayList<>();
        List<Statement.LikeTable> likes = new ArrayList<>();
        List<ConstraintClause> constraints = new ArrayList<>();
        List<IndexDeclaration> indexes = new ArrayList<>();
        for (PartitaParser.TableElementContext element : context.tableElement()) {
            if (element.columnDeclaration() != null) {
                columns.add(builders.columns().column(element.columnDeclaration()));
            } else if (element.likeTable() != null) {
                likes.add(like(element.likeTable(), columns.size()));
            } else if (element.indexDeclaration() != null) {
                indexes.add(builders.indexes().declaration(element.indexDeclaration()));
            } else {
                constraints.add(builders.constraints().ofTable(element.tableConstraint()));
            }
        }
        return new CreateTable(
                ifNotExists,
                name(context.identifier()),
                columns,
                likes,
                constraints,
                indexes,
                context.foreignOption().stream().map(this::tableOption).toList(),
                tableOptions(context),
                position);
    }

    private Option option(PartitaParser.DatabaseOptionContext context) {
        String written = context.getChild(context.getChildCount() - 1).getText();
        String value = context.value != null
                ? name(context.value).folded().text()
                : context.STRING() != null ? LiteralBuilder.unquote(written) : written;
        return new Option(
                name(context.name),
                new Expression.StringLiteral(value, source.position(context)),
                source.position(context));
    }

    private List<Option> tableOptions(PartitaParser.CreateTableContext context) {
        List<Option> options = new ArrayList<>(options(context.withOptions()));
        PartitaParser.OnCommitContext ending = context.onCommit();
        if (context.TEMPORARY_WORD() != null) {
            Position position = source.position(ending == null ? context : ending);
            String action = ending == null
                    ? "preserve rows"
                    : ending.DROP() != null
                            ? "drop"
                            : ending.getChild(2).getText().toLowerCase(Locale.ROOT) + " rows";
            options.add(new Option(
                    new Identifier(Option.TEMPORARY, false, position),
                    new Expression.StringLiteral(action, position),
                    position));
        } else if (ending != null) {
            throw source.failure(ending.start, "ON COMMIT belongs to CREATE TEMPORARY TABLE");
        }
        return options;
    }

    private Statement.LikeTable like(PartitaParser.LikeTableContext context, int place) {
        Set<Statement.LikePart> included = EnumSet.noneOf(Statement.LikePart.class);
        for (PartitaParser.LikeOptionContext option : context.likeOption()) {
            List<Statement.LikePart> parts = Stream.of(Statement.LikePart.values())
                    .filter(part -> option.ALL() != null || part.name().equalsIgnoreCase(source.text(option.stop)))
                    .toList();
            if (parts.isEmpty()) {
                throw source.failure(option.stop, "write ALL or one of " + List.of(Statement.LikePart.values()));
            }
            parts.forEach(option.INCLUDING() == null ? included::remove : included::add);
        }
        return new Statement.LikeTable(name(context.identifier()), included, place, source.position(context));
    }

    Alteration.TableOption tableOption(PartitaParser.ForeignOptionContext context) {
        if (context.INTEGER() != null) {
            return new Alteration.NextNumber(builders.numberings().number("", context.stop), source.position(context));
        }
        return context.STRING() == null
                ? withoutEffect(context)
                : new Alteration.SetComment(
                        LiteralBuilder.unquote(source.text(context.stop)), source.position(context));
    }

    Alteration.WithoutEffect withoutEffect(ParserRuleContext context) {
        Position position = source.position(context);
        return new Alteration.WithoutEffect(
                source.text().substring(position.offset(), position.offset() + position.length()), position);
    }

    List<Option> options(PartitaParser.@Nullable WithOptionsContext context) {
        return context == null ? List.of() : options(context.option());
    }

    List<Option> options(List<PartitaParser.OptionContext> contexts) {
        List<Option> options = new ArrayList<>();
        for (PartitaParser.OptionContext option : contexts) {
            options.add(new Option(
                    name(option.identifier()),
                    builders.expressions().operand(option.operand()),
                    source.position(option)));
        }
        return options;
    }

    Statement drop(PartitaParser.DropContext context) {
        boolean ifExists = !context.ifExists().isEmpty();
        Position position = source.position(context);
        if (context.TABLE() != null || context.MATERIALIZED() != null) {
            return asWritten(
                    context.MATERIALIZED(),
                    new DropTable(
                            ifExists,
                            builders.names().names(context.identifier()),
                            dependents(context.dependents()),
                            position));
        } else if (context.DATABASE() != null) {
            if (context.force != null && !source.text(context.force).equalsIgnoreCase("FORCE")) {
                throw source.failure(context.force, "the only option of DROP DATABASE is FORCE");
            }
            return new Statement.DropDatabase(ifExists, name(context.identifier(0)), context.force != null, position);
        } else if (context.TYPE() != null || context.DOMAIN() != null) {
            return new Statement.DropType(
                    ifExists,
                    builders.names().names(context.identifier()),
                    dependents(context.dependents()) == Dependents.CASCADE,
                    position);
        }
        return context.COMMA().isEmpty()
                ? drop(context, name(context.identifier(0)))
                : new Statement.DropSeveral(
                        context.identifier().stream()
                                .map(each -> drop(context, name(each)))
                                .toList(),
                        position);
    }

    private Statement drop(PartitaParser.DropContext context, Identifier name) {
        boolean ifExists = !context.ifExists().isEmpty();
        Position position = source.position(context);
        if (context.SEQUENCE() != null) {
            return new DropSequence(ifExists, name, dependents(context.dependents()) == Dependents.CASCADE, position);
        }
        return context.INDEX() != null
                ? new DropIndex(
                        ifExists,
                        name,
                        Optional.ofNullable(context.identifier(1))
                                .filter(table -> context.ON() != null)
                                .map(this::name),
                        position)
                : new DropView(ifExists, name, dependents(context.dependents()) == Dependents.CASCADE, position);
    }

    static Dependents dependents(PartitaParser.@Nullable DependentsContext context) {
        return context == null
                ? Dependents.IGNORE
                : context.CASCADE() != null ? Dependents.CASCADE : Dependents.RESTRICT;
    }

    Statement alter(PartitaParser.AlterContext context) {
        refuseParameters();
        boolean ifExists = context.ifExists() != null;
        Identifier name = name(context.identifier(0));
        Position position = source.position(context);
        boolean isOfView = context.VIEW() != null && context.MATERIALIZED() == null;
        if (context.TYPE() != null || context.DOMAIN() != null) {
            return new UserTypeBuilder(source, builders).alter(context, position);
        } else if (isOfView && context.SET() != null) {
            throw source.unsupported(
                    context.option(0).start,
                    "a view has no options; it runs with the rights of its reader, and CREATE OR REPLACE VIEW sets WITH CHECK OPTION");
        } else if (isOfView) {
            return new Statement.RenameView(ifExists, name, name(context.identifier(1)), position);
        } else if (context.SEQUENCE() != null && context.RENAME() != null) {
            return new Statement.RenameSequence(ifExists, name, name(context.identifier(1)), position);
        } else if (context.SEQUENCE() != null) {
            return new Statement.AlterSequence(
                    ifExists, name, builders.numberings().numbering(context.numbering(), position), position);
        } else if (context.INDEX() != null) {
            return context.SET() != null
                    ? new Statement.AlterIndex(ifExists, name, options(context.option()), position)
                    : new Statement.RenameIndex(ifExists, name, name(context.identifier(1)), position);
        }
        List<Alteration> alterations = new ArrayList<>();
        if (context.RENAME() != null) {
            alterations.add(new Alteration.RenameTo(name(context.identifier(1)), position));
        }
        context.alteration().forEach(clause -> alterations.addAll(AlterationBuilder.of(source, builders, clause)));
        return asWritten(context.MATERIALIZED(), new AlterTable(ifExists, name, alterations, position));
    }

    Statement comment(PartitaParser.CommentContext context) {
        return asWritten(
                context.MATERIALIZED(),
                new Statement.Comment(
                        name(context.table),
                        Optional.ofNullable(context.ofColumn).map(this::name),
                        Optional.ofNullable(context.ofConstraint).map(this::name),
                        Optional.ofNullable(context.STRING())
                                .map(text -> LiteralBuilder.unquote(source.text(text.getSymbol()))),
                        source.position(context)));
    }

    private boolean checksWrites(PartitaParser.@Nullable CheckOptionContext option) {
        if (option != null
                && (!option.word.getText().equalsIgnoreCase("OPTION")
                        || (option.reach != null && !option.reach.getText().equalsIgnoreCase("CASCADED")))) {
            throw source.failure(option.start, "write WITH [CASCADED] CHECK OPTION; LOCAL is not supported");
        }
        return option != null;
    }
}
