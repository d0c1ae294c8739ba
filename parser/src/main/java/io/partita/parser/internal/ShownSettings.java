package io.partita.parser.internal;

import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Query;
import io.partita.parser.syntax.Relation;
import io.partita.parser.syntax.Statement;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.antlr.v4.runtime.Token;
import org.jspecify.annotations.Nullable;

/** Reads SHOW ALL and SHOW of one setting as queries, with the labels that PostgreSQL gives them. */
final class ShownSettings {
    /** No word of the grammar's own SHOW has an underscore. */
    private static final Pattern SHOW = Pattern.compile(
            "SHOW (?:(?<zone>TIME[ _]?ZONE)|(?<name>DATESTYLE|INTERVALSTYLE|TRANSACTION ISOLATION LEVEL|[A-Z]+_\\w+)|ALL) ",
            Pattern.CASE_INSENSITIVE);

    private final Position position;

    private ShownSettings(Position position) {
        this.position = position;
    }

    /**
     * The statement, or null if it is another one.
     *
     * @param words its tokens, each followed by a blank
     * @param end the number of its tokens
     */
    static @Nullable Statement recognize(Source source, TokenList tokens, String words, int end) {
        Matcher show = SHOW.matcher(words);
        return show.matches() && tokens.type(end + 1) == Token.EOF
                ? new ShownSettings(source.position(tokens.get(0), tokens.get(end - 1))).query(show)
                : null;
    }

    private Statement query(Matcher show) {
        if (show.group("zone") != null) {
            return select(Optional.empty(), call("TimeZone", "CURRENT_TIMEZONE"));
        } else if (show.group("name") != null) {
            String setting = show.group("name").toLowerCase(Locale.ROOT).replace(" isolation level", "_isolation");
            return select(
                    Optional.empty(),
                    call(setting, "CURRENT_SETTING", new Expression.StringLiteral(setting, position)));
        }
        return select(
                Optional.of(new Relation.TableReference(
                        name("pg_catalog"), Optional.of(name("pg_settings")), Optional.empty(), position)),
                column("name", "name"),
                column("setting", "setting"),
                column("description", "short_desc"));
    }

    private Query.Output call(String label, String function, Expression... arguments) {
        return output(label, Expression.FunctionCall.of(name(function), List.of(arguments), position));
    }

    private Query.Output column(String label, String column) {
        return output(label, ImpliedQueries.column(name(column)));
    }

    private Query.Output output(String label, Expression value) {
        return new Query.Output(value, Optional.of(new Identifier(label, true, position)), position);
    }

    private Identifier name(String text) {
        return new Identifier(text, false, position);
    }

    private Statement select(Optional<Relation> from, Query.SelectItem... items) {
        return new Statement.QueryStatement(
                Query.of(new Query.Select(
                        List.of(),
                        false,
                        List.of(items),
                        Optional.empty(),
                        from,
                        Optional.empty(),
                        List.of(),
                        Optional.empty(),
                        List.of(),
                        position)),
                position);
    }
}
