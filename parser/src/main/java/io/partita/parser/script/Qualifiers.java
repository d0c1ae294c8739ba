package io.partita.parser.script;

import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * What the schemas before the names of a statement say. The grammar knows only the default database and {@code public}, and drops both.
 *
 * @param text the statement with blanks in the place of the current database and of {@code pg_temp}, so that all positions hold
 * @param permanent the offsets of the names after {@code public}
 * @param temporary the offsets of the names after {@code pg_temp}
 */
public record Qualifiers(String text, Set<Integer> permanent, Set<Integer> temporary) {
    public static final Qualifiers NONE = new Qualifiers("", Set.of(), Set.of());

    private static final Pattern SCHEMA = Pattern.compile("(?i)public|pg_catalog|information_schema|pg_temp(_1)?");

    /** Reads a statement in a database, which may have several names. */
    public static Qualifiers read(String statement, Set<String> databaseNames) {
        return read(statement, databaseNames::contains);
    }

    /** The text for a check of its syntax alone, where any name may be that of the database. */
    public static String inAnyDatabase(String statement) {
        return read(statement, name -> true).text();
    }

    private static Qualifiers read(String statement, Predicate<String> isDatabase) {
        if (!SCHEMA.matcher(statement).find()) {
            return new Qualifiers(statement, Set.of(), Set.of());
        }
        List<ScriptReader.Piece> tokens = ScriptReader.tokens(statement).toList();
        char[] text = statement.toCharArray();
        Set<Integer> permanent = new HashSet<>();
        Set<Integer> temporary = new HashSet<>();
        for (int at = 0; at + 2 < tokens.size(); at++) {
            String schema = tokens.get(at + 1).text().equals(".") ? name(tokens, at) : "";
            boolean followsDot = name(tokens, at - 1).equals(".");
            boolean followsDatabase = followsDot
                    && at > 1
                    && isDatabase.test(name(tokens, at - 2))
                    && !name(tokens, at - 3).equals(".");
            if (SCHEMA.matcher(schema).matches() && (followsDatabase || !followsDot)) {
                boolean isTemporary = schema.startsWith("pg_temp");
                (isTemporary ? temporary : permanent).add(tokens.get(at + 2).offset());
                tokens.subList(followsDatabase ? at - 2 : at, isTemporary ? at + 2 : at)
                        .forEach(token -> Arrays.fill(
                                text,
                                token.offset(),
                                token.offset() + token.text().length(),
                                ' '));
            }
        }
        return new Qualifiers(new String(text), permanent, temporary);
    }

    private static String name(List<ScriptReader.Piece> tokens, int at) {
        String text = at < 0 ? "" : tokens.get(at).text();
        return text.startsWith("\"") ? text.replace("\"", "") : text.toLowerCase(Locale.ROOT);
    }

    /** The same with one more name of a temporary table. */
    public Qualifiers withTemporary(int offset) {
        Set<Integer> more = new HashSet<>(temporary);
        more.add(offset);
        return new Qualifiers(text, permanent, more);
    }
}
