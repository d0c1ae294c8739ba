package io.partita.tck.sql.untidy;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * A typed row. Null stands for a value that the item lacks, or that cannot be converted.
 *
 * @param hasJunk whether the item has text in the place of its total, which is no number
 * @param key the value of the index key, which may be stale or absent
 * @param mark what updates assign
 */
record Order(
        int id,
        Instant at,
        Integer zip,
        BigDecimal total,
        boolean hasJunk,
        Boolean paid,
        String status,
        String key,
        int mark) {
    static final Instant FIRST = Instant.parse("2026-05-01T00:00:00Z");
    static final List<String> STATES = List.of("OPEN", "SENT", "DONE");

    /** The first row has every attribute. */
    static Order drawn(int id, Random random) {
        boolean isWhole = id == 0;
        boolean hasJunk = !isWhole && random.nextInt(12) == 0;
        String status = STATES.get(random.nextInt(3));
        return new Order(
                id,
                FIRST.plusSeconds(random.nextInt(48) * 3_600L + id * 60L),
                isWhole || random.nextInt(6) > 0 ? Integer.valueOf(4710 + random.nextInt(4)) : null,
                !hasJunk && (isWhole || random.nextInt(6) > 0) ? BigDecimal.valueOf(random.nextInt(300), 1) : null,
                hasJunk,
                (isWhole || random.nextInt(6) > 0) ? Boolean.valueOf(random.nextBoolean()) : null,
                status,
                switch (isWhole ? 2 : random.nextInt(6)) {
                    case 0 -> null;
                    case 1 -> "S#" + STATES.get(random.nextInt(3));
                    default -> "S#" + status;
                },
                0);
    }

    Order marked(int value) {
        return new Order(id, at, zip, total, hasJunk, paid, status, key, value);
    }

    /** An item as one of several applications would store the row. */
    String item(Random random) {
        ZoneOffset offset = ZoneOffset.ofHours(random.nextBoolean() ? 0 : random.nextInt(21) - 10);
        List<String> attributes = new ArrayList<>(List.of(
                "'shop': 'north'",
                "'placed': '" + DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(at.atOffset(offset)) + "'",
                "'id': " + id,
                "'status': '" + status + "'",
                "'mark': " + mark));
        if (zip != null) {
            attributes.add("'zipCode': " + (random.nextBoolean() ? zip.toString() : "'" + zip + "'"));
        }
        if (total != null || hasJunk) {
            attributes.add(
                    "'total': " + (hasJunk ? "'n/a'" : random.nextInt(3) > 0 ? total.toString() : "'" + total + "'"));
        }
        if (paid != null) {
            attributes.add("'paid': "
                    + List.of(paid.toString(), paid ? "1" : "0", "'" + paid + "'")
                            .get(random.nextInt(3)));
        }
        if (key != null) {
            attributes.add("'gsi': '" + key + "'");
        }
        return "{" + String.join(", ", attributes) + "}";
    }
}
