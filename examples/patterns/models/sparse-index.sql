-- Sparse index
-- Only an open order has the attribute open_at, its warehouse. The index holds those orders and no others.
-- To close an order, remove the attribute.
CREATE TABLE orders (
    customer STRING PARTITION KEY,
    day STRING SORT KEY,
    total NUMBER,
    open_at STRING,
    GLOBAL INDEX open_orders (open_at PARTITION KEY, day SORT KEY) PROJECTION ALL
);
INSERT INTO orders (customer, day, total) VALUES
    ('ann', '2026-01-12', 25), ('ann', '2026-02-03', 61), ('bob', '2026-01-20', 7),
    ('bob', '2026-02-14', 112), ('cem', '2026-01-05', 48), ('cem', '2026-02-21', 19),
    ('dora', '2026-01-29', 230), ('dora', '2026-02-27', 33), ('eli', '2026-02-09', 54);
INSERT INTO orders (customer, day, total, open_at) VALUES
    ('ann', '2026-03-09', 40, 'Leipzig'), ('bob', '2026-03-02', 86, 'Leipzig'), ('eli', '2026-03-07', 15, 'Lyon');
-- Access patterns
-- Open orders of a warehouse, oldest first
SELECT customer, day, total FROM orders WHERE open_at = 'Leipzig' ORDER BY day;
-- All open orders
SELECT customer, day, open_at FROM orders.open_orders;
-- Orders of a customer
SELECT day, total FROM orders WHERE customer = 'ann';
