package io.partita.parser.internal.statement;

import io.partita.parser.internal.PartitaParser;
import io.partita.parser.internal.token.Source;
import io.partita.parser.internal.token.Words;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Statement;
import io.partita.parser.syntax.Statement.CopyOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.antlr.v4.runtime.Token;

/** COPY, with its options in parentheses or in the older form without them. */
record CopyBuilder(Source source, Builders builders) {
    Statement copy(PartitaParser.CopyContext context) {
        boolean loads = context.FROM() != null;
        if (!source.text(context.channel).equalsIgnoreCase(loads ? "STDIN" : "STDOUT")) {
            throw source.failure(
                    context.channel,
                    "COPY opens no files or programs; write FROM STDIN or TO STDOUT, or use \\copy in the shell");
        }
        List<CopyOption> options = Stream.concat(
                        context.copyOption().stream().map(this::option),
                        context.bareCopyOption().stream().map(this::option))
                .toList();
        Position position = source.position(context);
        if (context.query() != null) {
            if (loads) {
                throw source.failure(context.query().start, "COPY FROM fills a table; name it in place of the query");
            }
            return new Statement.CopyTo(builders.queries().query(context.query()), Optional.empty(), options, position);
        }
        Identifier table = builders.names().name(context.table);
        List<Identifier> columns = builders.names().optionalColumns(context.columnNames());
        return loads
                ? new Statement.CopyFrom(table, columns, options, position)
                : new Statement.CopyTo(
                        ImpliedQueries.columns(columns, ImpliedQueries.table(table)),
                        Optional.of(table).filter(all -> columns.isEmpty()),
                        options,
                        position);
    }

    private CopyOption option(PartitaParser.CopyOptionContext context) {
        boolean hasValue = context.getChildCount() > 1 && context.columnNames() == null;
        return new CopyOption(
                Words.upperCase(source.text(context.start)),
                hasValue ? Optional.of(value(context.stop)) : Optional.empty(),
                builders.names().optionalColumns(context.columnNames()),
                source.position(context));
    }

    private CopyOption option(PartitaParser.BareCopyOptionContext context) {
        String name = Words.upperCase(source.text(context.start));
        Optional<String> value = Optional.ofNullable(context.STRING()).map(text -> value(text.getSymbol()));
        boolean isFormat = value.isEmpty() && (name.equals("CSV") || name.equals("BINARY"));
        return new CopyOption(
                isFormat ? "FORMAT" : name, isFormat ? Optional.of(name) : value, List.of(), source.position(context));
    }

    private String value(Token token) {
        return token.getType() == PartitaParser.STRING
                ? LiteralBuilder.unquote(source.text(token))
                : source.text(token);
    }
}
