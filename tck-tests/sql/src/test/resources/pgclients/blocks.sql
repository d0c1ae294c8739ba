-- psql sends each block as one statement, and goes on with what it has left.
CREATE TABLE steps (id int PRIMARY KEY, n int CHECK (n > 0));
DO $$
DECLARE
    total int := 0;
BEGIN
    FOR i IN 0..3 LOOP
        BEGIN
            INSERT INTO steps VALUES (i, i);
            total := total + i;
        EXCEPTION WHEN check_violation THEN NULL;
        END;
    END LOOP;
    INSERT INTO steps VALUES (99, total);
END
$$;
DO $$ BEGIN ALTER TABLE steps ADD n int; EXCEPTION WHEN duplicate_column THEN NULL; END $$;
SELECT * FROM steps ORDER BY id;
DROP TABLE steps;
