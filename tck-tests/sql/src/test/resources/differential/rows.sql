-- Lazy patterns, whole rows, columns of one name, and the types of results.
select substring('order 12345 open' FROM '^.*?(\d+).*$'), regexp_match('a-b-c-d', '^(.*?)-(.*)-(.*)$'), regexp_match('ab123', '(.*?)(\d+)'), regexp_match('abc01234xyz', '(?:(.*?)(\d+)(.*)){1,1}'), regexp_replace('k1=v11;k2=v22;', '(.*?)=(\w+);', '\2:\1 ', 'g'), regexp_match('aab12', 'a{2}(.*?)(\d+)'), regexp_match('xab123', '(x|y)(.*?)(\d+)'), regexp_match('a 123 b', '^.*?(?=\d)(\d+).*$'), regexp_match('äö😀12', '^(.*?)(\d+)$')
CREATE TABLE shops (id int PRIMARY KEY, n text)
CREATE TABLE visits (shop int, x text)
INSERT INTO shops VALUES (1,'a'), (2,null)
INSERT INTO visits VALUES (1,null),(null,null)
create view vv as select shop, x from visits where shop > 0
create view vg as select shop, count(*) from visits group by 1
SELECT s.id, count(v.*), count(v), jsonb_agg(v), jsonb_agg(to_jsonb(v.*)), max(v::text) FROM shops s LEFT JOIN visits v ON v.shop = s.id GROUP BY 1 order by 1
SELECT s.id, count(v.*), count(v), jsonb_agg(v), jsonb_agg(to_jsonb(v.*)), max(v::text) FROM shops s LEFT JOIN vv v ON v.shop = s.id GROUP BY 1 order by 1
SELECT s.id, count(v.*), count(v), jsonb_agg(v), jsonb_agg(to_jsonb(v.*)), max(v::text) FROM shops s LEFT JOIN vg v ON v.shop = s.id GROUP BY 1 order by 1
SELECT s.id, count(v.*), count(v), jsonb_agg(v), max(v::text) FROM (select * from visits) v RIGHT JOIN shops s ON v.shop = s.id GROUP BY 1 order by 1
with v as (select * from visits) SELECT s.id, count(v.*), count(v), count(s), count(s.*), jsonb_agg(v order by v.shop) FROM shops s FULL JOIN v ON v.shop = s.id GROUP BY 1 order by 1
SELECT s.id, count(v.*), count(v), jsonb_agg(v) FROM shops s LEFT JOIN lateral (select * from visits where shop = s.id) v on true GROUP BY 1 order by 1
SELECT s.id, count(v.*), count(v), jsonb_agg(v) FROM shops s LEFT JOIN jsonb_each_text(case when id = 1 then '{"a":null}'::jsonb end) v on true GROUP BY 1 order by 1
SELECT s.id, count(v.*), count(v) FROM shops s LEFT JOIN generate_series(2,s.id) v on true GROUP BY 1 order by 1
SELECT s.id, v, v is null, v is not null, s is null, s is not null FROM shops s LEFT JOIN (SELECT shop FROM visits) v ON v.shop = s.id order by 1
SELECT s.id, v, (select to_jsonb(v)) FROM shops s LEFT JOIN visits v ON v.shop = s.id order by 1
SELECT s.id, count(v.*), jsonb_agg(v) FROM visits s0 join shops s on true LEFT JOIN shops v ON v.id = s.id + 1 GROUP BY 1 order by 1
select * from visits v where v is null
select count(*) from shops a, shops b where a.* is distinct from b.*
delete from shops where id in (select s.id from shops s left join visits v on v.shop = s.id where v is not null)
create table tags (name text UNIQUE, n text)
insert into tags values ('a','x')
INSERT INTO tags VALUES ('a', 'x') ON CONFLICT (name) DO UPDATE SET n = excluded.n WHERE tags IS DISTINCT FROM excluded
INSERT INTO tags VALUES ('a', 'x') ON CONFLICT (name) DO UPDATE SET n = excluded.n WHERE tags.* IS DISTINCT FROM excluded.*
INSERT INTO tags as t VALUES ('a', 'x') ON CONFLICT (name) DO UPDATE SET n = excluded.n WHERE t <> excluded
INSERT INTO tags VALUES ('a', 'x') ON CONFLICT (name) DO UPDATE SET n = excluded.*::text returning *
INSERT INTO tags VALUES ('a', 'x') ON CONFLICT (name) DO UPDATE SET n = to_jsonb(excluded)::text returning *
SELECT id FROM (SELECT a.id, b.id FROM shops a JOIN shops b ON a.id < b.id) x
SELECT x.id FROM (SELECT a.id, b.id FROM shops a JOIN shops b ON a.id < b.id) x
SELECT x::text, x, to_jsonb(x), * FROM (SELECT a.id, b.id FROM shops a JOIN shops b ON a.id < b.id) x
with j as (select * from shops a join shops b on true) select id from j
select j.id from (shops a join shops b on true) j
select * from (shops a join shops b on true) j join shops using (id)
select p from (SELECT a.id, b.id FROM shops a JOIN shops b ON a.id < b.id) x(p,q)
create view bad as SELECT id FROM (SELECT a.id, b.id FROM shops a JOIN shops b ON a.id < b.id) x
select 1 from shops s, lateral (select s.id, s.id) l where l.id = 1
select 3 / NULLIF(id*4, 0.0), 3 / nullif(id*4, 0::float8), nullif(id, 0::bigint), nullif(1.5, 0::real), nullif(id,1.0), lead(id, 1, 0.0) OVER (ORDER BY id) / 8, lag(id,1,0.5) over (order by id), lag(id,1,5::bigint) over (order by id), lag(1.5::real,1,2.5::float8) over (order by id), lag(date '2024-01-01', 1, timestamp '2024-01-01 10:00') over (order by id), ntile(2) over (order by id) from shops order by id
select sum(b - a) / 2, max(b-a) from (select date '2024-01-01' a, date '2024-01-08' b) t
select sum(x) / 2, max(x) FROM generate_series(1, 5) x
select x FROM generate_series(1, 3::bigint) x
select x, x/2 FROM generate_series(1, 2.5, 0.5) x
select x, x/2 FROM generate_series(1, 2.5) x
select generate_series(1, 2) / 2
set timezone = 'America/New_York'
select 'epoch'::timestamptz + 1709631000 * interval '1 second', 'epoch'::timestamp, 'epoch'::date, 'EPOCH'::text::timestamptz
create table zoned(a timestamptz)
insert into zoned values ('epoch')
select * from zoned where a = 'epoch'
ALTER VIEW vv SET (security_invoker = true) --> 0AP02
SELECT 1 ORDER BY 1 FETCH FIRST (NULL + 1) ROWS WITH TIES --> 22023
select array_to_string(ARRAY['a', NULL], ',', NULL), array_to_string(null::text[], ','), array_to_string(array[1], null)
select date '2024-01-01' + 2.5 --> 42804
CREATE TABLE tagged (id INT PRIMARY KEY, tags TEXT[])
INSERT INTO tagged VALUES (1, '{a,b}'), (2, '{}')
SELECT id, count(t.*) FROM tagged LEFT JOIN LATERAL unnest(tags) t ON true GROUP BY id ORDER BY id
