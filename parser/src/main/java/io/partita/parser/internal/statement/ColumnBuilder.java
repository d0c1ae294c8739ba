package io.partita.parser.internal.statement;

import io.partita.parser.internal.PartitaParser;
import io.partita.parser.internal.token.Source;
import io.partita.parser.internal.token.Words;
import io.partita.parser.syntax.ConstraintClause;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Statement.ColumnDeclaration;
import io.partita.parser.syntax.Statement.Generation;
import io.partita.parser.syntax.Statement.Identity;
import io.partita.parser.syntax.Statement.KeyRole;
import io.partita.parser.syntax.Statement.Numbering;
import io.partita.parser.syntax.TypeName;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.antlr.v4.runtime.tree.TerminalNode;
import org.jspecify.annotations.Nullable;

/** Declarations of columns. A type that implies a constraint becomes a plain type and that constraint. */
final class ColumnBuilder {
    private static final Map<String, String> SERIAL_TYPES = Map.of(
            "SMALLSERIAL",
            "SMALLINT",
            "SERIAL2",
            "SMALLINT",
            "SERIAL",
            "INTEGER",
            "SERIAL4",
            "INTEGER",
            "BIGSERIAL",
            "BIGINT",
            "SERIAL8",
            "BIGINT",
            "IDENTITY",
            "BIGINT");

    /** A virtual column is stored too, which gives the same values. */
    private static final Set<String> STORAGES = Set.of("STORED", "VIRTUAL");

    private final Source source;
    private final Builders builders;

    ColumnBuilder(Source source, Builders builders) {
        this.source = source;
        this.builders = builders;
    }

    ColumnDeclaration column(PartitaParser.ColumnDeclarationContext context) {
        return column(builders.names().name(context.identifier()), context.columnType(), context.columnConstraint());
    }

    /** The declaration of a column or of a domain. */
    ColumnDeclaration column(
            Identifier name,
            PartitaParser.ColumnTypeContext written,
            List<PartitaParser.ColumnConstraintContext> clauses) {
        TypeName type = type(written);
        Optional<Identity> identity =
                last(clauses, PartitaParser.ColumnConstraintContext::identity).map(this::identity);
        if (SERIAL_TYPES.containsKey(type.name()) && type.arguments().isEmpty()) {
            Position position = type.position();
            identity = identity.or(
                    () -> Optional.of(new Identity(Generation.BY_DEFAULT, Numbering.none(position), position)));
            type = new TypeName(SERIAL_TYPES.get(type.name()), List.of(), position).standingFor(type.name());
        }
        last(clauses, clause -> clause.storage)
                .filter(word -> !STORAGES.contains(Words.upperCase(source.text(word))))
                .ifPresent(word -> {
                    throw source.failure(word, "write STORED after the expression of a generated column");
                });
        List<ConstraintClause> constraints = new ArrayList<>(implied(name, written));
        clauses.forEach(clause -> builders.constraints().ofColumn(name, clause).ifPresent(constraints::add));
        return new ColumnDeclaration(
                name,
                type,
                key(clauses),
                last(clauses, clause -> clause.NULL() == null ? null : (Boolean) (clause.NOT() != null))
                        .orElse(false),
                last(clauses, PartitaParser.ColumnConstraintContext::arithmetic)
                        .map(builders.expressions()::arithmetic)
                        .map(value -> type(written).name().equals("LIST") ? orEmptyList(value) : value),
                identity,
                last(clauses, clause -> clause.computed).map(builders.expressions()::parenthesized),
                constraints,
                last(clauses, PartitaParser.ColumnConstraintContext::STRING)
                        .map(text -> LiteralBuilder.unquote(source.text(text.getSymbol()))),
                last(clauses, PartitaParser.ColumnConstraintContext::operand)
                        .map(this::isNow)
                        .orElse(false),
                clauses.stream()
                        .map(PartitaParser.ColumnConstraintContext::collation)
                        .filter(Objects::nonNull)
                        .map(builders.definitions()::withoutEffect)
                        .toList(),
                source.position(written.getParent()));
    }

