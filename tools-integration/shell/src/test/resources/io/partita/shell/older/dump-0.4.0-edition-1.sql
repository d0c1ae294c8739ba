-- dialect: sql
-- A dump of Partita. Load it into an empty database: partita sql DATABASE -f FILE

CREATE TYPE "mood" AS ENUM ('calm', 'keen');

CREATE DOMAIN "price" AS DECIMAL(6, 2) DEFAULT 1.50;

CREATE TABLE fees (
    id INT,
    zip VARCHAR(9),
    fee DECIMAL(6, 2),
    n INT,
    marks INT[] DEFAULT [1.5, 7],
    paid TIMESTAMP DEFAULT '2024-05-01 09:30:00',
    since VARCHAR(30) DEFAULT CAST(TIMESTAMP '2024-05-01 09:30:00' AS VARCHAR),
    label VARCHAR(20) GENERATED ALWAYS AS ('EUR ' || fee) STORED,
    square NUMBER GENERATED ALWAYS AS (n * n) STORED,
    shown VARCHAR(40) GENERATED ALWAYS AS ('at ' || paid) STORED,
    deposit "price" DEFAULT 1.50,
    state "mood" DEFAULT 'calm',
    PRIMARY KEY (id),
    INDEX by_text ((CAST(fee AS VARCHAR))),
    INDEX by_lower ((LOWER(zip)))
);

CREATE TABLE guessed (
    id INT,
    epoch TIMESTAMP DEFAULT 86400,
    flag SMALLINT,
    PRIMARY KEY (id)
);

CREATE TABLE orders (
    id INT PARTITION KEY,
    fee DECIMAL(6, 2),
    label VARCHAR(20) GENERATED ALWAYS AS ('EUR ' || fee) STORED
);

INSERT /*+ STORED */ INTO fees VALUE [
{'id': 1, 'zip': '4711', 'fee': 2.5, 'n': 3, 'marks': [10, 20], 'paid': '2024-05-01T09:30:00', 'since': '2024-05-01T09:30:00', 'deposit': 1.5, 'state': 'calm', 'colour': 'red'},
{'id': 2, 'zip': '8000', 'fee': 1, 'n': 4, 'marks': [11, 30], 'paid': '2024-05-01T09:30:00', 'since': '2024-05-01T09:30:00', 'deposit': 1.5, 'state': 'calm'}];

INSERT /*+ STORED */ INTO orders VALUE [
{'id': 1, 'fee': 2.5, 'box': {'k': 'v'}, 'grid': [[1, 2], [3]], 'lines': [{'n': 2, 'sku': 'a'}, {'n': 3, 'sku': 'b'}], 'x': 'own'},
{'id': 2, 'box': {'k': 'w'}, 'lines': 'none'}];

-- All rows are loaded. If a statement below fails, remove the cause and run the script from that statement on.

ALTER DOMAIN "price" ADD CONSTRAINT short_price CHECK (LENGTH('' || value) <= 4) NOT VALID;

CREATE UNIQUE INDEX by_mark ON fees ((CAST(marks[1] AS INT)));

CREATE UNIQUE INDEX by_zip ON fees (zip) WHERE '' || fee = '2.5';

ALTER TABLE fees ADD CONSTRAINT short_fee CHECK (LENGTH('' || fee) <= 4) NOT VALID;

ALTER TABLE fees ADD CONSTRAINT plain CHECK (n > 0) NOT VALID;

ALTER TABLE guessed ADD CONSTRAINT guessed_flag_check CHECK (flag <> TRUE) NOT VALID;

CREATE VIEW everything AS SELECT * FROM fees;

CREATE VIEW from_values AS SELECT * FROM (SELECT VALUE n FROM fees) AS d;

CREATE VIEW if_values AS SELECT id FROM orders o WHERE EXISTS (SELECT VALUE b FROM o.box b WHERE b = 'v');

CREATE VIEW in_values AS SELECT id FROM orders WHERE id IN (SELECT VALUE id FROM fees WHERE n = 3);

CREATE VIEW loose AS SELECT id, colour FROM fees WHERE zip <> 4711;

CREATE VIEW of_grid AS SELECT o.id, c FROM orders o, o.grid[0] c;

CREATE VIEW of_lines AS SELECT o.id, l FROM orders o LEFT JOIN o.lines AS l ON TRUE;

CREATE VIEW of_map AS SELECT o.id, b FROM orders o, o.box AS b;

CREATE VIEW of_name AS SELECT o.id, b FROM orders o, o['box'] b;

CREATE VIEW one_value AS SELECT id, (SELECT VALUE f.n FROM fees f WHERE f.id = 2) AS other FROM orders;

CREATE VIEW shown AS SELECT id, 'EUR ' || fee AS price, marks[1] AS mark FROM fees;

CREATE VIEW over_shown AS SELECT price || '!' AS loud FROM shown WHERE id = 1;

CREATE VIEW plain AS SELECT id, zip FROM fees WHERE n > 3;

CREATE VIEW remarked AS SELECT id /* a /* b */, n FROM fees;

CREATE VIEW starred AS SELECT o.id, x.* FROM orders o, o.lines AS x AT place;

CREATE VIEW starred_unnest AS SELECT o.id, lines.* FROM orders o, UNNEST(o.lines);

CREATE VIEW summed AS SELECT (SELECT SUM(n) FROM fees) AS total, ARRAY(SELECT VALUE id FROM fees ORDER BY id) AS ids;

CREATE VIEW united AS SELECT (SELECT VALUE 1 UNION SELECT VALUE 1) AS one;

CREATE VIEW unnamed AS SELECT (SELECT VALUE MAX(n) FROM fees), (SELECT DISTINCT VALUE(1) FROM fees) AS one;

-- End of the dump.
