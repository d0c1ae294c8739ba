package io.partita.planner.writes.transaction.item;

/**
 * Which statement of a transaction a write comes from, for the messages of a failed commit.
 *
 * @param number from 1
 * @param text of the statement, without the values of its parameters; empty if it is the whole transaction
 * @param isInsert whether an item that is there already is a duplicate to it
 */
public record StatementOrigin(int number, String text, boolean isInsert) {
    private static final int MAX_LENGTH = 80;

    @Override
    public String toString() {
        if (text.isEmpty()) {
            return "the statement";
        }
        String line = text.strip().replaceAll("\\s+", " ");
        return "statement " + number + " (" + (line.length() <= MAX_LENGTH ? line : line.substring(0, MAX_LENGTH) + "…")
                + ")";
    }
}
