package io.partita.tck.sql.untidy;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.Random;
import java.util.function.Function;

/**
 * A condition as text, and its truth for a typed row. Null is unknown.
 *
 * @param name how its worst name differs from those of the items
 */
record Condition(String text, Function<Order, Boolean> truth, Name name) {
    enum Name {
        KNOWN,
        ABSENT,
        MISSPELT
    }

    private Condition(String text, Function<Order, Boolean> truth) {
        this(text, truth, Name.KNOWN);
    }

    /** @param isOfWrite whether it may name the key of the index, which a query may read while it lags */
    static Condition drawn(Random random, int depth, boolean isOfWrite) {
        int kind = random.nextInt(depth == 0 ? 3 : 6);
        if (kind < 3) {
            return plain(random, isOfWrite);
        }
        Condition one = drawn(random, depth - 1, isOfWrite);
        if (kind == 3) {
            return one.negated();
        }
        Condition other = drawn(random, depth - 1, isOfWrite);
        boolean decides = kind == 4;
        return new Condition(
                "(" + one.text + (decides ? " OR " : " AND ") + other.text + ")",
                row -> connected(one.truth.apply(row), other.truth.apply(row), decides),
                one.name.compareTo(other.name) > 0 ? one.name : other.name);
    }

    private static Boolean connected(Boolean one, Boolean other, boolean decides) {
        if (Boolean.valueOf(decides).equals(one) || Boolean.valueOf(decides).equals(other)) {
            return decides;
        }
        return (one == null || other == null) ? null : Boolean.valueOf(!decides);
    }

    private Condition negated() {
        return new Condition("NOT (" + text + ")", known(truth, value -> !value), name);
    }

    private static Condition plain(Random random, boolean isOfWrite) {
        int zip = 4710 + random.nextInt(4);
        BigDecimal bound = BigDecimal.valueOf(random.nextInt(30));
        String status = Order.STATES.get(random.nextInt(3));
        Instant time = Order.FIRST.plusSeconds(random.nextInt(48) * 3_600L);
        return switch (random.nextInt(isOfWrite ? 16 : 15)) {
            case 0 -> new Condition("zipCode <> " + zip, known(Order::zip, value -> value != zip));
            case 1 -> new Condition("zipCode = '" + zip + "'", known(Order::zip, value -> value == zip));
            case 2 ->
                new Condition(
                        "zipCode NOT IN (4710, " + zip + ")",
                        known(Order::zip, value -> value != zip && value != 4710));
            case 3 -> new Condition("zipCode LIKE '%" + zip % 10 + "'", known(Order::zip, value -> value == zip));
            case 4 -> new Condition("total > " + bound, known(Order::total, value -> value.compareTo(bound) > 0));
            case 5 ->
                new Condition(
                        "total * 2 <= " + bound,
                        known(Order::total, value -> value.add(value).compareTo(bound) <= 0));
            case 6 -> new Condition("total <> " + bound, known(Order::total, value -> value.compareTo(bound) != 0));
            case 7 -> new Condition("paid", Order::paid);
            case 8 -> new Condition("paid <> TRUE", known(Order::paid, value -> !value));
            case 9, 10 ->
                new Condition("status = '" + status + "'", row -> row.status().equals(status));
            case 11, 12 ->
                new Condition(
                        "(shop = 'north' AND placed >= TIMESTAMP '"
                                + time.toString().replace('T', ' ') + "')",
                        row -> !row.at().isBefore(time));
            case 13 -> new Condition("cancelled IS NULL", row -> true, Name.ABSENT);
            case 14 ->
                new Condition(
                        random.nextBoolean() ? "zip_code IS NULL" : "totl IS MISSING", row -> true, Name.MISSPELT);
            default -> new Condition("gsi = 'S#" + status + "'", known(Order::key, ("S#" + status)::equals));
        };
    }

    private static <T> Function<Order, Boolean> known(Function<Order, T> value, Function<T, Boolean> test) {
        return row -> value.apply(row) == null ? null : test.apply(value.apply(row));
    }

    boolean holds(Order row) {
        return Boolean.TRUE.equals(truth.apply(row));
    }
}
