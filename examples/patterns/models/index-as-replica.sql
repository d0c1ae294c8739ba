-- Index as a read replica
-- The index has the key of the table, its own units, and only the columns that reports need.
-- Reports read the index, and leave the units of the table to the shop.
CREATE TABLE products (
    category STRING PARTITION KEY,
    sku STRING SORT KEY,
    name STRING,
    price NUMBER,
    description STRING,
    GLOBAL INDEX for_reports (category PARTITION KEY, sku SORT KEY) PROJECTION INCLUDE (price)
);
INSERT INTO products (category, sku, name, price, description) VALUES
    ('tea', 'T-100', 'Assam', 6.5, 'Strong and malty, second flush'),
    ('tea', 'T-110', 'Darjeeling', 9, 'Light and floral, first flush'),
    ('tea', 'T-120', 'Sencha', 8, 'Steamed green tea from Shizuoka'),
    ('tea', 'T-130', 'Rooibos', 4.5, 'Without caffeine, from the Cederberg'),
    ('coffee', 'C-200', 'Sidamo', 12, 'Washed, with notes of citrus'),
    ('coffee', 'C-210', 'Santos', 9.5, 'Mild, with notes of nuts'),
    ('coffee', 'C-220', 'Mandheling', 13, 'Earthy, with a full body'),
    ('coffee', 'C-230', 'Espresso', 11, 'A dark blend of three origins'),
    ('tools', 'X-300', 'Kettle', 49, 'One litre, with a thermostat'),
    ('tools', 'X-310', 'Grinder', 79, 'Conical burrs of steel'),
    ('tools', 'X-320', 'Teapot', 27, 'Glass, with a strainer'),
    ('tools', 'X-330', 'Scale', 22, 'Weighs to a tenth of a gram');
-- Access patterns
-- Price report of a category, from the replica
SELECT sku, price FROM products.for_reports WHERE category = 'tea';
-- Product page, from the table
SELECT name, price, description FROM products WHERE category = 'tea' AND sku = 'T-120';
