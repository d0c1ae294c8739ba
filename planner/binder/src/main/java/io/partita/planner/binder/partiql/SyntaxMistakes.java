package io.partita.planner.binder.partiql;

import io.partita.parser.StatementParser;
import io.partita.parser.SyntaxException;
import io.partita.parser.syntax.Position;
import io.partita.planner.values.error.QueryException;
import java.util.Locale;
import java.util.Set;

/** Says a mistake of syntax as the service does, which knows fewer of them and shows less. */
final class SyntaxMistakes {
    private static final Set<String> FIRST_WORDS = Set.of("SELECT", "INSERT", "UPDATE", "DELETE", "EXISTS", "WITH");
    private static final Set<String> RESERVED = StatementParser.reservedWords();
    private static final String ON_AN_INDEX = "This operation is not supported on an index";
    private static final String EXISTS = "exists";

    private SyntaxMistakes() {}

    static QueryException translated(StatementText text, SyntaxException failure) {
        int offset = Math.min(failure.position().offset(), text.text().length());
        String first = text.word(text.skipped(0)).toUpperCase(Locale.ROOT);
        // The parser gets past a leading FROM only in an update.
        boolean isUpdate = first.equals("FROM") && offset > text.skipped(0);
        if (!FIRST_WORDS.contains(first) && !isUpdate) {
            return PartiqlRefusals.noDataManipulation();
        } else if (String.valueOf(failure.getMessage()).startsWith(failure.position() + ": " + ON_AN_INDEX)) {
            return PartiqlRefusals.invalid(ON_AN_INDEX);
        } else if (text.before(offset) == '[') {
            return index(text, offset, failure.position());
        } else if (existsAt(text, offset) >= 0) {
            int at = existsAt(text, offset);
            return PartiqlRefusals.function(text.word(at), text.place(at, EXISTS.length()));
        } else if (text.before(offset) == '.') {
            return PartiqlRefusals.malformed("Invalid path dot component");
        } else if (RESERVED.contains(text.word(offset).toUpperCase(Locale.ROOT))) {
            return PartiqlRefusals.malformed("Unexpected keyword");
        }
        return PartiqlRefusals.unexpectedToken();
    }

    private static QueryException index(StatementText text, int offset, Position position) {
        int digits = text.skipped(offset + 1);
        String number = text.word(digits);
        if (text.text().startsWith("-", offset)
                && !number.isEmpty()
                && number.chars().allMatch(c -> c >= '0' && c <= '9')) {
            return PartiqlRefusals.invalid("List index is not within the allowable range; index: [-" + number + "]"
                    + PartiqlRefusals.at(text.place(digits, number.length())));
        }
        return PartiqlRefusals.pathComponent(position);
    }

    /** Where {@code exists(} stands if the mistake is that it is called as a function; -1 otherwise. */
    private static int existsAt(StatementText text, int offset) {
        Position before =
                text.wordBefore(Math.min(offset + EXISTS.length(), text.text().length()), EXISTS);
        int end = before.offset() + before.length();
        boolean called = before.length() > 0
                && text.skipped(end) < text.text().length()
                && text.text().charAt(text.skipped(end)) == '(';
        return called && text.skipped(text.skipped(end) + 1) >= offset ? before.offset() : -1;
    }
}
