package io.partita.tck.sql.estimates;

/** Buyers, their sales and the lines of those, with indexes on all that joins them. */
final class Shop {
    static final String PROPERTIES = "dialect=postgresql";

    static final String SCRIPT = """
            CREATE TABLE buyer (id INT PRIMARY KEY, mail VARCHAR(40) UNIQUE)
            CREATE TABLE sale (id INT PRIMARY KEY, buyer_id INT, agent_id INT, state TEXT)
            CREATE TABLE line (id INT PRIMARY KEY, sale_id INT, note TEXT)
            CREATE TABLE basket (id INT PRIMARY KEY, lines INT[])
            CREATE INDEX ON buyer (LOWER(mail::text))
            CREATE INDEX ON sale (buyer_id)
            CREATE INDEX ON sale (agent_id)
            CREATE INDEX ON sale (state)
            CREATE INDEX ON line (sale_id)
            CREATE VIEW report AS SELECT l.id, l.note, s.buyer_id, s.state, b.mail FROM line l LEFT JOIN sale s ON s.id = l.sale_id LEFT JOIN buyer b ON b.id = s.buyer_id
            INSERT INTO buyer SELECT g, 'm' || g FROM generate_series(1, 400) g
            INSERT INTO sale SELECT g, g % 400 + 1, CASE WHEN g % 100 = 0 THEN g / 100 END, 'paid' FROM generate_series(1, 1200) g
            INSERT INTO line SELECT g, (g + 1) / 2, 'x' FROM generate_series(1, 2400) g
            INSERT INTO basket SELECT g, ARRAY[g, g + 1, g] FROM generate_series(1, 300) g
            """;

    private Shop() {}
}
