package io.partita.planner.catalog.table;

import io.partita.parser.StatementParser;
import io.partita.parser.SyntaxException;
import io.partita.parser.script.NestedComments;
import io.partita.parser.script.ScriptReader;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Statement;
import io.partita.planner.catalog.older.ViewMarks;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.values.session.TemporaryView;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A script of CREATE VIEW statements, which is parsed and not bound.
 *
 * @param origin what a message calls the script */
public record ViewScript(String origin, String text) {
    public List<TemporaryView> views() {
        String script = NestedComments.flatten(text);
        Map<String, TemporaryView> views = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        ScriptReader.statements(script).forEach(piece -> {
            try {
                add(piece.text(), views);
            } catch (SyntaxException | QueryException wrong) {
                throw QueryException.of(
                        QueryErrorCode.INVALID_DEFINITION,
                        origin + " has a mistake in the statement that begins in line "
                                + script.substring(0, piece.offset() + 1)
                                        .lines()
                                        .count() + ": " + wrong.getMessage(),
                        wrong);
            }
        });
        return TemporaryView.changed(List.of(), List.of(), List.copyOf(views.values()));
    }

    /** The file is in the dialect {@code sql}, as SHOW ENTITIES and SHOW CREATE VIEW print it. */
    private void add(String statement, Map<String, TemporaryView> views) {
        // The parser's message would show the text of a file that is no script.
        if (!new ScriptReader(statement).nextWord().equals("CREATE")
                || !(StatementParser.parse(statement) instanceof Statement.CreateView create)) {
            throw new QueryException(QueryErrorCode.INVALID_STATEMENT, "only CREATE VIEW belongs here");
        }
        int begin = create.query().position().offset();
        SessionOptions.Dialect dialect = View.dialectAt(statement, begin, SessionOptions.Dialect.SQL);

        TemporaryView view = new TemporaryView(
                create.view().text(),
                create.columns().stream().map(Identifier::text).toList(),
                View.text(statement.substring(begin), dialect, ViewMarks.hasDocumentRulesAt(statement, begin)),
                true);
        if (create.orReplace() || !views.containsKey(view.name())) {
            views.put(view.name(), view);
        } else if (!create.ifNotExists()) {
            throw new QueryException(QueryErrorCode.DUPLICATE_TABLE, "the view " + view.name() + " is there twice");
        }
    }
}
