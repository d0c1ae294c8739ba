package io.partita.tck.sql.estimates;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.tck.fixtures.Level;
import io.partita.tck.fixtures.Seeds;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A query keeps its rows and types when it is written as a tool would write it, and reads at most three times as many items. */
@Tag("ci")
class EqualQueriesTest {
    /** A query that reads nothing may read a few items in another form. */
    private static final int FEWEST_ITEMS = 4;

    private static final List<String> TABLES = List.of("line l", "sale s", "buyer b");
    private static final List<String> JOINS = List.of("s.id = l.sale_id", "b.id = s.buyer_id");

    private static final List<Column> COLUMNS = List.of(
            new Column(0, "l.id", 2400),
            new Column(0, "l.sale_id", 1200),
            new Column(1, "s.id", 1200),
            new Column(1, "s.buyer_id", 400),
            new Column(1, "s.agent_id", 12),
            new Column(2, "b.id", 400),
            new Column(2, "b.mail", 400));

    private enum Rewrite {
        IDLE_CAST,
        VIEW,
        LEFT_JOIN,
        IN_FOR_OR,
        OPTIONAL_FILTER
    }

    /** @param table its place in the chain of joins */
    private record Column(int table, String name, int values) {
        boolean isText() {
            return name.endsWith("mail");
        }

        String literal(int number) {
            return isText() ? "'m" + number + "'" : String.valueOf(number);
        }

        String label() {
            return name.replace('.', '_');
        }
    }

    private record Result(List<String> types, List<String> rows, long items) {}

    @Test
    void rewritesKeepRowsTypesAndKeys() throws SQLException {
        try (Client client = new Client("jdbc:partita:mem:?" + Shop.PROPERTIES).script(Shop.SCRIPT)) {
            for (long seed : Seeds.several(Level.pick(60, 1_500)).toArray()) {
                Random random = new Random(seed * 0x9E3779B97F4A7C15L);
                long draws = random.nextLong();
                Set<Rewrite> rewrites = EnumSet.allOf(Rewrite.class);
                rewrites.removeIf(each -> random.nextBoolean());
                String plain = query(client, new Random(draws), Set.of());
                String rewritten = query(client, new Random(draws), rewrites);

                Result expected = result(client, plain);
                Result actual = result(client, rewritten);

                String name = "seed " + seed + ": " + rewritten + " for " + plain;
                assertThat(actual.types()).as(name).isEqualTo(expected.types());
                assertThat(actual.rows()).as(name).isEqualTo(expected.rows());
                assertThat(actual.items()).as(name).isLessThanOrEqualTo(3 * Math.max(FEWEST_ITEMS, expected.items()));
            }
        }
    }

    /** Draws the same numbers whatever the rewrites are. The last table of the chain has a condition, which rejects NULL. */
    private static String query(Client client, Random random, Set<Rewrite> rewrites) throws SQLException {
        int first = random.nextInt(TABLES.size());
        int last = first + random.nextInt(TABLES.size() - first);
        List<Column> columns = COLUMNS.stream()
                .filter(column -> column.table() >= first && column.table() <= last)
                .toList();
        List<Column> ofLast =
                columns.stream().filter(column -> column.table() == last).toList();
        String where = condition(pick(ofLast, random), random, rewrites);
        if (random.nextInt(3) == 0) {
            where += " AND " + condition(pick(columns, random), random, rewrites);
        }
        String from = TABLES.get(first)
                + IntStream.range(first, last)
                        .mapToObj(join -> (rewrites.contains(Rewrite.LEFT_JOIN) ? " LEFT JOIN " : " JOIN ")
                                + TABLES.get(join + 1) + " ON " + JOINS.get(join))
                        .collect(Collectors.joining());
        String select = columns.stream()
                .map(column -> column.name() + " AS " + column.label())
                .collect(Collectors.joining(", ", "SELECT ", " FROM " + from));
        if (!rewrites.contains(Rewrite.VIEW)) {
            return select + " WHERE " + where + " ORDER BY 1";
        }
        String view = "joined_" + first + last + (rewrites.contains(Rewrite.LEFT_JOIN) ? "_left" : "");
        if (client.run("SELECT 1 FROM pg_views WHERE viewname = '" + view + "'").isEmpty()) {
            client.run("CREATE VIEW " + view + " AS " + select);
        }
        return "SELECT * FROM " + view + " WHERE " + where + " ORDER BY 1";
    }

    private static Column pick(List<Column> columns, Random random) {
        return columns.get(random.nextInt(columns.size()));
    }

    private static String condition(Column column, Random random, Set<Rewrite> rewrites) {
        String name = (rewrites.contains(Rewrite.VIEW) ? column.label() : column.name())
                + (rewrites.contains(Rewrite.IDLE_CAST) ? column.isText() ? "::text" : "::int" : "");
        int number = 1 + random.nextInt(column.values());
        String value = column.literal(number);
        String next = column.literal(number + 1);
        int form = random.nextInt(4);
        int option = random.nextInt(3);
        String condition = switch (form) {
            case 0 -> name + " = " + value;
            case 1 ->
                rewrites.contains(Rewrite.IN_FOR_OR)
                        ? name + " IN (" + value + ", " + next + ")"
                        : "(" + name + " = " + value + " OR " + name + " = " + next + ")";
            case 2 -> name + " BETWEEN " + value + " AND " + next;
            default -> column.isText() ? name + " LIKE 'm" + number + "%'" : name + " >= " + (column.values() - 1);
        };
        if (!rewrites.contains(Rewrite.OPTIONAL_FILTER)) {
            return condition;
        } else if (form == 0 && option == 0) {
            return name + " = COALESCE(" + value + ", " + name + ")";
        }
        return option == 1
                ? "CASE WHEN " + number + " = 0 THEN TRUE ELSE " + condition + " END"
                : "(" + value + " IS NULL OR " + condition + ")";
    }

    private static Result result(Client client, String query) throws SQLException {
        List<String> types = new ArrayList<>();
        List<String> rows = new ArrayList<>();
        try (ResultSet result = client.statement().executeQuery(query)) {
            ResultSetMetaData columns = result.getMetaData();
            for (int column = 1; column <= columns.getColumnCount(); column++) {
                types.add(columns.getColumnTypeName(column));
            }
            while (result.next()) {
                StringJoiner row = new StringJoiner(" ");
                for (int column = 1; column <= types.size(); column++) {
                    row.add(result.getString(column));
                }
                rows.add(row.toString());
            }
        }
        return new Result(types, rows, client.consumed().itemsRead());
    }
}
