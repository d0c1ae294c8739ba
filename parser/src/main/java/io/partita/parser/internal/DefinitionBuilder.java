package io.partita.parser.internal;

import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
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
import io.partita.parser.syntax.Statement.Dependents;
import io.partita.parser.syntax.Statement.DropColumn;
import io.partita.parser.syntax.Statement.DropIndex;
import io.partita.parser.syntax.Statement.DropNotNull;
import io.partita.parser.syntax.Statement.DropSequence;
import io.partita.parser.syntax.Statement.DropTable;
import io.partita.parser.syntax.Statement.DropTableIndex;
import io.partita.parser.syntax.Statement.DropView;
import io.partita.parser.syntax.Statement.Identity;
import io.partita.parser.syntax.Statement.IndexColumn;
import io.partita.parser.syntax.Statement.IndexDeclaration;
import io.partita.parser.syntax.Statement.IndexKind;
import io.partita.parser.syntax.Statement.KeyConstraint;
import io.partita.parser.syntax.Statement.KeyRole;
import io.partita.parser.syntax.Statement.Numbering;
import io.partita.parser.syntax.Statement.Option;
import io.partita.parser.syntax.Statement.ProjectionClause;
import io.partita.parser.syntax.Statement.ProjectionKind;
import io.partita.parser.syntax.Statement.RenameTo;
import io.partita.parser.syntax.Statement.RestartSequence;
import io.partita.parser.syntax.Statement.SetDefault;
import io.partita.parser.syntax.Statement.SetOptions;
import io.partita.parser.syntax.TypeName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.tree.TerminalNode;
import org.jspecify.annotations.Nullable;

/** The statements that define tables, indexes and views. */
final class DefinitionBuilder {
    private static final Map<String, String> SERIAL_TYPES =
            Map.of("SMALLSERIAL", "SMALLINT", "SERIAL", "INTEGER", "BIGSERIAL", "BIGINT", "IDENTITY", "BIGINT");

