package io.partita.tck.workbench;

/** A relational schema with rows: a wide key, no key, an identity column, foreign keys, a view, and columns of every newer kind. */
final class ShopSchema {

    private static final String SCRIPT = """
            CREATE TYPE order_state AS ENUM ('open', 'paid', 'shipped');
            CREATE DOMAIN quantity AS INT DEFAULT 1 CHECK (VALUE > 0);
            CREATE SEQUENCE order_numbers START WITH 1001;
            CREATE TABLE customers (id INT GENERATED ALWAYS AS IDENTITY PRIMARY KEY, name VARCHAR(40) NOT NULL, mail TEXT UNIQUE,
                born DATE, active BOOLEAN DEFAULT TRUE, tags TEXT[], settings JSONB);
            CREATE TABLE orders (id INT DEFAULT NEXTVAL('order_numbers') PRIMARY KEY, customer INT NOT NULL REFERENCES customers ON DELETE CASCADE,
                placed TIMESTAMPTZ NOT NULL DEFAULT NOW(), state order_state DEFAULT 'open', net NUMERIC(8, 2) CHECK (net >= 0),
                gross NUMERIC(8, 2) GENERATED ALWAYS AS (net * 1.2) STORED);
            COMMENT ON COLUMN orders.net IS 'In euros';
            CREATE INDEX by_customer ON orders (customer, placed);
            CREATE INDEX large ON orders (net) WHERE net > 100;
            CREATE TABLE lines ("order" INT REFERENCES orders ON DELETE CASCADE, parcel INT, line INT, product TEXT, amount quantity,
                PRIMARY KEY ("order", parcel, line));
            CREATE TABLE visits (at TIMESTAMP, page TEXT);
            CREATE VIEW revenue AS SELECT c.name, SUM(o.net) AS net FROM customers c JOIN orders o ON o.customer = c.id GROUP BY c.name;
            INSERT INTO customers (name, mail, born, tags, settings) VALUES ('Ada Okafor', 'ada@example.com', '1988-04-02', '{early,tea}', '{"theme": "dark"}'),
                ('Bo Lindgren', 'bo@example.com', NULL, NULL, '"plain"'), ('Cem Aydin', NULL, '1995-11-23', NULL, NULL);
            INSERT INTO orders (customer, placed, state, net) VALUES (1, '2026-03-01 09:12Z', 'shipped', 24.95), (2, '2026-03-02 14:40Z', 'shipped', 129.85),
                (1, '2026-03-05 08:03Z', 'paid', 7.45), (3, '2026-03-06 19:27Z', 'paid', 61.15), (1, '2026-03-09 11:55Z', 'open', 210.35),
                (2, '2026-03-10 16:08Z', 'open', 18.65);
            INSERT INTO lines VALUES (1001, 1, 1, 'Sencha', 2), (1001, 1, 2, 'Teapot', 1), (1001, 2, 1, 'Cups', 6), (1002, 1, 1, 'Kettle', 1);
            INSERT INTO visits VALUES ('2026-03-01 09:00', '/tea'), ('2026-03-01 09:00', '/tea')""";

    private ShopSchema() {}

    static String[] statements() {
        return SCRIPT.split(";\n", -1);
    }
}
