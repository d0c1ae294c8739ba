UPDATE fees SET colour = 'red' WHERE id = 1;
CREATE VIEW loose AS SELECT id, colour FROM fees WHERE zip <> 4711;
CREATE TABLE guessed (id INT, epoch TIMESTAMP DEFAULT 86400, flag SMALLINT CHECK (flag <> TRUE));
