-- A server of 0.5.0 ran this with --data data0 --archive archive and -Dpartita.fewRows=0, in the database app1 and the dialect
-- postgresql of its edition 2. It was killed while the tables docs and rates were stuck.
CREATE TABLE own (id INT PRIMARY KEY, n INT);
INSERT INTO own VALUES (1, 10), (2, 20);
ALTER TABLE own ALTER n TYPE INT USING n + 1;
ALTER TABLE own ADD CONSTRAINT c CHECK (n > 0);
DELETE /*+ JOB(gone) */ FROM own;

CREATE TABLE docs (id INT PRIMARY KEY, b TEXT, n INT);
INSERT INTO docs VALUES (1, repeat('x', 409590), NULL), (2, 'small', 1);
CREATE TABLE rates (id INT PRIMARY KEY) WITH (pitr = true);
INSERT INTO rates VALUES (1);

-- That release commits the change, and then cannot write the large row.
ALTER TABLE docs ALTER n TYPE TEXT, ADD state TEXT DEFAULT 'new';

-- It writes the verdict into a journal, and then cannot empty a table that has a history.
BEGIN;
TRUNCATE rates;
COMMIT;
