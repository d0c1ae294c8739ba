-- Runs after numbers.sql and models/time-series.sql.
INSERT INTO readings_2026_01 (sensor, taken, celsius) SELECT 'room ' || n, '2026-01-15T12:00', 20 FROM numbers WHERE n < 494;
CREATE VIEW readings AS
    SELECT * FROM readings_2026_01 WHERE taken >= '2026-01-01' AND taken < '2026-02-01'
    UNION ALL
    SELECT * FROM readings_2026_02 WHERE taken >= '2026-02-01' AND taken < '2026-03-01';
-- Naive: one table for all months.
CREATE TABLE all_readings (sensor STRING PARTITION KEY, taken STRING SORT KEY, celsius NUMBER);
INSERT INTO all_readings SELECT * FROM readings;
-- Measured
-- Read February through the view
SELECT celsius FROM readings WHERE sensor = 'roof' AND taken >= '2026-02-01';
-- Naive: delete January
DELETE FROM all_readings WHERE taken < '2026-02-01';
-- Drop January
DROP TABLE readings_2026_01;
