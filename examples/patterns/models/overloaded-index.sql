-- Overloaded index
-- Each fact about an employee is an item. The sort key names the fact, and the attribute data holds its value.
-- One index on (sk, data) finds employees by any fact.
CREATE TABLE staff (
    pk STRING PARTITION KEY,
    sk STRING SORT KEY,
    entity STRING,
    data STRING,
    GLOBAL INDEX by_fact (sk PARTITION KEY, data SORT KEY) PROJECTION ALL
);
INSERT INTO staff (pk, sk, entity, data) VALUES
    ('EMP#1', 'NAME', 'Employee', 'Okafor, Ada'), ('EMP#1', 'HIRED', 'Contract', '2019-04-01'),
    ('EMP#1', 'DESK', 'Desk', 'Berlin#2#14'), ('EMP#1', 'TITLE', 'Job', 'Engineer'),
    ('EMP#2', 'NAME', 'Employee', 'Lindgren, Bo'), ('EMP#2', 'HIRED', 'Contract', '2025-09-15'),
    ('EMP#2', 'DESK', 'Desk', 'Berlin#3#02'), ('EMP#2', 'TITLE', 'Job', 'Designer'),
    ('EMP#3', 'NAME', 'Employee', 'Yilmaz, Cem'), ('EMP#3', 'HIRED', 'Contract', '2026-01-05'),
    ('EMP#3', 'DESK', 'Desk', 'Lisbon#1#07'), ('EMP#3', 'TITLE', 'Job', 'Engineer');
-- Access patterns
-- Employees by name
SELECT pk, data FROM staff WHERE sk = 'NAME' AND begins_with(data, 'Okafor');
-- Employees hired since a day
SELECT pk, data FROM staff WHERE sk = 'HIRED' AND data >= '2025-01-01';
-- Desks of an office
SELECT pk, data FROM staff WHERE sk = 'DESK' AND begins_with(data, 'Berlin#');
-- All facts about an employee
SELECT sk, data FROM staff WHERE pk = 'EMP#1';
