-- Relational model in one table
-- Customers, orders, order lines and products share one table. An order and its lines share a partition.
-- One index lists the orders of a customer and the sales of a product.
CREATE TABLE shop (
    pk STRING PARTITION KEY,
    sk STRING SORT KEY,
    entity STRING,
    name STRING,
    quantity NUMBER,
    amount NUMBER,
    parent STRING,
    day STRING,
    GLOBAL INDEX by_parent (parent PARTITION KEY, day SORT KEY) PROJECTION ALL
);
INSERT INTO shop (pk, sk, entity, name) VALUES
    ('CUSTOMER#ada', 'CUSTOMER', 'Customer', 'Ada Okafor'), ('CUSTOMER#bo', 'CUSTOMER', 'Customer', 'Bo Lindgren');
INSERT INTO shop (pk, sk, entity, name, amount) VALUES
    ('PRODUCT#tea', 'PRODUCT', 'Product', 'Sencha', 8), ('PRODUCT#pot', 'PRODUCT', 'Product', 'Teapot', 27);
INSERT INTO shop (pk, sk, entity, name, amount, parent, day) VALUES
    ('ORDER#1001', 'ORDER', 'Order', 'Ada Okafor', 43, 'CUSTOMER#ada', '2026-02-05'),
    ('ORDER#1002', 'ORDER', 'Order', 'Bo Lindgren', 62, 'CUSTOMER#bo', '2026-02-17'),
    ('ORDER#1003', 'ORDER', 'Order', 'Ada Okafor', 24, 'CUSTOMER#ada', '2026-03-01');
INSERT INTO shop (pk, sk, entity, name, quantity, amount, parent, day) VALUES
    ('ORDER#1001', 'ORDER#LINE#1', 'OrderLine', 'Sencha', 2, 16, 'PRODUCT#tea', '2026-02-05'),
    ('ORDER#1001', 'ORDER#LINE#2', 'OrderLine', 'Teapot', 1, 27, 'PRODUCT#pot', '2026-02-05'),
    ('ORDER#1002', 'ORDER#LINE#1', 'OrderLine', 'Sencha', 1, 8, 'PRODUCT#tea', '2026-02-17'),
    ('ORDER#1002', 'ORDER#LINE#2', 'OrderLine', 'Teapot', 2, 54, 'PRODUCT#pot', '2026-02-17'),
    ('ORDER#1003', 'ORDER#LINE#1', 'OrderLine', 'Sencha', 3, 24, 'PRODUCT#tea', '2026-03-01');
-- Access patterns
-- An order with its customer and its lines
SELECT entity, name, amount FROM shop WHERE pk = 'ORDER#1001';
-- Orders of a customer, latest first
SELECT pk, day, amount FROM shop.by_parent WHERE parent = 'CUSTOMER#ada' ORDER BY day DESC;
-- Sales of a product in a month
SELECT pk, quantity FROM shop WHERE parent = 'PRODUCT#tea' AND begins_with(day, '2026-02');
-- One customer
SELECT name FROM shop WHERE pk = 'CUSTOMER#bo' AND sk = 'CUSTOMER';