    /** Read like types after a column of an index. They mean nothing: every index is read in both directions. */
    private static final Set<String> DIRECTIONS = Set.of("ASC", "DESC");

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
        if (context.createIndex() != null) {
            return createIndex(context.createIndex(), position);
        }
        PartitaParser.CreateSequenceContext sequence = context.createSequence();
        if (sequence != null) {
            return new CreateSequence(
                    sequence.ifNotExists() != null,
                    name(sequence.identifier()),
                    numbering(sequence.numbering(), position),
                    position);
        }
        PartitaParser.CreateViewContext view = context.createView();
        return new CreateView(
                view.REPLACE() != null,
                view.ifNotExists() != null,
                name(view.identifier()),
                builders.names().optionalColumns(view.columnNames()),
                builders.queries().query(view.query()),
                position);
    }

    private Identifier name(PartitaParser.IdentifierContext context) {
        return builders.names().name(context);
    }

    private CreateTable createTable(PartitaParser.CreateTableContext context, Position position) {
        List<ColumnDeclaration> columns = new ArrayList<>();
        List<Identifier> primaryKey = new ArrayList<>();
        List<KeyConstraint> uniqueKeys = new ArrayList<>();
        List<IndexDeclaration> indexes = new ArrayList<>();
        for (PartitaParser.TableElementContext element : context.tableElement()) {
            if (element.columnDeclaration() != null) {
                columns.add(column(element.columnDeclaration()));
            } else if (element.indexDeclaration() != null) {
                indexes.add(index(element.indexDeclaration()));
            } else if (element.keyConstraint().UNIQUE() != null) {
                uniqueKeys.add(key(element.keyConstraint()));
            } else if (primaryKey.isEmpty()) {
                primaryKey.addAll(key(element.keyConstraint()).columns());
            } else {
                throw source.failure(source.position(element), "the table has a PRIMARY KEY clause already");
            }
        }
        return new CreateTable(
                context.ifNotExists() != null,
                name(context.identifier()),
                columns,
                primaryKey,
                uniqueKeys,
                indexes,
                options(context.withOptions()),
                position);
    }

    private ColumnDeclaration column(PartitaParser.ColumnDeclarationContext context) {
        Optional<KeyRole> key = Optional.empty();
        boolean notNull = false;
        boolean unique = false;
        TypeName type = builders.names().type(context.typeName());
        Optional<Identity> identity = Optional.empty();
        if (SERIAL_TYPES.containsKey(type.name()) && type.arguments().isEmpty()) {
            identity = Optional.of(new Identity(false, numbering(null, type.position()), type.position()));
            type = new TypeName(SERIAL_TYPES.get(type.name()), List.of(), type.position());
        }
        Optional<Expression> defaultValue = Optional.empty();
        for (PartitaParser.ColumnConstraintContext constraint : context.columnConstraint()) {
            if (constraint.keyRole() != null) {
                if (key.isPresent()) {
                    throw source.failure(source.position(constraint), "the column has been given a key role already");
                }
                key = Optional.of(keyRole(constraint.keyRole()));
            } else if (constraint.operand() != null) {
                defaultValue = Optional.of(builders.expressions().operand(constraint.operand()));
            } else if (constraint.identity() != null) {
                identity = Optional.of(identity(constraint.identity()));
            } else if (constraint.UNIQUE() != null) {
                unique = true;
            } else {
                notNull = constraint.NOT() != null;
            }
        }
        return new ColumnDeclaration(
                name(context.identifier()),
                type,
                key,
                unique,
                notNull,
                defaultValue,
                identity,
                source.position(context));
    }

    private KeyConstraint key(PartitaParser.KeyConstraintContext context) {
        return new KeyConstraint(
                context.UNIQUE() == null, builders.names().columns(context.columnNames()), source.position(context));
    }

    private Identity identity(PartitaParser.IdentityContext context) {
        Position position = source.position(context);
        return new Identity(context.ALWAYS() != null, numbering(context.numbering(), position), position);
    }

    private Numbering numbering(PartitaParser.@Nullable NumberingContext context, Position around) {
        if (context == null) {
            return new Numbering(1, 1, around);
        }
        Position position = source.position(context);
        if (context.START().size() > 1 || context.INCREMENT().size() > 1) {
            throw source.failure(position, "write START WITH and INCREMENT BY at most once each");
        }
        int startAt = context.start.getType() == PartitaParser.START ? 0 : 1;
        long start = context.START().isEmpty() ? 1 : number(context.INTEGER(startAt));
        long increment = context.INCREMENT().isEmpty() ? 1 : number(context.INTEGER(1 - startAt));
        if (increment == 0) {
            throw source.failure(position, "INCREMENT BY is at least 1");
        }
        return new Numbering(start, increment, position);
    }

    private long number(TerminalNode digits) {
        try {
            return Long.parseLong(source.text(digits.getSymbol()));
        } catch (NumberFormatException tooLarge) {
            throw source.failure(digits.getSymbol(), "the numbers of a sequence are at most " + Long.MAX_VALUE);
        }
    }

    private static KeyRole keyRole(PartitaParser.KeyRoleContext context) {
        return switch (context.start.getType()) {
            case PartitaParser.PARTITION -> KeyRole.PARTITION_KEY;
            case PartitaParser.SORT -> KeyRole.SORT_KEY;
            default -> KeyRole.PRIMARY_KEY;
        };
    }

    private IndexDeclaration index(PartitaParser.IndexDeclarationContext context) {
        return index(kind(context.start), name(context.identifier()), context.indexBody(), source.position(context));
    }

    private static IndexKind kind(Token first) {
        return switch (first.getType()) {
            case PartitaParser.GLOBAL -> IndexKind.GLOBAL;
            case PartitaParser.LOCAL -> IndexKind.LOCAL;
            default -> IndexKind.DEFAULT;
        };
    }

    private IndexDeclaration index(
            IndexKind kind, Identifier name, PartitaParser.IndexBodyContext context, Position position) {
        List<IndexColumn> columns = new ArrayList<>();
        for (PartitaParser.IndexColumnContext column : context.indexColumn()) {
            columns.add(new IndexColumn(
                    name(column.identifier()),
                    Optional.ofNullable(column.typeName())
                            .map(builders.names()::type)
                            .filter(type -> !DIRECTIONS.contains(type.name())),
                    Optional.ofNullable(column.keyRole()).map(DefinitionBuilder::keyRole),
                    source.position(column)));
        }
        return new IndexDeclaration(
                kind,
                name,
                columns,
                Optional.ofNullable(context.projection()).map(this::projection),
                options(context.withOptions()),
                position);
    }

    private ProjectionClause projection(PartitaParser.ProjectionContext context) {
        Token kind = ((TerminalNode) context.getChild(1)).getSymbol();
        return new ProjectionClause(
                kind.getType() == PartitaParser.KEYS_ONLY
                        ? ProjectionKind.KEYS
                        : ProjectionKind.valueOf(ExpectationNames.word(kind.getType())),
                builders.names().optionalColumns(context.columnNames()),
                source.position(context));
    }

    private CreateIndex createIndex(PartitaParser.CreateIndexContext context, Position position) {
        boolean unique = context.UNIQUE() != null;
        Token kind = ((TerminalNode) context.getChild(unique ? 1 : 0)).getSymbol();
        IndexDeclaration index =
                index(kind(kind), name(context.identifier(0)), context.indexBody(), source.position(context));
        return new CreateIndex(unique, context.ifNotExists() != null, name(context.identifier(1)), index, position);
    }

    private List<Option> options(PartitaParser.@Nullable WithOptionsContext context) {
        return context == null ? List.of() : options(context.option());
    }

    private List<Option> options(List<PartitaParser.OptionContext> contexts) {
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
        Identifier name = name(context.identifier(0));
        Position position = source.position(context);
        if (context.TABLE() != null) {
            Dependents dependents = context.CASCADE() != null
                    ? Dependents.CASCADE
                    : context.RESTRICT() != null ? Dependents.RESTRICT : Dependents.IGNORE;
            return new DropTable(ifExists, name, dependents, position);
        } else if (context.SEQUENCE() != null) {
            return new DropSequence(ifExists, name, position);
        }
        return context.INDEX() != null
                ? new DropIndex(
                        ifExists,
                        name,
                        Optional.ofNullable(context.identifier(1)).map(this::name),
                        position)
                : new DropView(ifExists, name, position);
    }

    Statement alter(PartitaParser.AlterContext context) {
        refuseParameters();
        if (context.SEQUENCE() != null) {
            return new RestartSequence(name(context.identifier()), number(context.INTEGER()), source.position(context));
        }
        List<Alteration> alterations =
                context.alteration().stream().map(this::alteration).toList();
        return new AlterTable(name(context.identifier()), alterations, source.position(context));
    }

    Statement comment(PartitaParser.CommentContext context) {
        return new Statement.Comment(
                name(context.identifier(0)),
                Optional.ofNullable(context.identifier(1)).map(this::name),
                Optional.ofNullable(context.STRING())
                        .map(text -> LiteralBuilder.unquote(source.text(text.getSymbol()))),
                source.position(context));
    }

    private Alteration alteration(PartitaParser.AlterationContext context) {
        Position position = source.position(context);
        if (context.keyConstraint() != null) {
            return key(context.keyConstraint());
        } else if (context.ALTER() != null && context.INDEX() != null) {
            return new Statement.SetIndexOptions(name(context.identifier()), options(context.option()), position);
        }
        return switch (context.start.getType()) {
            case PartitaParser.ALTER ->
                context.DEFAULT() == null
                        ? new DropNotNull(name(context.identifier()), position)
                        : new SetDefault(
                                name(context.identifier()),
                                Optional.ofNullable(context.operand()).map(builders.expressions()::operand),
                                position);
            case PartitaParser.ADD ->
                context.indexDeclaration() != null
                        ? new AddIndex(index(context.indexDeclaration()), position)
                        : new AddColumn(column(context.columnDeclaration()), position);
            case PartitaParser.DROP ->
                context.INDEX() != null
                        ? new DropTableIndex(name(context.identifier()), position)
                        : new DropColumn(name(context.identifier()), position);
            case PartitaParser.SET -> new SetOptions(options(context.option()), position);
            default -> new RenameTo(name(context.identifier()), position);
        };
    }
}
