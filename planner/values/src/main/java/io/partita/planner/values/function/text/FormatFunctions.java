package io.partita.planner.values.function.text;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.function.declaration.CodePoints;
import io.partita.planner.values.function.declaration.NamedFunction;
import io.partita.planner.values.function.declaration.Theme;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.text.TextLength;
import io.partita.planner.values.type.PostgresqlNames;
import io.partita.planner.values.type.ValueJson;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** FORMAT, and the quoting of names and literals that it shares with the QUOTE functions. */
public final class FormatFunctions {
    private static final Pattern PLACE = Pattern.compile("%(?:(\\d{1,3})\\$)?(-?)(\\d{1,5})?(.?)", Pattern.DOTALL);

    public static final List<NamedFunction> ALL = List.of(
            NamedFunction.free(
                    Theme.STRING,
                    "FORMAT(template STRING [, text STRING|NUMBER|BOOLEAN, ...]) STRING",
                    "the template with a value for each %s, a name for %I and a literal for %L",
                    FormatFunctions::format),
            NamedFunction.strict(
                    Theme.STRING,
                    "QUOTE_IDENT(name STRING) STRING",
                    "the name, in double quotes if it needs them",
                    in -> CodePoints.of(PostgresqlNames.quoted(in.text(0)))),
            NamedFunction.strict(
                    Theme.STRING,
                    "QUOTE_LITERAL(text STRING|NUMBER|BOOLEAN) STRING",
                    "the value in single quotes",
                    in -> CodePoints.of(literal(text(in.value(0))))),
            NamedFunction.free(
                    Theme.STRING,
                    "QUOTE_NULLABLE(text STRING|NUMBER|BOOLEAN) STRING",
                    "the same, and the word NULL for NULL",
                    (operands, row, arguments) ->
                            CodePoints.of(literal(text(operands.get(0).evaluate(row, arguments))))));

    private FormatFunctions() {}

    private static AttributeValue format(List<Scalar> operands, Row row, Arguments arguments) {
        List<@Nullable String> values = operands.stream()
                .map(operand -> operand.evaluate(row, arguments))
                .map(value ->
                        value instanceof AttributeValue.BooleanValue bool ? (bool.value() ? "t" : "f") : text(value))
                .toList();
        if (values.get(0) == null) {
            return AttributeValue.nullValue();
        }
        StringBuilder filled = new StringBuilder();
        Matcher place = PLACE.matcher(values.get(0));
        for (int last = 0; place.find(); TextLength.require(filled.length())) {
            place.appendReplacement(filled, "");
            if (place.group().equals("%%")) {
                filled.append('%');
                continue;
            }
            last = place.group(1) == null ? last + 1 : Integer.parseInt(place.group(1));
            if (last < 1 || last >= values.size()) {
                throw invalid("there is no argument for " + place.group());
            }
            String text = converted(place.group(4), values.get(last));
            String blanks = " "
                    .repeat(
                            place.group(3) == null
                                    ? 0
                                    : Math.max(0, Integer.parseInt(place.group(3)) - CodePoints.length(text)));
            filled.append(place.group(2).isEmpty() ? blanks + text : text + blanks);
        }
        return CodePoints.of(place.appendTail(filled).toString());
    }

    private static String converted(String letter, @Nullable String value) {
        return switch (letter) {
            case "s" -> Objects.requireNonNullElse(value, "");
            case "L" -> literal(value);
            case "I" ->
                PostgresqlNames.quoted(Optional.ofNullable(value).orElseThrow(() -> invalid("NULL is no name for %I")));
            default -> throw invalid("a place is %s, %I or %L, and a percent sign is %%");
        };
    }

    private static @Nullable String text(@Nullable AttributeValue value) {
        return !Truth.isKnown(value)
                ? null
                : value instanceof AttributeValue.StringValue text ? text.value() : ValueJson.of(value);
    }

    private static String literal(@Nullable String text) {
        return text == null
                ? "NULL"
                : (text.contains("\\") ? "E'" : "'")
                        + text.replace("\\", "\\\\").replace("'", "''") + "'";
    }

    private static QueryException invalid(String cause) {
        return new QueryException(QueryErrorCode.INVALID_VALUE, "in the template of FORMAT, " + cause);
    }
}
