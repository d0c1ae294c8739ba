-- Time series with a table for each period
-- Each month has its own table. Only the current table needs write units, and DROP TABLE removes an old month without any.
CREATE TABLE readings_2026_01 (sensor STRING PARTITION KEY, taken STRING SORT KEY, celsius NUMBER);
CREATE TABLE readings_2026_02 (sensor STRING PARTITION KEY, taken STRING SORT KEY, celsius NUMBER);
INSERT INTO readings_2026_01 (sensor, taken, celsius) VALUES
    ('roof', '2026-01-30T06:00', -4.5), ('roof', '2026-01-31T06:00', -2), ('roof', '2026-01-31T18:00', 0.5),
    ('cellar', '2026-01-30T06:00', 9), ('cellar', '2026-01-31T06:00', 9.5), ('cellar', '2026-01-31T18:00', 9);
INSERT INTO readings_2026_02 (sensor, taken, celsius) VALUES
    ('roof', '2026-02-01T06:00', -1), ('roof', '2026-02-01T18:00', 2.5), ('roof', '2026-02-02T06:00', 1),
    ('cellar', '2026-02-01T06:00', 9), ('cellar', '2026-02-01T18:00', 10), ('cellar', '2026-02-02T06:00', 9.5);
-- Access patterns
-- Latest reading of a sensor
SELECT taken, celsius FROM readings_2026_02 WHERE sensor = 'roof' ORDER BY taken DESC LIMIT 1;
-- Readings of a day
SELECT taken, celsius FROM readings_2026_01 WHERE sensor = 'roof' AND begins_with(taken, '2026-01-31');
-- Readings across the end of a month
SELECT taken, celsius FROM readings_2026_01 WHERE sensor = 'roof' AND taken >= '2026-01-31T12:00' UNION ALL SELECT taken, celsius FROM readings_2026_02 WHERE sensor = 'roof' AND taken < '2026-02-01T12:00';
