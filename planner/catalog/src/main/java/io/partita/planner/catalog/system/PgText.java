package io.partita.planner.catalog.system;

import io.partita.parser.StatementFormatter;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.TypeName;
import io.partita.planner.catalog.constraint.RuleText;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.type.ArrayText;
import io.partita.planner.values.type.PostgresqlNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Names and expressions as PostgreSQL's catalog spells them. */
final class PgText {
    /** Finds the words that clients look for in lower case. Quoted text is matched only to be passed over. */
    private static final Pattern LOWER_CASE_WORDS =
            Pattern.compile("'[^']*+'|\"[^\"]*+\"|\\b(TRUE\\b|FALSE\\b|NEXTVAL\\(|NOW\\()");

    private static final Pattern NEXT_VALUE =
            Pattern.compile("(?i)^nextval\\((?:('[^']*')|CAST\\(('[^']*') AS TEXT\\))\\)$");

    private static final Pattern NAME_PART =
            Pattern.compile("\\s*+(?:((?:\"[^\"]*+\")++)|([^\\s.\"]++))\\s*+(?:\\.(?!$)|$)");

    private PgText() {}

    static String name(String name) {
        return PostgresqlNames.quoted(name);
    }

    static String names(List<String> names) {
        return names.stream().map(PgText::name).collect(Collectors.joining(", ", "(", ")"));
    }

    /** The parts of a name such as {@code public."Orders"}, unquoted ones in lower case; none if the text is no name. */
    static List<Identifier> parts(String text) {
        List<Identifier> parts = new ArrayList<>();
        Matcher part = NAME_PART.matcher(text);
        for (int at = 0; at < text.length(); at = part.end()) {
            if (!part.region(at, text.length()).lookingAt()) {
                return List.of();
            }
            parts.add(new TypeName(Objects.requireNonNullElse(part.group(1), part.group(2)), List.of(), Position.NONE)
                    .identifier());
        }
        return parts;
    }

    /** An expression of a schema record. Unless it is to be pretty, an operator stands in parentheses. */
    static String expression(String stored, boolean isPretty) {
        Expression parsed;
        try {
            parsed = RuleText.parse(stored);
        } catch (QueryException noExpression) {
            return stored;
        }
        if (parsed instanceof Expression.PathExpression path && path.steps().isEmpty()) {
            return name(path.root().text());
        } else if (parsed instanceof Expression.ListLiteral list
                && list.elements().stream()
                        .allMatch(each ->
                                each instanceof Expression.StringLiteral || each instanceof Expression.NumberLiteral)) {
            return list.elements().stream()
                    .map(each -> each instanceof Expression.StringLiteral text
                            ? ArrayText.element(text.value()).replace("'", "''")
                            : StatementFormatter.format(each))
                    .collect(Collectors.joining(",", "'{", "}'"));
        } else if (parsed instanceof Expression.FunctionCall call && RuleText.isSwitch(call)) {
            return expression(StatementFormatter.format(call.arguments().get(0)), isPretty);
        }
        PgExpression spelling = new PgExpression(stored);
        String text = LOWER_CASE_WORDS
                .matcher(NEXT_VALUE.matcher(spelling.text(parsed)).replaceFirst("nextval($1$2::regclass)"))
                .replaceAll(word -> word.group(1) == null ? "$0" : word.group().toLowerCase(Locale.ROOT));
        return spelling.isOperator(parsed) && !isPretty ? "(" + text + ")" : text;
    }
}
