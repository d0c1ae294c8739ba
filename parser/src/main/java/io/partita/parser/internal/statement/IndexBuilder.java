package io.partita.parser.internal.statement;

import io.partita.parser.internal.PartitaParser;
import io.partita.parser.internal.diagnosis.ExpectationNames;
import io.partita.parser.internal.token.Source;
import io.partita.parser.internal.token.Words;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Statement;
import io.partita.parser.syntax.Statement.CreateIndex;
import io.partita.parser.syntax.Statement.IndexColumn;
import io.partita.parser.syntax.Statement.IndexDeclaration;
import io.partita.parser.syntax.Statement.IndexKind;
import io.partita.parser.syntax.Statement.ProjectionClause;
import io.partita.parser.syntax.Statement.ProjectionKind;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.tree.TerminalNode;
import org.jspecify.annotations.Nullable;

/** Indexes. What only chooses among structures that find the same rows leaves no trace: methods and prefixes. */
final class IndexBuilder {
    private static final Set<String> DIRECTIONS = Set.of("ASC", "DESC");
    private static final Set<String> METHODS = Set.of("BTREE", "HASH", "BRIN");

    private final Source source;
    private final Builders builders;

    IndexBuilder(Source source, Builders builders) {
        this.source = source;
        this.builders = builders;
    }

    IndexDeclaration declaration(PartitaParser.IndexDeclarationContext context) {
        return index(context.start, context.identifier(), context.indexBody(), null, context);
    }

    CreateIndex create(PartitaParser.CreateIndexContext context, Position position) {
        boolean unique = context.UNIQUE() != null;
        Optional.ofNullable(context.indexMethod()).ifPresent(this::checkMethod);
        Token kind = ((TerminalNode) context.getChild(unique ? 1 : 0)).getSymbol();
        return new CreateIndex(
                unique,
                context.CONCURRENTLY() != null,
                context.ifNotExists() != null,
                builders.names().name(context.table),
                index(kind, context.name, context.indexBody(), context.where(), context),
                position);
    }

    private IndexDeclaration index(
            Token first,
            PartitaParser.@Nullable IdentifierContext name,
            PartitaParser.IndexBodyContext body,
            PartitaParser.@Nullable WhereContext where,
            ParserRuleContext whole) {

        IndexKind kind = switch (first.getType()) {
            case PartitaParser.GLOBAL -> IndexKind.GLOBAL;
            case PartitaParser.LOCAL -> IndexKind.LOCAL;
            default -> IndexKind.DEFAULT;
        };
        Optional<Statement.IndexMethod> method = body.indexMethod().stream()
                .flatMap(each -> searching(each).stream())
                .findFirst();
        boolean keepsClass = method.isPresent();
        return new IndexDeclaration(
                kind,
                Optional.ofNullable(name).map(builders.names()::name),
                method,
                body.indexColumns().indexColumn().stream()
                        .map(column -> column(column, keepsClass))
                        .toList(),
                Optional.ofNullable(body.projection()).map(this::projection),
                ConstraintBuilder.nullsAreEqual(body.uniqueNulls()),
                builders.definitions().options(body.withOptions()),
                builders.queries().where(where),
                source.position(whole));
    }

    private Optional<Statement.IndexMethod> searching(PartitaParser.IndexMethodContext context) {
        String written = builders.names().name(context.identifier()).text();
        Optional<Statement.IndexMethod> found = Stream.of(Statement.IndexMethod.values())
                .filter(method -> method.name().equalsIgnoreCase(written))
                .findFirst();
        if (found.isEmpty()) {
            checkMethod(context);
        }
        return found;
    }

    void checkMethod(PartitaParser.IndexMethodContext context) {
        String method =
                Words.upperCase(builders.names().name(context.identifier()).text());
        if (!METHODS.contains(method)) {
            throw source.unsupported(
                    context.stop,
                    "the index method " + method
                            + " is not supported; there are BTREE, HASH and BRIN, which find values and ranges. Leave the index out");
        }
    }

    IndexColumn column(PartitaParser.IndexColumnContext context) {
        return column(context, false);
    }

    private IndexColumn column(PartitaParser.IndexColumnContext context, boolean keepsClass) {
        return new IndexColumn(
                value(context),
                Optional.ofNullable(context.typeName())
                        .map(builders.names()::type)
                        .filter(type -> !DIRECTIONS.contains(type.name())
                                && (keepsClass || !type.name().matches("(?i).*_OPS\"?"))),
                Optional.ofNullable(context.keyRole()).map(ColumnBuilder::keyRole),
                order(context),
                source.position(context));
    }

    /** The words of the direction that are not the default. A direction without a type before it is parsed as a type. */
    private Optional<String> order(PartitaParser.IndexColumnContext context) {
        if (context.DESC() != null
                || (context.typeName() != null
                        && builders.names().type(context.typeName()).name().equals("DESC"))) {
            return Optional.of(context.LAST() == null ? "DESC" : "DESC NULLS LAST");
        }
        return context.FIRST() == null ? Optional.empty() : Optional.of("NULLS FIRST");
    }

    private Expression value(PartitaParser.IndexColumnContext context) {
        if (context.primary() != null) {
            return builders.expressions().primary(context.primary());
        } else if (context.arguments() != null) {
            Expression.FunctionCall call = builders.calls().call(context.valueName().start, context.arguments());
            boolean isPrefix =
                    call.arguments().size() == 1 && call.arguments().get(0) instanceof Expression.NumberLiteral;
            if (!isPrefix) {
                return call;
            }
        }
        Identifier name = builders.names().name(context.start);
        return new Expression.PathExpression(name, List.of(), name.position());
    }

    /** PostgreSQL's INCLUDE is met by an index that holds all attributes. */
    private ProjectionClause projection(PartitaParser.ProjectionContext context) {
        if (context.PROJECTION() == null) {
            return new ProjectionClause(
                    ProjectionKind.ALL, builders.names().columns(context.columnNames()), source.position(context));
        }
        Token kind = ((TerminalNode) context.getChild(1)).getSymbol();
        return new ProjectionClause(
                kind.getType() == PartitaParser.KEYS_ONLY
                        ? ProjectionKind.KEYS
                        : ProjectionKind.valueOf(ExpectationNames.word(kind.getType())),
                builders.names().optionalColumns(context.columnNames()),
                source.position(context));
    }
}
