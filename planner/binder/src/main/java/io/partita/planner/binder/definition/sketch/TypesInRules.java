package io.partita.planner.binder.definition.sketch;

import io.partita.parser.StatementFormatter;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Expression.StringLiteral;
import io.partita.parser.syntax.Operands;
import io.partita.parser.syntax.Position;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.binder.type.ResolvedType;
import io.partita.planner.catalog.constraint.RuleText;
import io.partita.planner.values.expression.EnumFunction;
import io.partita.planner.values.type.EnumType;
import io.partita.planner.values.type.UserType;
import java.util.Comparator;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Edits the text of defaults, checks and indexes for enums and domains. A stored text names no such type, so a table depends on no other record. */
public final class TypesInRules {
    private TypesInRules() {}

    /**
     * Replaces the casts of constants to enums and domains. The column beside such a constant still gives it its type.
     *
     * @param position of the expression in its statement
     */
    public static String withoutUserTypes(String text, Binding binding, Position position) {
        Expression.Cast cast = parts(RuleText.parse(text))
                .filter(Expression.Cast.class::isInstance)
                .map(Expression.Cast.class::cast)
                .filter(each -> !ResolvedType.of(each.type(), binding).builtIn().equals(each.type()))
                .findFirst()
                .orElse(null);
        if (cast == null) {
            return text;
        }
        ResolvedType type = ResolvedType.of(cast.type(), binding);
        if (type.user() != null && !RuleText.roots(cast.operand()).isEmpty()) {
            throw BindingRefusals.unsupported(
                    "a cast of a column to " + type.user().name()
                            + " is not supported in the definition of a table; give the column that type",
                    position);
        }
        boolean isLabel = type.user() instanceof EnumType
                && cast.operand() instanceof StringLiteral
                && type.builtIn().name().equals(type.user().base());
        return withoutUserTypes(
                replaced(
                        text,
                        cast,
                        isLabel
                                ? cast.operand()
                                : new Expression.Cast(cast.operand(), type.builtIn(), cast.lenient(), position)),
                binding,
                position);
    }

    /** Renames a label where it is compared with a column; null for null. */
    public static @Nullable String besideColumn(@Nullable String text, String column, EnumFunction.Renaming renaming) {
        return text == null
                ? null
                : renamed(
                        text,
                        parts(RuleText.parse(text))
                                .filter(part -> Operands.of(part).stream().anyMatch(operand -> isOf(operand, column)))
                                .flatMap(part -> part instanceof Expression.Case choice
                                                && choice.operand().isPresent()
                                        ? choice.branches().stream().map(Expression.When::condition)
                                        : Operands.of(part).stream())
                                .filter(operand -> RuleText.roots(operand).isEmpty()),
                        renaming);
    }

    private static boolean isOf(Expression value, String column) {
        return value instanceof Expression.PathExpression path
                ? path.root().text().equals(column)
                : value instanceof Expression.FunctionCall call
                        && call.arguments().stream().anyMatch(argument -> isOf(argument, column));
    }

    /** Renames a label among the values that an expression may give. */
    public static String inResults(String text, EnumFunction.Renaming renaming) {
        return renamed(text, results(RuleText.parse(text)), renaming);
    }

    private static Stream<Expression> results(Expression value) {
        return value instanceof Expression.Case choice
                ? Stream.concat(choice.branches().stream().map(Expression.When::result), choice.otherwise().stream())
                        .flatMap(TypesInRules::results)
                : Stream.of(value);
    }

    private static String renamed(String text, Stream<Expression> values, EnumFunction.Renaming renaming) {
        String renamed = text;
        for (Expression label : values.flatMap(TypesInRules::parts)
                .filter(part ->
                        part instanceof StringLiteral literal && literal.value().equals(renaming.label()))
                .distinct()
                .sorted(Comparator.comparingInt(part -> -part.position().offset()))
                .toList()) {
            renamed = replaced(renamed, label, new StringLiteral(renaming.newLabel(), label.position()));
        }
        return renamed;
    }

    private static Stream<Expression> parts(Expression whole) {
        return Stream.concat(Stream.of(whole), Operands.of(whole).stream().flatMap(TypesInRules::parts));
    }

    private static String replaced(String text, Expression part, Expression replacement) {
        int begin = part.position().offset() - RuleText.SELECT.length();
        return text.substring(0, begin)
                + StatementFormatter.format(replacement)
                + text.substring(begin + part.position().length());
    }

    /** The name of the first enum or domain that an expression casts to, or null. */
    public static @Nullable String userType(Expression written, Binding binding) {
        return parts(written)
                .filter(Expression.Cast.class::isInstance)
                .map(cast -> ResolvedType.of(((Expression.Cast) cast).type(), binding)
                        .user())
                .filter(Objects::nonNull)
                .map(UserType::name)
                .findFirst()
                .orElse(null);
    }
}
