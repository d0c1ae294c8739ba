package io.partita.tck.sql.estimates;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Four random tables with keys of one to four columns and skewed, correlated values, and random statements on them. */
final class SkewedSchema {
    static final int TABLES = 4;
    private static final List<String> COLUMNS =
            List.of("tenant", "part", "kind", "id", "skewed", "twin", "rising", "ref");
    private static final List<String> LEADING = COLUMNS.subList(0, 3);

    private final Random random;
    private final List<List<List<Integer>>> rows = new ArrayList<>();
    private final List<List<String>> keys = new ArrayList<>();
    private final List<List<List<String>>> indexes = new ArrayList<>();
    private final StringBuilder script = new StringBuilder();

    /** @param text has {@code %s} in the place of a hint */
    record Query(String text, List<String> hints) {}

    SkewedSchema(long seed, int mostRows) {
        this.random = new Random(seed);
        IntStream.range(0, TABLES).forEach(table -> addTable(table, 200 + random.nextInt(mostRows)));
    }

    /** One statement a line. */
    String script() {
        return script.toString();
    }

    private void addTable(int table, int count) {
        List<String> key = Stream.concat(LEADING.stream().limit(random.nextInt(4)), Stream.of("id"))
                .toList();
        keys.add(key);
        indexes.add(Stream.generate(() -> Stream.concat(
                                key.stream().limit(key.size() > 1 ? random.nextInt(2) : 0),
                                Stream.generate(() -> any(COLUMNS)).limit(1L + random.nextInt(2)))
                        .distinct()
                        .toList())
                .limit(5)
                .distinct()
                .toList());
        script.append("CREATE TABLE tab%d (%s INT NOT NULL, PRIMARY KEY (%s))%n"
                .formatted(table, String.join(" INT NOT NULL, ", COLUMNS), String.join(", ", key)));
        for (int index = 0; index < indexes.get(table).size(); index++) {
            script.append("CREATE INDEX index%d_%d ON tab%d (%s)%n"
                    .formatted(
                            table,
                            index,
                            table,
                            String.join(", ", indexes.get(table).get(index))));
        }
        int values = any(List.of(5, 50, 1_000));
        rows.add(IntStream.range(0, count).mapToObj(id -> row(id, values)).toList());
        for (int from = 0; from < count; from += 200) {
            script.append(rows.get(table).stream()
                    .skip(from)
                    .limit(200)
                    .map(row -> row.toString().replace('[', '(').replace(']', ')'))
                    .collect(Collectors.joining(", ", "INSERT INTO tab" + table + " VALUES ", "\n")));
        }
    }

    /** The leading columns follow from the id, so that whole keys match between tables. What is common differs by tenant. */
    private List<Integer> row(int id, int values) {
        int tenant = Integer.numberOfTrailingZeros(id + 1) / 2;
        int skewed = (int) (values * Math.pow(random.nextDouble(), 6) + tenant) % values;
        return List.of(
                tenant,
                id % 7,
                id / 40 % 30,
                id,
                skewed,
                random.nextInt(20) == 0 ? random.nextInt(values) : skewed / 2,
                id / 3 + random.nextInt(10),
                random.nextInt(1 + id));
    }

    Query query() {
        List<Integer> tables =
                new ArrayList<>(IntStream.range(0, TABLES).boxed().toList());
        Collections.shuffle(tables, random);
        tables = tables.subList(0, any(List.of(1, 1, 1, 2, 2, 3, 4)));
        List<String> conditions = new ArrayList<>(conditions(tables.get(0), 2 + random.nextInt(2)));
        for (int place = 1; place < tables.size(); place++) {
            conditions.addAll(join(tables.get(random.nextInt(place)), tables.get(place)));
            conditions.addAll(conditions(tables.get(place), random.nextInt(3) / 2));
        }
        String ids = tables.stream().map(table -> "tab" + table + ".id").collect(Collectors.joining(", "));
        String order = random.nextInt(3) > 0
                ? ""
                : " ORDER BY tab" + tables.get(0) + "." + any(List.of("id", "rising")) + any(List.of(", ", " DESC, "))
                        + ids + " LIMIT " + any(List.of(1, 10, 50));
        return new Query(
                "SELECT %s CONCAT_WS('-', " + ids + ") FROM "
                        + tables.stream().map(table -> "tab" + table).collect(Collectors.joining(", ")) + " WHERE "
                        + String.join(" AND ", conditions) + order,
                tables.stream()
                        .flatMap(table -> Stream.concat(
                                Stream.of("NO_INDEX(tab" + table + ")"),
                                IntStream.range(0, indexes.get(table).size())
                                        .mapToObj(index -> "INDEX(tab%d index%d_%d)".formatted(table, table, index))))
                        .toList());
    }

    private List<String> join(int outer, int inner) {
        Function<String, String> same = column -> "tab%d.%s = tab%d.%s".formatted(inner, column, outer, column);
        return switch (random.nextInt(3)) {
            case 0 -> keys.get(inner).stream().map(same).toList();
            case 1 -> List.of(same.apply("tenant"), "tab%d.ref = tab%d.id".formatted(inner, outer));
            default -> List.of(same.apply("tenant"), same.apply("rising"));
        };
    }

    /** Conditions on the leading columns of some keys, with values of one row, so that common values are drawn as often as they occur. */
    private List<String> conditions(int table, int count) {
        List<Integer> row = any(rows.get(table));
        return Stream.generate(() -> random.nextInt(4) == 0 ? keys.get(table) : any(indexes.get(table)))
                .limit(count)
                .flatMap(key -> key.stream().limit(1L + random.nextInt(2)))
                .distinct()
                .map(column -> condition(table, column, row.get(COLUMNS.indexOf(column))))
                .toList();
    }

    private String condition(int table, String column, int value) {
        String name = "tab" + table + "." + column;
        return switch (random.nextInt(column.equals("tenant") ? 1 : 8)) {
            case 4 -> name + " IN (" + value + ", " + random.nextInt(2 + 2 * value) + ")";
            case 5 -> name + any(List.of(" >= ", " <= ")) + value;
            case 6 -> name + " BETWEEN " + value + " AND " + (value + any(List.of(2, 20, 500)));
            case 7 ->
                "(" + name + " = " + value + " OR tab" + table + "." + any(COLUMNS) + " = " + random.nextInt(30) + ")";
            default -> name + " = " + value;
        };
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
