-- Every kind of definition and value. The second part runs in the dialect postgresql, and the third in partiql.
CREATE TYPE "year" AS ENUM ('it''s', E'two\nlines', 'a');
CREATE DOMAIN percent AS INT NOT NULL DEFAULT 5 CHECK (VALUE BETWEEN 0 AND 100) CHECK (VALUE <> 13);
CREATE DOMAIN positive AS INT;
CREATE TABLE debts (id INT PRIMARY KEY, amount positive);
INSERT INTO debts VALUES (1, -1);
ALTER DOMAIN positive ADD CHECK (VALUE > 0) NOT VALID;
CREATE SEQUENCE down INCREMENT BY -2;
CREATE SEQUENCE "it's ""round""" MINVALUE 2 MAXVALUE 3 CYCLE;
CREATE SEQUENCE spent MAXVALUE 1;
CREATE SEQUENCE moved;
ALTER SEQUENCE moved RESTART WITH 70;
SELECT NEXTVAL('down'), NEXTVAL('spent'), NEXTVAL('it''s "round"');

CREATE TABLE old (id INT GENERATED ALWAYS AS IDENTITY (START WITH 10 INCREMENT BY 5) PRIMARY KEY, boss INT, fill percent, loose percent,
    twice INT GENERATED ALWAYS AS (fill * 2) STORED, kind "year", kinds "year"[], tags INT[], n BIGINT DEFAULT NEXTVAL('down'));
ALTER TABLE old RENAME TO teams;
ALTER TABLE teams ALTER COLUMN loose DROP DEFAULT, ALTER COLUMN loose DROP NOT NULL;
ALTER SEQUENCE down OWNED BY teams.n;
CREATE TABLE people (id INT AUTO_INCREMENT PRIMARY KEY, team INT NOT NULL REFERENCES teams ON DELETE CASCADE, mentor INT REFERENCES people,
    mail CITEXT UNIQUE, age INT, at TIMESTAMP, moment TIMESTAMPTZ, data JSONB, photo BYTEA) AUTO_INCREMENT = 7 WITH (columns = 'open', constraints = 'sql');
ALTER TABLE teams ADD FOREIGN KEY (boss) REFERENCES people DEFERRABLE INITIALLY DEFERRED;
CREATE UNIQUE INDEX one_age ON people (age) WHERE age > 0;
CREATE INDEX by_mail ON people (LOWER(mail), age);
CREATE INDEX in_data ON people USING gin (data);
COMMENT ON TABLE people IS E'it''s\n\\q';
COMMENT ON COLUMN people.age IS 'years';
INSERT INTO teams (kind, kinds, tags) VALUES ('it''s', ['a'], '{1,2}'), (NULL, NULL, NULL);
INSERT INTO people (team, mail, age, at, moment, data, photo) VALUES
    (10, 'Ann', -1, '2026-03-01 10:00', '2026-03-01 10:00+02', '"12"', X'00ff'), (15, NULL, 30, NULL, NULL, '{"a": null}', NULL);
UPDATE people SET mentor = 8 WHERE id = 7;
UPDATE people SET undeclared = '5' WHERE id = 8;
UPDATE teams SET boss = 7 WHERE id = 10;
ALTER TABLE people ADD CHECK (age >= 0) NOT VALID;

CREATE TABLE "Odd-name.1" ("a""b" TEXT PRIMARY KEY, "two
\q
lines; --" TEXT, "select" TEXT, "default" INT, "check" INT, "key" INT, "index" INT, "date" DATE, "item" INT, "row" INT);
INSERT INTO "Odd-name.1" VALUES ('''); DROP TABLE people; --', E'a\r\n\\.\n\\q\t\u001b''', 'back\slash $$ /* ? 日本 😀' || CHR(1), 1, 2, 3, 4, NULL, 5, 6);

CREATE TABLE documents (pk STRING PARTITION KEY, sk BINARY SORT KEY, total NUMBER DEFAULT 1,
    GLOBAL INDEX by_g (g NUMBER PARTITION KEY) PROJECTION KEYS, LOCAL INDEX by_l (l STRING SORT KEY))
    WITH (stream = 'keys', ttl = 'ends', scan = 'reject', read_units = 5, write_units = 6);
INSERT INTO documents VALUE {'pk': 'a', 'sk': X'01', 'empty': '', 'nothing': NULL, 'yes': TRUE, 'bytes': X'', 'g': -0.5,
    'numbers': <<1E-130, -9.9999999999999999999999999999999999999E+125, 0, 100>>, 'texts': <<'b', '', 'a''b'>>, 'binaries': <<X'02', X'01'>>,
    'map': {'none': [], E'a\nb': {}, 'null': X'6e756c6c', 'list': [[1], NULL, ['a'], {'z': <<1>>}]}};
INSERT INTO documents VALUE {'pk': 'b', 'sk': X'01', 'yes': 'true', 'Yes': 1, 'map': '{}'};
UPDATE documents REMOVE total WHERE pk = 'b';

CREATE VIEW z_halves (half) AS SELECT id / 2 FROM people -- a comment
;
CREATE VIEW "a ""view""" AS SELECT half FROM z_halves;
-- next dialect
CREATE TABLE events (id INT, first SERIAL, second SERIAL, "Tags" INT[], data JSONB, price NUMERIC(5, 2),
    half INT GENERATED ALWAYS AS (id / 2) STORED CHECK (half / 2 < 9));
INSERT INTO events (id, "Tags", data, price) VALUES (7, '{4,5}', 'null', 2.50), (7, NULL, '[null]', NULL), (NULL, '{}', NULL, 1);
CREATE DOMAIN scores AS INT[];
CREATE VIEW whole_halves AS SELECT id / 2 AS half, "Tags"[1] AS tag FROM events;
-- next dialect
INSERT INTO documents VALUE {'pk': 'c', 'sk': X'01', 'total': 'no number'};
UPDATE people SET "at" = 1700000000 WHERE id = 8;
