-- Small forms that mappers and tools write.
SELECT * FROM current_schema();
SELECT * FROM pg_catalog.upper('a') AS loud;
SELECT id, n FROM customers c, length(c.name) AS l (n) ORDER BY 1;
SELECT 'int4'::"regtype", 'a'::information_schema.sql_identifier AS name;
SELECT x, name FROM customers AS a (x) WHERE x = 1;
SELECT tags [id] AS tag FROM customers WHERE id = 1;
SELECT id FROM customers ORDER BY id FETCH FIRST (1) ROWS ONLY;
SELECT id FROM customers ORDER BY id FETCH FIRST (3 - 2) ROWS WITH TIES;
SELECT id FROM customers ORDER BY id LIMIT 1 + 1;
SELECT id FROM customers ORDER BY id LIMIT 1 + 0;
SELECT id FROM customers ORDER BY id LIMIT '1' OFFSET (2 - 1) * 1;
SELECT id, number FROM customers JOIN orders ON customer = id ORDER BY 2 LIMIT 1::bigint OFFSET NULL::int;
SELECT id, lead(id, -1) OVER (ORDER BY id), lag(id, -1, 0) OVER (ORDER BY id), lag(id, 0) OVER (ORDER BY id) FROM customers ORDER BY 1;
