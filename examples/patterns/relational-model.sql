-- Runs after numbers.sql and models/relational-model.sql.
-- Naive: a table for each entity.
CREATE TABLE customers (id STRING PARTITION KEY, name STRING);
CREATE TABLE products (id STRING PARTITION KEY, name STRING);
CREATE TABLE orders (id STRING PARTITION KEY, customer STRING, amount NUMBER);
CREATE TABLE order_lines (id STRING PARTITION KEY, line STRING SORT KEY, product STRING, amount NUMBER);
INSERT INTO customers (id, name) SELECT pk, name FROM shop WHERE entity = 'Customer';
INSERT INTO products (id, name) SELECT pk, name FROM shop WHERE entity = 'Product';
INSERT INTO orders (id, customer, amount) SELECT pk, parent, amount FROM shop WHERE entity = 'Order';
INSERT INTO order_lines (id, line, product, amount) SELECT pk, sk, parent, amount FROM shop WHERE entity = 'OrderLine';
-- Measured
-- Naive: an order from four tables
SELECT c.name, o.amount FROM orders o JOIN customers c ON c.id = o.customer WHERE o.id = 'ORDER#1001'
UNION ALL
SELECT p.name, l.amount FROM order_lines l JOIN products p ON p.id = l.product WHERE l.id = 'ORDER#1001';
-- An order from one partition
SELECT name, amount FROM shop WHERE pk = 'ORDER#1001';
