CREATE TYPE mood AS ENUM ('calm', 'keen');
CREATE DOMAIN price AS DECIMAL(6, 2) DEFAULT 1.50 CONSTRAINT short_price CHECK (LENGTH('' || VALUE) <= 4);
CREATE TABLE fees (
    id INT PRIMARY KEY,
    zip VARCHAR(9),
    fee DECIMAL(6, 2) CONSTRAINT short_fee CHECK (LENGTH('' || fee) <= 4),
    n INT CONSTRAINT plain CHECK (n > 0),
    marks INT[] DEFAULT [1.5, 7],
    paid TIMESTAMP DEFAULT '2024-05-01 09:30:00',
    since VARCHAR(30) DEFAULT CAST(TIMESTAMP '2024-05-01 09:30:00' AS VARCHAR),
    label VARCHAR(20) GENERATED ALWAYS AS ('EUR ' || fee) STORED,
    square NUMBER GENERATED ALWAYS AS (n * n) STORED,
    shown VARCHAR(40) GENERATED ALWAYS AS ('at ' || paid) STORED,
    deposit price,
    state mood DEFAULT 'calm'
);
CREATE INDEX by_text ON fees ((CAST(fee AS VARCHAR)));
CREATE INDEX by_lower ON fees (LOWER(zip));
CREATE UNIQUE INDEX by_mark ON fees ((CAST(marks[1] AS INT)));
CREATE UNIQUE INDEX by_zip ON fees (zip) WHERE '' || fee = '2.5';
CREATE TABLE orders (id INT PARTITION KEY, fee DECIMAL(6, 2), label VARCHAR(20) GENERATED ALWAYS AS ('EUR ' || fee) STORED);
