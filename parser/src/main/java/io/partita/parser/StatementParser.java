package io.partita.parser;

import io.partita.parser.internal.block.BlockReader;
import io.partita.parser.internal.statement.StatementReader;
import io.partita.parser.internal.statement.StatementReader.Spelling;
import io.partita.parser.internal.token.SyntaxFailure;
import io.partita.parser.internal.token.Words;
import io.partita.parser.script.NestedComments;
import io.partita.parser.script.ScriptReader;
import io.partita.parser.syntax.BlockStep;
import io.partita.parser.syntax.DeclaredParameter;
import io.partita.parser.syntax.Expression.PathExpression;
import io.partita.parser.syntax.Expression.StringLiteral;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Statement;
import io.partita.parser.syntax.TypeName;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Text to syntax tree. Stateless and safe to share between threads.
 */
public final class StatementParser {
    /** The longest statement, in chars; longer text is refused before it is read. */
    public static final int MAX_LENGTH = 1 << 20;

    /** How deep parentheses, literals and CASE may be nested; a subquery counts as three levels. */
    public static final int MAX_DEPTH = 100;

    private StatementParser() {}

    /**
     * Parses exactly one statement; a trailing semicolon is allowed.
     *
     * @throws SyntaxException if the text is not a statement, too long or nested too deeply
     */
    public static Statement parse(String text) {
        return parse(text, List.of());
    }

    /** Parses as {@link #parse(String)} does a statement whose first parameters are declared. */
    public static Statement parse(String text, List<DeclaredParameter> declared) {
        return parse(text, Spelling.SQL, declared, path -> {});
    }

    /** Parses as {@link #parse} does, but {@code missing} is a name, and unquoted aliases of tables are in lower case. */
    public static Statement parsePostgresql(String text) {
        return parsePostgresql(text, List.of());
    }

    public static Statement parsePostgresql(String text, List<DeclaredParameter> declared) {
        return parse(text, Spelling.POSTGRESQL, declared, path -> {});
    }

    /** Parses as {@link #parsePostgresql} does, and puts unquoted names in lower case. Paths keep their case, since they may lead into documents. */
    public static Statement parseFolded(String text) {
        return parseFolded(text, List.of());
    }

    public static Statement parseFolded(String text, List<DeclaredParameter> declared) {
        return parse(text, Spelling.FOLDED, declared, path -> {});
    }

    /** Parses as {@link #parse} does, but without the quotes and the schema of other databases: {@code "public"."i"} is an index. */
    public static Statement parsePartiql(String text) {
        return parse(text, Spelling.PARTIQL, List.of(), path -> {});
    }

    /**
     * Parses the name of a type.
     *
     * @throws SyntaxException if it is none
     */
    public static TypeName parseType(String text) {
        return reading(() -> StatementReader.type(text)).at(Position.NONE);
    }

    /**
     * Parses the body of a DO. The SQL in it is parsed later, as statements of their own.
     *
     * @throws SyntaxException if it is no block
     */
    public static BlockStep.Block parseBlock(Statement.Do statement) {
        StringLiteral body = statement.body();
        return reading(
                () -> BlockReader.read(new StringLiteral(NestedComments.flatten(body.value()), body.position())));
    }

    /**
     * Returns the paths that stand for values in a statement that may have parameters, in the order of the text. A definition has none.
     *
     * @throws SyntaxException as {@link #parse} does
     */
    public static List<PathExpression> valuePaths(String text, boolean isPostgresql) {
        Map<Integer, PathExpression> paths = new TreeMap<>();
        Statement statement = parse(
                text,
                isPostgresql ? Spelling.POSTGRESQL : Spelling.SQL,
                List.of(),
                path -> paths.put(path.root().position().offset(), path));
        boolean isDefinition = !(statement instanceof Statement.CreateTableAs)
                && Set.of("CREATE", "ALTER").contains(new ScriptReader(text).nextWord());
        return isDefinition ? List.of() : List.copyOf(paths.values());
    }

    private static Statement parse(
            String text, Spelling spelling, List<DeclaredParameter> declared, Consumer<PathExpression> onPath) {
        if (text.length() > MAX_LENGTH) {
            throw new SyntaxException(
                    "the statement has " + text.length() + " characters; it may have " + MAX_LENGTH, Position.NONE);
        }
        return reading(() -> StatementReader.read(text, MAX_DEPTH, spelling, declared, onPath));
    }

    private static <T> T reading(Supplier<T> reader) {
        try {
            return reader.get();
        } catch (SyntaxFailure e) {
            throw new SyntaxException(e.getMessage(), e.position(), e.isUnsupported());
        }
    }

    /** The words, in capitals, that are names only in double quotes. */
    public static Set<String> reservedWords() {
        return Words.reserved();
    }
}
