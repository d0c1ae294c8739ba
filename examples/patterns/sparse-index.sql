-- Runs after numbers.sql and models/sparse-index.sql.
INSERT INTO orders (customer, day, total) SELECT 'customer ' || n, '2025-12-01', n FROM numbers;
-- Measured
-- Naive: look for open orders among 1,012
SELECT /*+ NO_INDEX(orders) */ customer, day FROM orders WHERE open_at IS NOT NULL;
-- Read the whole index
SELECT customer, day FROM orders.open_orders;
