package io.partita.planner.optimizer.compile;

import io.partita.engine.api.system.StoredNames;
import io.partita.parser.script.ScriptReader;
import io.partita.parser.syntax.TypeName;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.constraint.TableConstraint;
import io.partita.planner.catalog.dependency.Dependencies;
import io.partita.planner.catalog.table.Column;
import io.partita.planner.catalog.table.SchemaObject;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.View;
import io.partita.planner.values.error.Permitted;
import io.partita.planner.values.type.NameLength;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Cuts the names of a statement to 63 bytes, as PostgreSQL does. An object that has a longer name stays within reach. */
final class LongNames {

    private static final Pattern PLAIN = Pattern.compile("[\\p{L}_][\\p{L}\\p{N}\\p{M}_$]*+");
    private static final Pattern DRAW = Pattern.compile("(?i)NEXTVAL\\s*+\\(\\s*+'(?:public\\.)?\"?([^'\"]++)(\"?')");
    private static final Pattern OF_DOCUMENT_TABLE = Pattern.compile("(?i)\\bPARTITION\\s+KEY\\b");

    private static final char LAST_ASCII = 127;

    private LongNames() {}

    /** Returns the text with blanks in the place of what is cut, so that all positions hold. */
    static String cut(String text, SqlCatalog catalog) {
        if (!mayHaveOne(text) || OF_DOCUMENT_TABLE.matcher(text).find()) {
            return text;
        }
        List<ScriptReader.Piece> tokens = ScriptReader.tokens(text).toList();
        return cutNames(
                cutSequences(text, tokens, catalog),
                tokens.stream().filter(LongNames::isName).toList(),
                catalog);
    }

    /** Each statement passes here, with all its literals. A regular expression would take most of the time to compile a large INSERT. */
    private static boolean mayHaveOne(String text) {
        int word = 0;
        int quoted = -1;
        for (int i = 0; i < text.length(); i++) {
            char next = text.charAt(i);
            word = next == '_' || next == '$' || Character.isLetterOrDigit(next) ? word + 1 : 0;
            if (next == '"') {
                quoted = 0;
            } else if (quoted >= 0) {
                quoted++;
            }
            if (next > LAST_ASCII || word > NameLength.LIMIT || quoted > NameLength.LIMIT) {
                return true;
            }
        }
        return false;
    }

    /** A default or a view keeps the text of NEXTVAL, and its dependency is read from there. */
    private static String cutSequences(String text, List<ScriptReader.Piece> tokens, SqlCatalog catalog) {
        StringBuilder cut = new StringBuilder(text);
        Matcher call = DRAW.matcher(text);
        for (ScriptReader.Piece token : tokens) {
            if (call.region(token.offset(), text.length()).lookingAt()) {
                String written = call.group(1);
                String name = Permitted.answer(() -> catalog.sequences().orCut(written))
                        .findAny()
                        .orElse(written);
                cut.replace(
                        call.start(1), call.end(), name + call.group(2) + " ".repeat(written.length() - name.length()));
            }
        }
        return cut.toString();
    }

    private static String cutNames(String text, List<ScriptReader.Piece> names, SqlCatalog catalog) {
        List<ScriptReader.Piece> tooLong = names.stream()
                .filter(name -> NameLength.of(unquoted(name)) > NameLength.LIMIT)
                .toList();
        if (tooLong.isEmpty()) {
            return text;
        }
        Set<String> written = names.stream().map(name -> lower(unquoted(name))).collect(Collectors.toSet());
        List<SqlTable> tables = Permitted.answer(catalog::tableNames)
                .flatMap(List::stream)
                .filter(table -> written.contains(lower(StoredNames.shown(table))))
                .flatMap(table -> Permitted.answer(() -> catalog.hasTable(table) ? catalog.table(table) : null))
                .toList();
        if (!tables.stream().allMatch(SqlTable::isSqlTable)) {
            return text;
        }
        List<View> views = catalog.views().values().stream()
                .filter(view -> written.contains(lower(view.name())))
                .toList();
        StringBuilder cut = new StringBuilder(text);
        for (ScriptReader.Piece name : tooLong) {
            if (!exists(unquoted(name), tables, views, catalog)) {
                cut.replace(name.offset(), name.offset() + name.text().length(), padded(name));
            }
        }
        return cut.toString();
    }

    private static boolean exists(String name, List<SqlTable> tables, List<View> views, SqlCatalog catalog) {
        Stream<String> ofTables = tables.stream()
                .flatMap(table -> Stream.of(
                                Stream.of(StoredNames.shown(table.name())),
                                table.columns().stream().map(Column::name),
                                table.rules().constraints().stream().map(TableConstraint::name))
                        .flatMap(Function.identity()));
        return ofTables.anyMatch(name::equalsIgnoreCase)
                || views.stream().anyMatch(view -> lower(view.statement()).contains(lower(name)))
                || Permitted.answer(() -> catalog.sequences().find(name))
                        .findAny()
                        .isPresent()
                || !new Dependencies(catalog)
                        .ownersInAnyCase(SchemaObject.index(name))
                        .isEmpty()
                || Permitted.answer(catalog::tableNames).findAny().isEmpty();
    }

    private static boolean isName(ScriptReader.Piece token) {
        String text = token.text();
        return (text.length() > 2 && text.startsWith("\"") && text.endsWith("\""))
                || PLAIN.matcher(text).matches();
    }

    private static String unquoted(ScriptReader.Piece name) {
        String text = name.text();
        return text.startsWith("\"") ? text.substring(1, text.length() - 1).replace("\"\"", "\"") : text;
    }

    private static String padded(ScriptReader.Piece name) {
        String cut = NameLength.cut(unquoted(name), NameLength.LIMIT);
        String text = name.text().startsWith("\"") ? TypeName.quoted(cut) : cut;
        return text + " ".repeat(name.text().length() - text.length());
    }

    private static String lower(String text) {
        return text.toLowerCase(Locale.ROOT);
    }
}
