package io.partita.planner.catalog.older;

import io.partita.planner.catalog.constraint.RuleText;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import java.util.stream.Stream;

/**
 * Translates between the query of a view and its forms with the mark of an edition. Edition 3 is today's meaning, and edition 2 has the rules
 * of documents. A text without a mark is of edition 1, which also has those rules once {@link UnmarkedViews} has rewritten it.
 */
public final class ViewMarks {
    private static final String FIRST = "/* edition 1 */ ";
    private static final String SECOND = "/* edition 2 */ ";

    /** It is also part of the signature of a job. */
    public static final String THIRD = "/* edition 3 */ ";

    /** The store has these in the place of the comments. They are no SQL, so a client that does not know one refuses the view. */
    private static final String STORED_SECOND = "EDITION 2: ";

    private static final String STORED_THIRD = "EDITION 3: ";
    private static final String STORED_POSTGRESQL = "DIALECT postgresql: ";

    private ViewMarks() {}

    /** The query that a text of the store means. */
    public static String decode(String stored) {
        String marked = withPrefix(NumericTimes.unmarked(stored), STORED_POSTGRESQL, RuleText.POSTGRESQL_MARK);
        return query(withPrefix(withPrefix(marked, STORED_SECOND, SECOND), STORED_THIRD, THIRD));
    }

    /** The text that the store keeps of a query. */
    public static String encode(String query) {
        String stored = withPrefix(marked(NumericTimes.marked(query)), RuleText.POSTGRESQL_MARK, STORED_POSTGRESQL);
        return withPrefix(withPrefix(stored, SECOND, STORED_SECOND), THIRD, STORED_THIRD);
    }

    /** The query that a text of an older dump, or of a message of a session, means. */
    public static String query(String marked) {
        if (marked.startsWith(THIRD)) {
            return marked.substring(THIRD.length());
        } else if (marked.startsWith(SECOND)) {
            return withPrefix(marked, SECOND, RuleText.DOCUMENT_RULES_MARK);
        }
        String text = withPrefix(marked, FIRST, "");
        return RuleText.DOCUMENT_RULES_MARK
                + (text.startsWith(RuleText.POSTGRESQL_MARK) ? text : UnmarkedViews.rewritten(text));
    }

    /** The text that a message of a session has for a query. */
    public static String marked(String query) {
        if (!query.startsWith(RuleText.DOCUMENT_RULES_MARK)) {
            return THIRD + query;
        }
        String text = query.substring(RuleText.DOCUMENT_RULES_MARK.length());
        return text.startsWith(RuleText.POSTGRESQL_MARK) ? text : SECOND + text;
    }

    /**
     * Whether the query at an offset of a statement has the rules of documents, by the mark that this release or an older one has printed.
     *
     * @throws QueryException INVALID_DEFINITION for a view of an older dump that has not been rewritten
     */
    public static boolean hasDocumentRulesAt(String statement, int offset) {
        int end = offset
                - Stream.of(RuleText.POSTGRESQL_MARK, RuleText.SQL_MARK)
                        .filter(mark -> endsAt(statement, offset, mark))
                        .mapToInt(String::length)
                        .sum();
        if (endsAt(statement, end, FIRST)) {
            throw new QueryException(
                    QueryErrorCode.INVALID_DEFINITION,
                    "this view is of edition 1, which is gone; load its dump with 'partita sql -f', or remove the comment to give the view today's meaning");
        }
        return endsAt(statement, end, RuleText.DOCUMENT_RULES_MARK) || endsAt(statement, end, SECOND);
    }

    private static boolean endsAt(String statement, int end, String mark) {
        return statement.startsWith(mark, end - mark.length());
    }

    private static String withPrefix(String text, String former, String other) {
        return text.startsWith(former) ? other + text.substring(former.length()) : text;
    }
}
