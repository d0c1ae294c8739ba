package io.partita.parser.internal.statement;

import io.partita.parser.internal.PartitaLexer;
import io.partita.parser.internal.PartitaParser;
import io.partita.parser.internal.diagnosis.Expectations;
import io.partita.parser.internal.diagnosis.Grammar;
import io.partita.parser.internal.token.Source;
import io.partita.parser.internal.token.SyntaxFailure;
import io.partita.parser.internal.token.TokenList;
import io.partita.parser.internal.token.Words;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.Token;

/** Builds the statements about a session. Which settings exist is for the binder to say. */
final class SessionBuilder {
    private static final String TIME_ZONE = "timezone";
    private static final String ALTER_DATABASE =
            "write ALTER DATABASE name SET setting = value, or ALTER DATABASE name RESET setting";

    /** The names that need no sign before their value, and the settings that they stand for. */
    private static final Map<String, String> PHRASES = Map.of(
            TIME_ZONE,
            TIME_ZONE,
            "time_zone",
            TIME_ZONE,
            "names",
            "client_encoding",
            "schema",
            "search_path",
            "role",
            "role",
            "authorization",
            "session_authorization");

    private static final Set<String> SCHEMAS = Set.of("", "public", "partita.public");

    private final Source source;
    private final TokenList tokens;
    private final NameBuilder names;

    SessionBuilder(Source source, TokenList tokens) {
        this.source = source;
        this.tokens = tokens;
        this.names = new NameBuilder(source, false);
    }

    Statement read() {
        ParserRuleContext context = (ParserRuleContext)
                Grammar.parse(tokens, PartitaParser::sessionText, this::explain).getChild(0);
        Position position = source.position(context);
        if (context instanceof PartitaParser.SetSettingContext set) {
            return set(set);
        } else if (context instanceof PartitaParser.SetCharacteristicsContext set) {
            return characteristics(StatementBuilder.modes(set.modes(), position));
        } else if (context instanceof PartitaParser.SetConfigContext call) {
            return new Statement.SetSettings(
                    List.of(new Statement.SettingValue(
                            text(call.name).toLowerCase(Locale.ROOT), Optional.of(text(call.value)))),
                    call.TRUE() != null,
                    position);
        } else if (context instanceof PartitaParser.ResetSettingContext reset) {
            return reset(reset);
        } else if (context instanceof PartitaParser.AlterDatabaseContext alter) {
            return alterDatabase(alter);
        } else if (context instanceof PartitaParser.ShowSettingContext show) {
            return new Statement.ShowSetting(
                    Optional.ofNullable(show.settingName()).map(this::setting), position);
        } else if (context instanceof PartitaParser.LockTablesContext lock) {
            return new Statement.LockTables(
                    lock.dottedName().stream().map(this::table).toList(),
                    lock.lockMode() == null ? "ACCESS EXCLUSIVE" : words(lock.lockMode()),
                    lock.NOWAIT() == null,
                    position);
        } else if (context instanceof PartitaParser.DeclareCursorContext declare) {
            return new Statement.DeclareCursor(
                    folded(declare.sessionName()), declare.WITH() != null, written(declare.cursorQuery()), position);
        } else if (context instanceof PartitaParser.FetchCursorContext fetch) {
            return new Statement.FetchCursor(folded(fetch.sessionName()), count(fetch), fetch.MOVE() != null, position);
        } else if (context instanceof PartitaParser.DoBlockContext block) {
            return doBlock(block);
        }
        return discard((PartitaParser.DiscardContext) context);
    }

    private Statement doBlock(PartitaParser.DoBlockContext block) {
        if (block.language() != null && !words(block.language()).matches("LANGUAGE ['\"]?PLPGSQL['\"]?")) {
            throw source.unsupported(block.language().start, "DO takes only LANGUAGE plpgsql");
        }
        Token body = block.STRING().getSymbol();
        return new Statement.Do(
                new Expression.StringLiteral(LiteralBuilder.unquote(source.text(body)), source.position(body)),
                source.position(block));
    }

    private Statement alterDatabase(PartitaParser.AlterDatabaseContext alter) {
        Statement.SetSettings change =
                alter.setSetting() == null ? reset(alter.resetSetting()) : set(alter.setSetting());
        if (change.isLocal()
                || (alter.condition != null && !source.text(alter.condition).equalsIgnoreCase("EMPTY"))) {
            throw source.failure(alter.start, ALTER_DATABASE);
        }
        return new Statement.AlterDatabase(
                Optional.ofNullable(alter.sessionName()).map(this::folded),
                change.values().stream().findFirst(),
                source.position(alter));
    }

    private Statement.SetSettings reset(PartitaParser.ResetSettingContext reset) {
        return new Statement.SetSettings(
                reset.ALL() != null
                        ? List.of()
                        : List.of(new Statement.SettingValue(setting(reset.settingName()), Optional.empty())),
                reset.LOCAL() != null,
                source.position(reset));
    }

    private Statement.SetSettings set(PartitaParser.SetSettingContext set) {
        String name = setting(set.settingName());
        Token first = set.settingValue(0).start;
        if (set.sign == null && !PHRASES.containsValue(name)) {
            throw source.failure(
                    first,
                    name.equals("time")
                            ? "SET TIME ZONE needs a zone, such as 'Europe/Berlin'"
                            : "write = or TO before the value of " + name);
        }
        String value = set.settingValue().stream()
                .filter(each -> !each.equals(set.ordering))
                .map(this::value)
                .collect(Collectors.joining(", "));
        boolean isDefault = first.equals(set.stop)
                && (first.getType() == PartitaLexer.DEFAULT
                        || (first.getType() == PartitaLexer.LOCAL && name.equals(TIME_ZONE)));
        return new Statement.SetSettings(
                List.of(new Statement.SettingValue(name, isDefault ? Optional.empty() : Optional.of(value))),
                set.LOCAL() != null,
                source.position(set));
    }

