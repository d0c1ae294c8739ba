package io.partita.tck.sql.everyday;

import java.util.List;

/**
 * What a statement has done in one database.
 *
 * @param refusal the SQLSTATE and the message, or empty
 * @param rows those of a query, or the count of a write and the rows that it has left
 * @param lost the rows that a write has changed or deleted, as they were before
 */
record Effect(String refusal, List<String> rows, List<String> lost) {
    boolean isRefused() {
        return !refusal.isEmpty();
    }

    boolean agreesWith(Effect other) {
        return isRefused() == other.isRefused() && rows.equals(other.rows) && lost.equals(other.lost);
    }

    Effect withoutZeros() {
        return new Effect(
                refusal,
                rows.stream()
                        .map(row -> row.replaceAll("(\\.\\d*[1-9])0+(?!\\d)|\\.0+(?!\\d)", "$1"))
                        .sorted()
                        .toList(),
                lost);
    }

    @Override
    public String toString() {
        return isRefused() ? refusal : rows.toString();
    }
}
