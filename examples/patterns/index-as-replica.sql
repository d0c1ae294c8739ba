-- Runs after numbers.sql and models/index-as-replica.sql, with throttle=true.
INSERT INTO products (category, sku, name, price, description) SELECT 'books', 'B-' || n, 'Book ' || n, 10, REPEAT('x', 900) FROM numbers WHERE n < 500;
ALTER TABLE products SET (max_read_units = 16);
-- Measured
-- Report from the index
SELECT SUM(price) FROM products.for_reports WHERE category = 'books';
-- A product page after it
SELECT name FROM products WHERE category = 'books' AND sku = 'B-7';
-- Naive: report from the table
SELECT /*+ NO_INDEX(products) */ SUM(price) FROM products WHERE category = 'books';
-- Naive: a product page after it
SELECT name FROM products WHERE category = 'books' AND sku = 'B-7';