    private String value(PartitaParser.SettingValueContext value) {
        if (value.STRING() != null) {
            String text = text(value.STRING().getSymbol());
            return value.INTERVAL() == null ? text : "INTERVAL '" + text + "'";
        }
        return value.start.equals(value.stop) ? names.name(value).text() : written(value);
    }

    private static Statement characteristics(Statement.SetTransaction modes) {
        List<Statement.SettingValue> values = new ArrayList<>();
        modes.isolation()
                .ifPresent(level -> values.add(new Statement.SettingValue(
                        "default_transaction_isolation",
                        Optional.of(level.name().replace('_', ' ')))));
        modes.readOnly()
                .ifPresent(only -> values.add(
                        new Statement.SettingValue("default_transaction_read_only", Optional.of(only.toString()))));
        return values.isEmpty()
                ? new Statement.Empty(modes.position())
                : new Statement.SetSettings(values, false, modes.position());
    }

    private String setting(PartitaParser.SettingNameContext name) {
        if (name.dottedName() == null) {
            return name.ZONE() != null ? TIME_ZONE : "transaction_isolation";
        }
        String written = dotted(name.dottedName().sessionName()).toLowerCase(Locale.ROOT);
        return PHRASES.getOrDefault(written, written);
    }

    private Identifier table(PartitaParser.DottedNameContext name) {
        List<PartitaParser.SessionNameContext> parts = name.sessionName();
        if (!SCHEMAS.contains(dotted(parts.subList(0, parts.size() - 1)))) {
            throw source.failure(name.start, "the only schema is public");
        }
        return names.name(name.stop);
    }

    private long count(PartitaParser.FetchCursorContext fetch) {
        if (fetch.INTEGER() == null) {
            return fetch.ALL() == null ? 1 : Long.MAX_VALUE;
        }
        // A count beyond the range of a long becomes the greatest one.
        return (long) Double.parseDouble(fetch.INTEGER().getText());
    }

    private Statement discard(PartitaParser.DiscardContext discard) {
        Statement.Discarded what = switch ((discard.DISCARD() == null ? discard.start : discard.stop).getType()) {
            case PartitaLexer.CLOSE -> Statement.Discarded.CURSORS;
            case PartitaLexer.DEALLOCATE -> Statement.Discarded.STATEMENTS;
            case PartitaLexer.ALL -> Statement.Discarded.ALL;
            case PartitaLexer.SEQUENCES -> Statement.Discarded.SEQUENCES;
            case PartitaLexer.PLANS -> Statement.Discarded.PLANS;
            default -> Statement.Discarded.TEMPORARY;
        };
        return new Statement.Discard(
                what, Optional.ofNullable(discard.sessionName()).map(this::folded), source.position(discard));
    }

    private SyntaxFailure explain(Expectations.Mistake mistake) {
        Token at = tokens.get(Math.min(mistake.at(), tokens.size() - 2));
        if (tokens.type(mistake.at() - 1) == PartitaLexer.SEMICOLON) {
            return source.failure(at, "a second statement begins here; send one at a time");
        }
        return switch (tokens.type(0)) {
            case PartitaLexer.SET ->
                source.failure(
                        at,
                        "write SET [LOCAL] name = value, with the value in single quotes, or SET TIME ZONE 'Europe/Berlin'");

            case PartitaLexer.LOCK ->
                source.failure(
                        at,
                        "write LOCK TABLE name [IN mode MODE] [NOWAIT], with one of the modes ACCESS SHARE, ROW SHARE, ROW EXCLUSIVE,"
                                + " SHARE UPDATE EXCLUSIVE, SHARE, SHARE ROW EXCLUSIVE, EXCLUSIVE, ACCESS EXCLUSIVE");
            case PartitaLexer.DECLARE ->
                source.unsupported(
                        at,
                        "SCROLL and BINARY cursors are not supported; write DECLARE name CURSOR [WITH HOLD] FOR query");
            case PartitaLexer.FETCH, PartitaLexer.MOVE ->
                source.unsupported(at, "a cursor only goes forward; write FETCH or MOVE [count | ALL] FROM name");
            case PartitaLexer.DO -> source.failure(at, "write DO $$ BEGIN … END $$");
            case PartitaLexer.ALTER -> source.failure(at, ALTER_DATABASE);
            case PartitaLexer.DISCARD -> source.failure(at, "DISCARD takes ALL, SEQUENCES, PLANS or TEMPORARY");
            default -> source.failure(at, "the statement takes one name, or ALL");
        };
    }

    private String dotted(List<PartitaParser.SessionNameContext> parts) {
        return parts.stream().map(this::folded).collect(Collectors.joining("."));
    }

    private String folded(PartitaParser.SessionNameContext name) {
        return names.name(name).folded().text();
    }

    private String text(Token literal) {
        return LiteralBuilder.unquote(source.text(literal));
    }

    private String written(ParserRuleContext context) {
        return source.text().substring(context.start.getStartIndex(), context.stop.getStopIndex() + 1);
    }

    private static String words(ParserRuleContext context) {
        return context.children.stream()
                .map(word -> Words.upperCase(word.getText()))
                .collect(Collectors.joining(" "));
    }
}
