package io.partita.jdbc.open;

import io.partita.jdbc.error.SqlErrors;
import io.partita.parser.StatementParser;
import io.partita.parser.SyntaxException;
import io.partita.parser.script.NestedComments;
import io.partita.parser.script.ScriptReader;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Statement;
import io.partita.planner.model.catalog.View;
import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.session.SessionOptions;
import io.partita.planner.model.session.TemporaryView;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The file that the property {@code viewsFile} names. Its views are only parsed here, so a connection costs no request for them. */
public final class ViewsFile {
    private static final int MOST_BYTES = 1 << 20;

    private final String name;
    private final int edition;

    private ViewsFile(String name, int edition) {
        this.name = name;
        this.edition = edition;
    }

    /**
     * Returns no views if the settings name no file.
     *
     * @throws QueryException if the file cannot be read, or has another statement
     */
    public static List<TemporaryView> read(ConnectionSettings settings) {
        String name = settings.text(ConnectionProperty.VIEWS_FILE);
        return name.isEmpty()
                ? List.of()
                : new ViewsFile(name, settings.options().edition()).views();
    }

    /** Reads the file, so that a server with a wrong one does not start. */
    public static void check(ConnectionSettings settings) throws SQLException {
        try {
            read(settings);
        } catch (QueryException wrong) {
            throw SqlErrors.of(wrong);
        }
    }

    private List<TemporaryView> views() {
        String script = edition > 1 ? NestedComments.flatten(text()) : text();
        Map<String, TemporaryView> views = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        ScriptReader.statements(script).forEach(piece -> {
            try {
                add(piece.text(), views);
            } catch (SyntaxException | QueryException wrong) {
                throw refused(
                        "has a mistake in the statement that begins in line "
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
        String mark = dialect == SessionOptions.Dialect.SQL && View.editionAt(statement, begin, edition) > 1
                ? View.markOf(2)
                : "";
        TemporaryView view = new TemporaryView(
                create.view().text(),
                create.columns().stream().map(Identifier::text).toList(),
                mark + View.text(statement.substring(begin), dialect));
        if (create.orReplace() || !views.containsKey(view.name())) {
            views.put(view.name(), view);
        } else if (!create.ifNotExists()) {
            throw new QueryException(QueryErrorCode.DUPLICATE_TABLE, "the view " + view.name() + " is there twice");
        }
    }

    private String text() {
        try (InputStream file = Files.newInputStream(Path.of(name))) {
            byte[] bytes = file.readNBytes(MOST_BYTES + 1);
            if (bytes.length > MOST_BYTES) {
                throw refused("is larger than 1 MB", null);
            }
            boolean isWide = bytes.length > 1 && (bytes[0] == (byte) 0xFF || bytes[0] == (byte) 0xFE);
            String text = (isWide ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8)
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
            return text.startsWith("\uFEFF") ? text.substring(1) : text;
        } catch (CharacterCodingException foreign) {
            throw refused("is not in UTF-8; save it in that encoding", foreign);
        } catch (NoSuchFileException missing) {
            throw refused(
                    "does not exist; a relative name starts at " + Path.of("").toAbsolutePath(), missing);
        } catch (IOException | InvalidPathException unreadable) {
            throw refused("cannot be read: " + unreadable, unreadable);
        }
    }

    private QueryException refused(String why, @Nullable Exception cause) {
        return QueryException.of(QueryErrorCode.INVALID_DEFINITION, "the viewsFile " + name + " " + why, cause);
    }
}
