-- Runs after numbers.sql and models/materialised-graph.sql.
INSERT INTO graph (node, edge, entity, name, target) SELECT 'fan' || n, 'FOLLOWS#dora', 'Follows', 'Fan ' || n, 'dora' FROM numbers WHERE n < 100;
-- Naive: edges have only ids, and names are in a table of people.
CREATE TABLE people (id STRING PARTITION KEY, name STRING);
CREATE TABLE follows (target STRING PARTITION KEY, follower STRING SORT KEY);
INSERT INTO people (id, name) SELECT DISTINCT node, name FROM graph;
INSERT INTO follows (target, follower) SELECT target, node FROM graph WHERE entity = 'Follows';
-- Measured
-- Naive: names of followers, by a join
SELECT p.name FROM follows f JOIN people p ON p.id = f.follower WHERE f.target = 'dora';
-- Names of followers, from the edges
SELECT name FROM graph WHERE edge = 'FOLLOWS#dora';
