-- What a definition said stays in the catalog, and JSONB serves as a key.
CREATE TYPE unit AS ENUM ('kg', 'lb')
CREATE TABLE goods (id INT PRIMARY KEY, u unit DEFAULT 'kg', t text default 'lb'::unit, k unit default 'kg')
ALTER TABLE goods ALTER u TYPE TEXT
alter table goods alter k type text, alter k set default 'kg'
alter type unit rename to "Unit"
alter type "Unit" rename value 'kg' to 'kilo'
select column_name, column_default from information_schema.columns where table_name='goods' order by 1
INSERT INTO goods (id) VALUES (2) RETURNING *
DROP TYPE "Unit"
DROP TYPE "Unit" CASCADE
INSERT INTO goods (id) VALUES (1) RETURNING *
CREATE TYPE "Role" as enum ('USER','ADMIN')
CREATE TABLE "user" (id INT PRIMARY KEY, rank INT, mail TEXT, "teamId" int check ("teamId" > 0 and "grouping" <> 1), "grouping" int, r "Role"[] default ARRAY['USER']::"Role"[], r2 "Role"[] default array['USER'::"Role"], d jsonb, unique (rank, mail) include (id))
CREATE TABLE post (id INT PRIMARY KEY, who INT REFERENCES "user", body TEXT)
create extension pg_trgm
CREATE INDEX i1 ON "user" (rank) INCLUDE (mail)
CREATE INDEX i2 ON post USING gin (to_tsvector('english', body))
create index i3 on "user" using gin (mail gin_trgm_ops, d jsonb_path_ops) where "teamId" > 1
create index i4 on "user" (("teamId" + 1), lower(mail) desc, (d->>'a'), (rank::text))
create index i5 on "user" using gin ((d->'a'))
alter table "user" rename mail to "Mail"
select conname, pg_get_constraintdef(oid) from pg_constraint where conrelid in ('post'::regclass, '"user"'::regclass) and contype<>'c' order by 1
select indexdef from pg_indexes where indexname in ('i1','i2','i3','user_pkey') order by indexname
select indexdef from pg_indexes where indexname like '%key' order by indexname
select column_default from information_schema.columns where table_name='user' and column_name like 'r%' order by column_name
select quote_ident('user'), quote_ident('grouping'), quote_ident('value'), format('%I', 'time'), '"user"'::regclass::text
CREATE TABLE tag (id INT PRIMARY KEY, a VARCHAR(9), c char(3))
CREATE VIEW v AS SELECT id::CHAR(8) AS x, COALESCE(a, a) AS y, id::varchar(4) z, nullif(a,'') n, coalesce(c,c) cc, case when id > 0 then a else a end k, (select max(a) from tag) m, lower(a) l, id::numeric(5,2) nn FROM tag
create view v2 as select * from v union all select * from v
SELECT table_name, column_name, data_type, character_maximum_length FROM information_schema.columns WHERE table_name in('v','v2') order by 1,2
CREATE TABLE ev (at TIMESTAMPTZ, body JSONB, n int, PRIMARY KEY (at, body))
insert into ev values ('2024-01-01 00:00Z','{"a":1,"b":2}',1),('2024-01-01 00:00Z','[1]',2),('2024-01-01 00:00Z','"x"',3),('2024-01-01 00:00Z','5',4),('2024-01-01 00:00Z','true',5),('2024-01-01 00:00Z','{"a":10}',6),('2024-01-01 00:00Z','{"a":9}',7)
insert into ev values ('2024-01-01 00:00Z','{"b":2,"a":1.0}',9)
insert into ev values ('2024-01-01 00:00Z','null',9)
insert into ev values ('2024-01-01 00:00Z',null,9)
insert into ev values ('2024-01-01 00:00Z','{"b":2,"a":1}',9) on conflict (at, body) do update set n = 10 returning n
select n from ev where at = '2024-01-01 00:00Z' and body = '{"b":2,"a":1}'
select n from ev where at = '2024-01-01 00:00Z' and body = '"x"'
select n from ev where at = '2024-01-01 00:00Z' and body > '{"a":9}' order by 1
select n from ev where at = '2024-01-01 00:00Z' order by body
update ev set body = '[2]' where n = 2
delete from ev where body = '[2]' and at = '2024-01-01 00:00Z'
create table ev2 (body jsonb primary key, a int[] )
insert into ev2 values ('{"a":1}'),('[]')
select * from ev2 where body = '[]'
SELECT jsonb_path_exists('{"a":1}', '$.a'), jsonb_path_exists('{"a":1}', '$.b'), jsonb_path_query_array('{"a":[1,null]}', '$.a[*]'), jsonb_hash_extended('{"a":1,"b":2}'::jsonb, 0) = jsonb_hash_extended('{"b":2,"a":1.0}', 0)
