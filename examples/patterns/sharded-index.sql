-- Runs after numbers.sql.
CREATE TABLE events (id INT PRIMARY KEY, raised INT NOT NULL, critical BOOLEAN, message TEXT);
CREATE INDEX alarms ON events (raised) WITH (ordered = true) WHERE critical;
INSERT INTO events SELECT n, n * 60, n % 10 = 0, REPEAT('x', 200) FROM numbers;
-- Measured
-- Write a critical event
INSERT INTO events VALUES (1000, 60000, TRUE, 'disk full');
-- The newest five
SELECT id FROM events WHERE critical ORDER BY raised DESC LIMIT 5;
-- Naive: look for those of the last hour among 1,001
SELECT /*+ NO_INDEX(events) */ id FROM events WHERE critical AND raised > 56400;
-- Those of the last hour
SELECT id FROM events WHERE critical AND raised > 56400;
