package io.partita.shell.transfer;

import java.util.Locale;

/**
 * What an import did.
 *
 * @param skipped records whose key was in the table already, under {@link ConflictRule#SKIP}
 * @param failed records that were not written, each reported with its line
 */
public record ImportSummary(long written, long skipped, long failed, Ending ending) {
    /** Why an import has ended. */
    public enum Ending {
        END_OF_FILE(""),
        /** A record has failed, and the table is unchanged. */
        REFUSED("; the table is unchanged. --max-errors -1 writes the other records"),
        TOO_MANY_FAILURES("; stopped after too many failures, and the written items stay"),
        STOPPED("; stopped");

        private final String text;

        Ending(String text) {
            this.text = text;
        }
    }

    public boolean isComplete() {
        return failed == 0 && ending == Ending.END_OF_FILE;
    }

    /** {@code 12,345 items written, 2 skipped, 1 line failed}. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder(counted(written, "item")).append(" written");
        if (skipped > 0) {
            text.append(String.format(Locale.ROOT, ", %,d skipped", skipped));
        }
        if (failed > 0) {
            text.append(", ").append(counted(failed, "line")).append(" failed");
        }
        return text.append(ending.text).toString();
    }

    private static String counted(long count, String noun) {
        return String.format(Locale.ROOT, "%,d %s%s", count, noun, count == 1 ? "" : "s");
    }
}
