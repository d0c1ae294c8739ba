-- Materialised graph
-- A node and its edges share a partition. The sort key of an edge is its type and its target.
-- An edge has a copy of the name of its node, so the index answers "who has this edge?" without a second read.
CREATE TABLE graph (
    node STRING PARTITION KEY,
    edge STRING SORT KEY,
    entity STRING,
    name STRING,
    target STRING,
    GLOBAL INDEX by_edge (edge PARTITION KEY, node SORT KEY) PROJECTION ALL
);
INSERT INTO graph (node, edge, entity, name) VALUES
    ('ada', 'PERSON#ada', 'Person', 'Ada Okafor'), ('bo', 'PERSON#bo', 'Person', 'Bo Lindgren'),
    ('cem', 'PERSON#cem', 'Person', 'Cem Yilmaz'), ('dora', 'PERSON#dora', 'Person', 'Dora Silva');
INSERT INTO graph (node, edge, entity, name, target) VALUES
    ('ada', 'FOLLOWS#bo', 'Follows', 'Ada Okafor', 'bo'), ('ada', 'FOLLOWS#cem', 'Follows', 'Ada Okafor', 'cem'),
    ('bo', 'FOLLOWS#dora', 'Follows', 'Bo Lindgren', 'dora'), ('cem', 'FOLLOWS#bo', 'Follows', 'Cem Yilmaz', 'bo'),
    ('ada', 'LIVES#berlin', 'Residence', 'Ada Okafor', 'berlin'), ('bo', 'LIVES#berlin', 'Residence', 'Bo Lindgren', 'berlin'),
    ('cem', 'LIVES#lisbon', 'Residence', 'Cem Yilmaz', 'lisbon'), ('dora', 'LIVES#lisbon', 'Residence', 'Dora Silva', 'lisbon'),
    ('bo', 'KNOWS#java', 'Skill', 'Bo Lindgren', 'java'), ('dora', 'KNOWS#java', 'Skill', 'Dora Silva', 'java');
-- Access patterns
-- People who live in a city
SELECT name FROM graph WHERE edge = 'LIVES#berlin';
-- Followers of a person
SELECT name FROM graph WHERE edge = 'FOLLOWS#bo';
-- A person with all edges
SELECT edge, target FROM graph WHERE node = 'ada';
-- People two steps away
SELECT b.target FROM graph a JOIN graph b ON b.node = a.target WHERE a.node = 'ada' AND begins_with(a.edge, 'FOLLOWS#') AND begins_with(b.edge, 'FOLLOWS#') ORDER BY b.target;
