package io.partita.tck.sql.everyday;

import java.math.BigDecimal;
import java.sql.Date;
import java.sql.Timestamp;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.function.Function;

/** A value as a literal and as a parameter. */
record Sample(String literal, Object parameter) {
    /** The sorts that are given by mistake. A UUID is no further one, because the driver binds it as its text. */
    static final List<String> SORTS = List.of("whole", "number", "text", "flag", "date", "timestamp");

    static Sample draw(String sort, Random random) {
        return switch (sort) {
            case "whole" -> draw(random, "%s", Integer::valueOf, "0", "1", "2", "9", "4711");
            case "number" -> draw(random, "%s", BigDecimal::new, "1", "2.5", "2.50", "10", "0.125");
            case "text" -> draw(random, "'%s'", text -> text, "Ann", "4711", "1", "x", "true", "2024-05-01", "");
            case "flag" -> draw(random, "%s", Boolean::valueOf, "TRUE", "FALSE");
            case "date" -> draw(random, "DATE '%s'", Date::valueOf, "2024-05-01", "1995-01-01");
            case "timestamp" ->
                draw(random, "TIMESTAMP '%s'", Timestamp::valueOf, "2024-05-01 09:30:00", "2024-05-01 00:00:00");
            case "uuid" -> draw(random, "'%s'", UUID::fromString, "A0000000-0000-0000-0000-000000000001");
            default -> throw new IllegalArgumentException("there is no sort " + sort);
        };
    }

    private static Sample draw(Random random, String literal, Function<String, Object> parameter, String... texts) {
        String text = texts[random.nextInt(texts.length)];
        return new Sample(literal.formatted(text), parameter.apply(text));
    }
}