    private static <T> Optional<T> last(
            List<PartitaParser.ColumnConstraintContext> clauses,
            Function<PartitaParser.ColumnConstraintContext, @Nullable T> part) {
        return clauses.stream().map(part).filter(Objects::nonNull).reduce((earlier, later) -> later);
    }

    private Optional<KeyRole> key(List<PartitaParser.ColumnConstraintContext> clauses) {
        List<PartitaParser.ColumnConstraintContext> roles =
                clauses.stream().filter(clause -> clause.keyRole() != null).toList();
        if (roles.size() > 1) {
            throw source.failure(source.position(roles.get(1)), "the column has been given a key role already");
        }
        return roles.stream()
                .findFirst()
                .filter(clause ->
                        clause.CONSTRAINT() == null || clause.keyRole().PRIMARY() == null)
                .map(clause -> keyRole(clause.keyRole()));
    }

    static KeyRole keyRole(PartitaParser.KeyRoleContext context) {
        return switch (context.start.getType()) {
            case PartitaParser.PARTITION -> KeyRole.PARTITION_KEY;
            case PartitaParser.SORT -> KeyRole.SORT_KEY;
            default -> KeyRole.PRIMARY_KEY;
        };
    }

    private boolean isNow(PartitaParser.OperandContext context) {
        Expression value = builders.expressions().operand(context);
        if (value instanceof Expression.CurrentTime
                || (value instanceof Expression.FunctionCall call
                        && call.name().text().equalsIgnoreCase("NOW"))) {
            return true;
        }
        throw source.failure(context.start, "ON UPDATE takes only CURRENT_TIMESTAMP");
    }

    TypeName type(PartitaParser.ColumnTypeContext context) {
        if (context.typeName() == null) {
            return new TypeName(context.ENUM() == null ? "ANY" : "VARCHAR", List.of(), source.position(context));
        }
        TypeName type = builders.names().type(context.typeName());
        if (context.LARGE() != null) {
            return ForeignTypes.large(type);
        }
        return context.UNSIGNED() == null ? type : ForeignTypes.unsigned(type);
    }

    /** The CHECK of ENUM and UNSIGNED. */
    List<ConstraintClause> implied(Identifier column, PartitaParser.ColumnTypeContext type) {
        if (type.ENUM() == null && type.UNSIGNED() == null) {
            return List.of();
        }
        Position position = source.position(type.getParent());
        Expression value = new Expression.PathExpression(column, List.of(), column.position());
        Expression condition = type.UNSIGNED() != null
                ? new Expression.Comparison(
                        Expression.ComparisonOperator.GREATER_OR_EQUAL,
                        value,
                        new Expression.NumberLiteral(BigDecimal.ZERO, position),
                        position)
                : new Expression.InList(
                        value,
                        type.STRING().stream()
                                .map(TerminalNode::getSymbol)
                                .<Expression>map(label -> new Expression.StringLiteral(
                                        LiteralBuilder.unquote(source.text(label)), source.position(label)))
                                .toList(),
                        false,
                        position);
        return List.of(
                new ConstraintClause(Optional.empty(), new ConstraintClause.Check(condition), true, true, position));
    }

    Identity identity(PartitaParser.IdentityContext context) {
        Position position = source.position(context);
        Generation generation = context.ALWAYS() != null
                ? Generation.ALWAYS
                : context.IDENTITY() != null ? Generation.BY_DEFAULT : Generation.AUTO_INCREMENT;
        return new Identity(generation, builders.numberings().numbering(context.numbering(), position), position);
    }

    /** PostgreSQL writes the empty array as {@code '{}'}, and its dumps cast that. */
    private static Expression orEmptyList(Expression value) {
        Expression operand = value instanceof Expression.Cast cast ? cast.operand() : value;
        return operand instanceof Expression.StringLiteral text && text.value().equals("{}")
                ? new Expression.ListLiteral(List.of(), value.position())
                : value;
    }
}
