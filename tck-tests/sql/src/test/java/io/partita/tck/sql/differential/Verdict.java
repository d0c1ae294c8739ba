package io.partita.tck.sql.differential;

import io.partita.tck.sql.reference.Rows;
import java.sql.SQLException;
import java.util.regex.Pattern;

/**
 * What became of a statement.
 *
 * @param kind how it came out
 * @param complaint what is wrong, empty if nothing is
 * @param mark what is the same whenever the same is wrong, as far as that can be said
 */
record Verdict(Outcome kind, String complaint, String mark) {
    /** What differs between two messages about the same: names, numbers and places. */
    private static final Pattern DETAILS =
            Pattern.compile("\\d+|'[^']*'|\"[^\"]*\"|\\b\\w\\b|\\(.*|\n.*", Pattern.DOTALL);

    private static final String TIMED_OUT = "57014";

    Verdict(Outcome kind, String complaint) {
        this(kind, complaint, "");
    }

    /** Whether the same seems to be wrong. */
    boolean isLike(Verdict other) {
        return kind == other.kind && mark.equals(other.mark);
    }

    enum Outcome {
        SAME,
        /** The reference database cannot say, or what it says is known not to be comparable. */
        NOT_JUDGED,
        OTHER_ROWS,
        OTHER_ROWS_BY_OTHER_PATH,
        ERROR
    }

    static Verdict of(Databases databases, RandomStatement statement) {
        Rows expected;
        try {
            expected = Answer.ofReference(databases, statement);
        } catch (SQLException refused) {
            return databases.isInPostgresql() && !TIMED_OUT.equals(refused.getSQLState())
                    ? compare(databases, statement, refused)
                    : new Verdict(Outcome.NOT_JUDGED, "reference: " + refused.getMessage());
        }
        Verdict verdict = compare(databases, statement, statement.ours(), expected);
        boolean hinted = !statement.forced().equals(statement.ours());
        if (verdict.kind() != Outcome.SAME || !hinted) {
            return verdict;
        }
        Verdict forced = compare(databases, statement, statement.forced(), expected);
        return forced.kind() == Outcome.OTHER_ROWS
                ? new Verdict(Outcome.OTHER_ROWS_BY_OTHER_PATH, forced.complaint())
                : forced;
    }

    private static Verdict compare(Databases databases, RandomStatement statement, String text, Rows expected) {
        try {
            Rows actual = Answer.ofOurs(databases, statement, text);
            return actual.equals(expected)
                    ? new Verdict(Outcome.SAME, "")
                    : new Verdict(Outcome.OTHER_ROWS, text + "\nexpected " + expected + "\nbut got " + actual);
        } catch (SQLException refused) {
            return KnownDifferences.isKnown(refused) && !databases.isInPostgresql()
                    ? new Verdict(Outcome.NOT_JUDGED, String.valueOf(refused.getMessage()))
                    : error(text, refused);
        } catch (RuntimeException | AssertionError broken) {
            return error(text, broken);
        }
    }

    private static Verdict compare(Databases databases, RandomStatement statement, SQLException expected) {
        try {
            return new Verdict(
                    Outcome.ERROR,
                    "expected " + expected + "\nbut got " + Answer.ofOurs(databases, statement, statement.ours()),
                    expected.getSQLState());
        } catch (SQLException refused) {
            return expected.getSQLState().equals(refused.getSQLState())
                    ? new Verdict(Outcome.SAME, "")
                    : error(statement.ours() + "\nexpected " + expected, refused);
        }
    }

    private static Verdict error(String text, Throwable failure) {
        return new Verdict(
                Outcome.ERROR,
                text + "\n" + Failures.trace(failure),
                DETAILS.matcher(String.valueOf(failure.getMessage())).replaceAll(""));
    }
}
