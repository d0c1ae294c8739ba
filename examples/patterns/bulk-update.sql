-- Runs after numbers.sql. Twenty of 1,000 offers are from the supplier whose prices rise.
CREATE TABLE offers (id NUMBER PARTITION KEY, supplier STRING, price NUMBER, GLOBAL INDEX by_supplier (supplier) PROJECTION KEYS);
INSERT INTO offers (id, supplier, price) SELECT n, 'supplier ' || MOD(n, 50), 100 FROM numbers;
-- Measured
-- Naive: rewrite every row
UPDATE offers SET price = CASE WHEN supplier = 'supplier 7' THEN price + 1 ELSE price END;
-- Find the rows by a scan
UPDATE /*+ SCAN(allow) NO_INDEX(offers) */ offers SET price = price + 1 WHERE supplier = 'supplier 7';
-- Find the rows by an index
UPDATE offers SET price = price + 1 WHERE supplier = 'supplier 7';
-- Count the offers that rose three times
SELECT COUNT(*) FROM offers WHERE price = 103;
