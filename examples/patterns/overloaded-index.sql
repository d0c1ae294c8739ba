-- Runs after numbers.sql and models/overloaded-index.sql.
-- Naive: an employee is one item, with an index for each fact.
CREATE TABLE employees (
    pk STRING PARTITION KEY, name STRING, hired STRING, desk STRING, title STRING, phone STRING,
    GLOBAL INDEX by_name (name), GLOBAL INDEX by_hired (hired), GLOBAL INDEX by_desk (desk), GLOBAL INDEX by_title (title)
);
INSERT INTO employees (pk, name, hired, desk, title) VALUES ('EMP#1', 'Okafor, Ada', '2019-04-01', 'Berlin#2#14', 'Engineer');
-- Measured
-- Naive: change a title, with four indexes
UPDATE employees SET title = 'Architect' WHERE pk = 'EMP#1';
-- Change a title, with one index
UPDATE staff SET data = 'Architect' WHERE pk = 'EMP#1' AND sk = 'TITLE';
-- Naive: find by title
SELECT pk FROM employees WHERE title = 'Architect';
-- Find by title
SELECT pk FROM staff WHERE sk = 'TITLE' AND data = 'Architect';
