package io.partita.examples.patterns;

import java.math.BigDecimal;
import java.util.List;

/**
 * What one step of a pattern did and cost.
 *
 * @param path the access paths of its plan
 * @param result its only value, the number of its rows, or that the store refused it
 * @param rows the rows of a query, with a comma between the values
 */
record CostRow(String step, String path, double readUnits, double writeUnits, String result, List<String> rows) {
    @Override
    public String toString() {
        return "| " + String.join(" | ", step, path, plain(readUnits), plain(writeUnits), result) + " |";
    }

    private static String plain(double units) {
        return BigDecimal.valueOf(units).stripTrailingZeros().toPlainString();
    }
}
