package io.partita.tck.sql.ranges;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A random table with random keys, and statements whose conditions and orders mostly follow one of those keys. */
final class RandomRanges {
    private static final Part ID = new Part("id", KeyType.WHOLE);
    private static final List<KeyType> TYPES = List.of(KeyType.values());
    private static final int ROWS = 120;

    private final Random random;
    private final String table;
    private final List<Part> columns = new ArrayList<>();
    private final List<Part> primaryKey = new ArrayList<>();
    private final List<List<Part>> indexes = new ArrayList<>();
    private final List<Object> parameters = new ArrayList<>();
    private int ids;

    /** A column or expression. */
    private record Part(String text, KeyType type) {}

    /**
     * A statement.
     *
     * @param results the types of its columns; none for a write
     * @param maxRows for JDBC, or 0
     */
    record Step(String sql, List<Object> parameters, List<KeyType> results, boolean isSorted, int maxRows) {}

    RandomRanges(long seed) {
        this.random = new Random(new SplittableRandom(seed).nextLong());
        this.table = "ranges" + seed;

        for (String name : List.of("a", "b", "c")) {
            KeyType type = name.equals("a") ? firstType(seed) : any(TYPES);
            columns.add(new Part(name, type));
        }
        if (!oneIn(6)) {
            primaryKey.addAll(some(oneIn(2) ? 0 : 1 + random.nextInt(2)));
            primaryKey.add(ID);
        }
        for (int i = 0; i < 3; i++) {
            indexes.add(some(1 + random.nextInt(3)).stream()
                    .map(part -> oneIn(4) ? computed(part) : part)
                    .toList());
        }
    }

    static KeyType firstType(long seed) {
        return TYPES.get(Math.floorMod(seed, TYPES.size()));
    }

    String table() {
        return table;
    }

    private static Part computed(Part column) {
        return switch (column.type()) {
            case SHORT_TEXT, TEXT -> new Part("LOWER(" + column.text() + ")", column.type());
            case WHOLE, DECIMAL -> new Part("ABS(" + column.text() + ")", column.type());
            case TIMESTAMP, INSTANT -> new Part("DATE(" + column.text() + ")", KeyType.DAY);
            default -> column;
        };
    }

    /** The table with its keys. The last index is partial, and so packs its first column. */
    List<String> withKeys(String options) {
        List<String> definitions =
                new ArrayList<>(List.of(create(primaryKey.isEmpty() ? "" : ", PRIMARY KEY (" + texts(primaryKey) + ")")
                        + (primaryKey.isEmpty() ? "" : options)));
        for (List<Part> index : indexes) {
            definitions.add("CREATE INDEX key" + definitions.size() + " ON " + table + " (" + texts(index) + ")"
                    + options + (definitions.size() == 3 ? " WHERE n IS NOT NULL" : ""));
        }
        return definitions;
    }

    /** The table with a key that no statement names. */
    String withoutKeys() {
        return create(", unused SERIAL PRIMARY KEY");
    }

    private String create(String key) {
        return "CREATE TABLE " + table + " ("
                + list(columns, column -> column.text() + " " + column.type().declaration())
                + ", id BIGINT NOT NULL, n BIGINT" + key + ")";
    }

    Step load() {
        return insert(ROWS);
    }

    private Step insert(int rows) {
        List<String> values = new ArrayList<>();
        for (int i = 0; i < rows; i++) {
            values.add("(" + list(columns, this::stored) + ", " + ids++ + ", " + random.nextInt(ROWS * 2) + ")");
        }
        return step(
                "INSERT INTO " + table + " (a, b, c, id, n) VALUES " + String.join(", ", values), List.of(), false, 0);
    }

    /** A primary key takes no NULL, and no empty or long text. */
    private String stored(Part column) {
        if (primaryKey.contains(column)) {
            return any(column.type().literals().stream()
                    .filter(literal -> !literal.equals("''") && literal.length() < 100)
                    .toList());
        }
        return oneIn(6) ? "NULL" : any(column.type().literals());
    }

    Step write() {
        if (oneIn(3)) {
            return insert(3);
        }
        Part column = any(columns);
        String change = oneIn(3)
                ? "DELETE FROM " + table
                : "UPDATE " + table + " SET n = n + 1"
                        + (primaryKey.contains(column) ? "" : ", " + column.text() + " = " + stored(column));
        return step(
                change + " WHERE " + condition(key(), 0) + " AND MOD(id, 15) = " + random.nextInt(15),
                List.of(),
                false,
                0);
    }

