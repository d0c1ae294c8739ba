package io.partita.planner.binder.view;

import io.partita.parser.script.ScriptReader;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Statement;
import io.partita.parser.syntax.TypeName;
import io.partita.parser.syntax.ViewRules;
import io.partita.planner.catalog.table.View;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The clause WITH RULES of a view.
 *
 * @param source the text to which its positions refer
 */
public record WrittenRules(ViewRules clause, String source) {
    private static final Pattern WORD = Pattern.compile("rules", Pattern.CASE_INSENSITIVE);

    /** Returns null if the stored text has none. */
    public static @Nullable WrittenRules of(View view) {
        if (!WORD.matcher(view.query()).find()) {
            return null;
        }
        String statement = "CREATE VIEW v AS " + view.withoutOption();
        return of((Statement.CreateView) ViewBinder.parse(statement, view), statement);
    }

    public static @Nullable WrittenRules of(Statement.CreateView create, String source) {
        return create.rules().map(clause -> new WrittenRules(clause, source)).orElse(null);
    }

    public String text() {
        return rest().substring(0, clause.position().length());
    }

    /** The source from the beginning of the clause. */
    String rest() {
        return source.substring(clause.position().offset());
    }

    /** All names in it, whatever they stand for. */
    public Stream<Identifier> names() {
        return ScriptReader.tokens(text())
                .map(token -> new TypeName(token.text(), List.of(), Position.NONE).identifier());
    }
}
