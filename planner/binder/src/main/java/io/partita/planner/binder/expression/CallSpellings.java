package io.partita.planner.binder.expression;

import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Expression.FunctionCall;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.values.session.Meaning;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Rewrites the calls that stand for other calls: by the dialect, by the number of arguments, or as an aggregate of JSON. */
record CallSpellings(Binding binding, WholeRows rows) {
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
                arguments.size() == 1
                        ? as(call, call.name().text(), List.of(rows.orStarredRow(arguments.get(0))))
                        : call;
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
        return arguments.stream().map(rows::orRow).toList();
    }

    static FunctionCall of(String name, Expression... arguments) {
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
