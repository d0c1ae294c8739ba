package io.partita.tck.sql.reference;

import java.math.BigDecimal;
import java.math.MathContext;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Rows as text, in which equal values are equal whatever their Java types.
 *
 * @param rows in the order that they came in
 */
public record Rows(List<String> rows) {
    private static final MathContext FEW_DIGITS = new MathContext(9);
    private static final int FEW_PLACES = 9;
    private static final Pattern INTERVAL =
            Pattern.compile("(?=.)(?:(-?\\d+) days?)? ?(?:([+-]?)(\\d+):(\\d\\d):([\\d.]+))?");

    /**
     * Asks a query.
     *
     * @param rounded whether only the first digits of numbers count
     */
    public static Rows of(Connection connection, String query, boolean rounded) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet cells = statement.executeQuery(query)) {
            int columns = cells.getMetaData().getColumnCount();
            List<String> rows = new ArrayList<>();
            while (cells.next()) {
                List<String> values = new ArrayList<>(columns);
                for (int column = 1; column <= columns; column++) {
                    values.add(text(cell(cells, column), rounded));
                }
                rows.add(String.join(" | ", values));
            }
            return new Rows(rows);
        }
    }

    /** Equal intervals have several texts, and a group may show any of them. So an interval is read as its length. */
    private static @Nullable Object cell(ResultSet cells, int column) throws SQLException {
        Matcher interval = INTERVAL.matcher(String.valueOf(cells.getString(column)));
        if (!interval.matches() || interval.group().isBlank()) {
            return cells.getObject(column);
        }
        Duration days = Duration.ofDays(interval.group(1) == null ? 0 : Long.parseLong(interval.group(1)));
        return interval.group(2) == null ? days : days.plus(Duration.parse(interval.replaceFirst("$2PT$3H$4M$5S")));
    }

    private static String text(@Nullable Object value, boolean rounded) {
        if (value == null) {
            return "NULL";
        } else if (value instanceof Number number) {
            BigDecimal exact = new BigDecimal(number.toString());
            BigDecimal shown =
                    rounded ? exact.round(FEW_DIGITS).setScale(FEW_PLACES, java.math.RoundingMode.HALF_UP) : exact;
            return shown.signum() == 0 ? "0" : shown.stripTrailingZeros().toPlainString();
        }
        return value instanceof Boolean ? value.toString() : "'" + value + "'";
    }

    /** The same rows in an order that only depends on them. */
    public Rows sorted() {
        return new Rows(rows.stream().sorted().toList());
    }

    /** The same rows after one more. */
    public Rows after(String first) {
        return new Rows(Stream.concat(Stream.of(first), rows.stream()).toList());
    }

    @Override
    public String toString() {
        return rows.size() + " rows"
                + String.join("", rows.stream().limit(60).map("\n  "::concat).toList());
    }
}