    Step query() {
        List<Part> key = key();
        int equal = oneIn(2) ? 0 : random.nextInt(key.size());
        String join = oneIn(6) ? any(List.of(" JOIN", " LEFT JOIN")) + partners() : "";
        String from = " FROM " + table + join + " WHERE " + condition(key, equal)
                + (oneIn(6) ? " OR " + condition(key(), 0) : oneIn(4) ? " AND " + bound(key()) : "");
        Part first = key.get(equal);
        if (oneIn(8)) {
            return step("SELECT " + any(List.of("id", "COUNT(*)", "SUM(n)")) + from, List.of(ID), false, 0);
        } else if (oneIn(8) && first.type().hasExtremes()) {
            return step(
                    "SELECT MIN(" + first.text() + "), MAX(" + first.text() + ")" + from,
                    List.of(first, first),
                    false,
                    0);
        }
        List<Part> order =
                new ArrayList<>(key.subList(oneIn(4) ? 0 : equal, equal + 1 + random.nextInt(key.size() - equal)));
        if (oneIn(2) && !order.contains(ID)) {
            order.add(ID);
        }
        boolean ascending = oneIn(2);
        String terms = list(
                order,
                part -> part.text()
                        + (ascending != oneIn(8) ? "" : " DESC")
                        + (oneIn(3) ? any(List.of(" NULLS FIRST", " NULLS LAST")) : ""));
        String limit = oneIn(3)
                ? ""
                : " LIMIT " + number(1 + random.nextInt(12))
                        + (oneIn(3) ? " OFFSET " + number(random.nextInt(20)) : "");
        return step("SELECT " + texts(order) + from + " ORDER BY " + terms + limit, order, true, oneIn(5) ? 4 : 0);
    }

    private String partners() {
        Part part = key().get(0);
        return " (SELECT " + part.text() + " AS partner FROM " + table + ") other ON partner = "
                + (part.equals(ID) ? "n" : part.text());
    }

    /** The columns that order the entries of some key. */
    private List<Part> key() {
        return Stream.of(oneIn(4) ? primaryKey : any(indexes), primaryKey, List.of(ID))
                .flatMap(List::stream)
                .distinct()
                .toList();
    }

    private String condition(List<Part> key, int equal) {
        StringJoiner conjuncts =
                new StringJoiner(" AND ").add(key.containsAll(indexes.get(2)) ? "n IS NOT NULL" : "1 = 1");
        key.subList(0, equal).forEach(part -> conjuncts.add(equality(part)));
        for (int i = any(List.of(0, 1, 1, 2)); i > 0; i--) {
            conjuncts.add(bound(key.subList(equal, key.size())));
        }
        return (oneIn(6) ? conjuncts.add("n < 100") : conjuncts).toString();
    }

    private String equality(Part part) {
        return part.text()
                + (oneIn(6)
                        ? " IS NULL"
                        : oneIn(3)
                                ? " IN (" + list(List.of(part, part, part), this::value) + ")"
                                : " = " + value(part));
    }

    private String bound(List<Part> parts) {
        Part first = parts.get(0);
        String operator = any(List.of(" < ", " <= ", " > ", " >= "));
        List<Part> row = parts.subList(0, Math.min(parts.size(), 2 + random.nextInt(2)));
        if (first.type().isText() && oneIn(3)) {
            return first.text() + " LIKE " + text(any(List.of("a%", "ab%", "a_", "a%b", "%b", "b")));
        }
        return switch (random.nextInt(10)) {
            case 0 -> first.text() + " BETWEEN " + value(first) + " AND " + value(first);
            case 1 -> first.text() + " IS NOT NULL";
            case 2 -> equality(first);
            case 3, 4 -> "(" + texts(row) + ")" + operator + "(" + list(row, this::value) + ")";
            case 5 ->
                "(" + first.text() + operator + value(first) + " OR " + equality(first) + " AND "
                        + bound(row.subList(row.size() - 1, row.size())) + ")";
            case 6 -> "(" + number(random.nextInt(3)) + " = 0 OR " + bound(parts) + ")";
            default -> first.text() + operator + value(first);
        };
    }

    private String value(Part part) {
        String literal = any(part.type().literals());
        if (oneIn(40)) {
            return "NULL";
        } else if (part.equals(ID)) {
            return number(random.nextInt(ROWS));
        } else if (part.type() == KeyType.DAY && oneIn(4)) {
            return "TIMESTAMP '2024-03-31 12:00:00'";
        }
        return part.type().isText() ? text(literal.replace("'", "")) : literal;
    }

    private String number(int number) {
        return oneIn(2) && parameters.add(number) ? "?" : String.valueOf(number);
    }

    private String text(String text) {
        return oneIn(2) && parameters.add(text) ? "?" : "'" + text + "'";
    }

    private Step step(String sql, List<Part> results, boolean isSorted, int maxRows) {
        Step step = new Step(
                sql, List.copyOf(parameters), results.stream().map(Part::type).toList(), isSorted, maxRows);
        parameters.clear();
        return step;
    }

    private List<Part> some(int count) {
        List<Part> shuffled = new ArrayList<>(columns);
        Collections.shuffle(shuffled, random);
        return shuffled.subList(0, count);
    }

    private static String texts(List<Part> parts) {
        return list(parts, Part::text);
    }

    private static String list(List<Part> parts, Function<Part, String> text) {
        return parts.stream().map(text).collect(Collectors.joining(", "));
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private boolean oneIn(int cases) {
        return random.nextInt(cases) == 0;
    }
}
