package io.partita.planner.bind.expression;

import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Expression.FunctionCall;
import io.partita.parser.syntax.Expression.NameStep;
import io.partita.parser.syntax.Expression.PathExpression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.NestedForm;
import io.partita.parser.syntax.Position;
import io.partita.planner.bind.context.Binding;
import io.partita.planner.model.catalog.SqlTable;
import io.partita.planner.model.session.Meaning;
import io.partita.planner.model.type.SqlType;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Rewrites the calls that stand for other calls: by the dialect, by the number of arguments, or as an aggregate of JSON. */
record CallSpellings(Binding binding, @Nullable Scope scope) {
    private static final Map<String, String> OF_POSTGRESQL = Map.of(
            "TO_JSON",
            "TO_JSONB",
            "JSON_BUILD_OBJECT",
            "JSONB_BUILD_OBJECT",
            "JSON_BUILD_ARRAY",
            "JSONB_BUILD_ARRAY",
            "JSON_ARRAY_LENGTH",
            "JSONB_ARRAY_LENGTH",
            "JSON_AGG",
            "JSONB_AGG",
            "ARRAY_POSITION",
            "ARRAY_INDEX");

    FunctionCall meant(FunctionCall call) {
        String written = call.name().text().toUpperCase(Locale.ROOT);
        String name = binding.has(Meaning.DOCUMENT_FUNCTIONS) ? OF_POSTGRESQL.getOrDefault(written, written) : written;
        List<Expression> arguments = call.arguments();
        boolean hasTwo = arguments.size() == 2;
        return switch (name) {
            case "COLL_COUNT", "COLL_SUM", "COLL_AVG", "COLL_MIN", "COLL_MAX", "COLL_EVERY", "COLL_ANY", "COLL_SOME" ->
                as(
                        call,
                        name,
                        arguments.stream()
                                .map(each -> each instanceof Expression.ScalarSubquery query
                                                && NestedBinder.selectsValues(query.query())
                                        ? of("ARRAY", each)
                                        : NestedBinder.bagAsList(each))
                                .toList());
            case "COUNT" ->
                arguments.size() == 1 && starred(arguments.get(0)) != null ? as(call, name, withRows(arguments)) : call;
            case "ARRAY_LENGTH" -> hasTwo ? as(call, "ARRAY_UPPER", arguments) : call;
            case "TO_JSONB", "ROW_TO_JSON", "JSONB_BUILD_OBJECT", "JSONB_BUILD_ARRAY" ->
                as(call, name, withRows(arguments));
            case "JSONB_AGG" ->
                arguments.size() == 1 ? of("TO_JSONB", as(call, "ARRAY_AGG", withRows(arguments))) : call;
            case "JSONB_OBJECT_AGG", "JSON_OBJECT_AGG" ->
                hasTwo
                        ? of(
                                "JSONB_OBJECT",
                                as(
                                        call,
                                        "ARRAY_AGG",
                                        List.of(of("JSONB_BUILD_ARRAY", arguments.get(0), arguments.get(1)))))
                        : call;
            default -> name.equals(written) ? call : as(call, name, arguments);
        };
    }

    private List<Expression> withRows(List<Expression> arguments) {
        return arguments.stream()
                .map(argument -> starred(argument) instanceof PathExpression name
                        ? orRow(name, scope.tableOfStar(name.root()))
                        : orRow(argument))
                .toList();
    }

    /** The name of the table, if the argument is {@code table.*}. */
    private @Nullable Expression starred(Expression argument) {
        return scope != null
                        && NestedForm.of(argument) == NestedForm.EACH_MEMBER
                        && ((FunctionCall) argument).arguments().get(0) instanceof Expression.ListLiteral first
                        && first.elements().size() == 1
                        && first.elements().get(0) instanceof PathExpression path
                        && path.steps().isEmpty()
                        && isTable(path.root())
                ? path
                : null;
    }

    /** In PartiQL, a star after a column gives its members, also if a table has the same name. */
    private boolean isTable(Identifier name) {
        SqlTable table = scope.tableOfStar(name);
        return table != null
                && (scope.tableCalled(name) != null
                        || (table.isSqlTable() && binding.hasOnSqlTables(Meaning.DECLARED_NAMES)));
    }

    /** The name of a SQL table stands for all its columns, also those that an item lacks. */
    Expression orRow(Expression argument) {
        SqlTable table = (scope != null
                        && argument instanceof PathExpression path
                        && path.steps().isEmpty())
                ? scope.tableCalled(path.root())
                : null;
        return orRow(argument, table);
    }

    private static Expression orRow(Expression argument, @Nullable SqlTable table) {
        if (table == null || !table.isSqlTable()) {
            return argument;
        }
        Position at = argument.position();
        Function<String, Expression> column = name -> new PathExpression(
                ((PathExpression) argument).root(),
                List.of(new NameStep(new Identifier(name, true, at), Position.NONE)),
                at);
        Expression none = new Expression.NullLiteral(at);
        Expression row = new Expression.MapLiteral(
                table.columns().stream()
                        .map(each -> new Expression.MapEntry(
                                each.name(),
                                of(
                                        "COALESCE",
                                        each.type().isTimestamp()
                                                        || each.type() == SqlType.INTERVAL
                                                        || each.form().element() == SqlType.INTERVAL
                                                ? of("TO_JSONB", column.apply(each.name()))
                                                : column.apply(each.name()),
                                        none),
                                at))
                        .toList(),
                at);
        // An outer join may have found no row.
        return table.primaryKey().stream()
                .filter(key -> table.column(key).isPresent())
                .findFirst()
                .map(key -> new Expression.Is(column.apply(key), Expression.IsState.NULL, true, at))
                .<Expression>map(isThere -> new Expression.Case(
                        Optional.empty(), List.of(new Expression.When(isThere, row, at)), Optional.empty(), at))
                .orElse(row);
    }

    private static FunctionCall of(String name, Expression... arguments) {
        Position at = arguments[0].position();
        return FunctionCall.of(new Identifier(name, false, at), List.of(arguments), at);
    }

    static FunctionCall as(FunctionCall call, String name, List<Expression> arguments) {
        return new FunctionCall(
                new Identifier(name, false, call.name().position()),
                call.distinct(),
                call.star(),
                arguments,
                call.withinGroup(),
                call.filter(),
                call.over(),
                call.ignoresNulls(),
                call.position());
    }
}
