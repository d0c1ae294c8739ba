-- Text without case, addresses, times with a zone, and what is refused rather than computed wrongly.
create extension citext
create table mix (id int primary key, m citext, t text, ip inet, net cidr, mac macaddr unique, z timetz, ch char(4), n numeric, ts timestamp, tz timestamptz, b bytea, r real)
set timezone='Europe/Berlin'
insert into mix values (1,'Ann','ann','10.0.0.200','10.1/16','08-00-2B-01-02-03','10:00+02','ab',1e30,'2024-03-31 02:30','2024-03-31 02:30','a',1.1),(2,'ANN','ab  ','10.0.0.9/32','10.0.0.0/8','0800.2b01.0204','09:00:00.5Z','ab',1e-9,'2024-10-27 02:30','2024-10-27 02:30','\x00ff',2),(3,'bob','','FE80:0::1','9.0.0.0/8',null,'08:30','',0,null,null,null,null),(4,null,'ab','10.0.0.9/8',null,null,'08:00+00:00','ab',null,null,null,'',null)
select * from mix order by id
insert into mix (id, mac) values (9, '08:00:2b:01:02:03')
insert into mix (id, ip) values (9, 'junk')
select count(distinct m), count(distinct coalesce(m,'')), count(distinct m::text), count(distinct t::citext), lower(min(m)), max(m) from mix
select lower(m), count(*) from mix group by m order by m
select lower(m), count(*) from mix group by rollup(m) order by m, 2
select count(*) from (select distinct m from mix order by m) x
select count(*) from (select distinct on (m) m from mix order by m) x
select count(*) from (select m from mix union select 'BOB') x
select count(*) from (select m from mix union select m from mix) x
select count(*) from (select m from mix union select t from mix) x
select count(*) from (select m from mix intersect select 'aNN'::citext) x
select count(*) from (select m from mix except select 'aNN') x
select id, count(*) over (partition by m), rank() over (order by m) from mix order by id
select id from mix where coalesce(m,'') = 'ann' order by 1
select id from mix where t::citext = 'ANN' order by 1
select id, m = t, m = 'aNN'::text, m = 'aNN', m in ('aNn','x'), m like 'a%', nullif(m,'ann'), case m when 'aNN' then 1 end, greatest(m,'B'), m = any(array['aNN']::citext[]), m is distinct from 'ann', m = lower(m) from mix order by 1
select id from mix where m in (select t from mix) order by 1
select id from mix where m in (select m from mix where id = 1) order by 1
select id from mix where 'aNN' in (select m from mix) order by 1
select a.id, b.id from mix a join mix b using (m) order by 1,2
select id from (select id, max(m) mm from mix group by id) x where mm = 'aNN' order by 1
select string_agg(id::text, ',' order by m desc, id), count(*) filter (where m = 'ann') from mix
select m from mix group by m having m = 'BOB'
DO $$ declare v citext := 'X'; a inet := '10.0.0.1/32'; begin raise notice '% % %', v = 'x', a, a < '10.0.0.02'; end $$
select id, ip between '10.0.0.1' and '10.0.0.99', ip = 'fe80::0:1', ip in ('10.0.0.9/32'), ip > net, mac = '08002b010203', z < '08:30+00', z = '10:00:00+02:00', greatest(ip, '10.0.0.10') from mix order by ip
select min(ip), max(ip), min(z), max(z) from mix
select id, rank() over (order by net) from mix order by z
select distinct ip from mix order by ip desc
select id from mix where ip > all (select ip from mix where id = 2) order by 1
select id, ch = t, ch = 'ab  ', ch = 'ab  '::text, ch = 'ab '::varchar, t = ch, ch < t, ts = tz, ts < tz from mix order by 1
select id from mix where t in (select ch from mix) order by 1
select id from mix where ch in (select t from mix where id = 2) order by 1
select sum(n) from mix --> 22003
select sum(n) from mix WHERE id > 1
select string_agg(b, '' order by id), string_agg(b, '\x01' order by id) from mix
select r * '10' from mix order by id
select (array[[1,2],[3,4]])[1:2][2] --> 0AP02
select (array[[1,2],[3,4]])[1:2][1:1] --> 0AP02
select ((array[1,2,3])[2:3])[1]
select (array[[1,2],[3,4]])[1][1:1] --> 0AP02
create table x_of_words (a text collate "en-x-icu") --> 0AP02
create table x2_of_words (a text collate "C", b text collate pg_catalog."default")
create table typo (a interger[])
select timetz '10:00+02', '10:00'::time with time zone, current_time::timetz is null
select t || b, b || t, b || 'x', 'x'::text || b, b || b from mix order by id
select lower(m), (select count(*) from mix other where other.m = mix.m) from mix group by m order by 1
select lower(m), (select count(*) from mix other where other.m = mix.m) from mix group by rollup(m) order by 1, 2 --> 0AP02
create table nets (id int primary key, ip inet, net cidr, ips inet[], e citext, es citext[], z timetz(0), mac macaddr)
insert into nets values (1, '10.0.0.1', '10.0.0.1', '{10.0.0.1/32}', 'Bob@X.org', '{Ab,cd}', '10:00:00.6+02', 'aa:bb:cc:dd:ee:ff'), (2, '9.0.0.1', '9.0.0.0/8', null, 'ann', '{}', '10:00+02', null)
select id, ip = net, net = ip, ip <= net, ip in (select net from nets), net in (select ip from nets), ip >= all (select net from nets), z from nets order by 1
select count(*) from (select ip from nets intersect select net from nets) x
select count(*) from nets a join nets b on a.ip = b.net
select count(*) from (SELECT '10.0.0.9'::inet UNION SELECT '10.0.0.9/32') x
SELECT count(*) FROM (VALUES ('10.0.0.9'::inet),('10.0.0.9/32')) v(a) WHERE a = '10.0.0.9'
select coalesce(NULL::macaddr,'AABBCCDDEEFF'), coalesce(net, ip), coalesce(mac, '00-00-00-00-00-01'), case when id = 1 then ip else '1.1.1.1/32' end, greatest(ip, net) from nets order by id
SELECT CASE WHEN false THEN '1.1.1.1'::inet ELSE 'junk' END
SELECT 'A' = ANY('{a}'::citext[]), ARRAY['a'::citext] = ARRAY['A'::citext], '{10.0.0.1/32}'::inet[]::text, '10.0.0.1' = any('{10.0.0.1/32}'::inet[])
select 'AB' = any(es), 'AB' <> all(es), es @> '{AB}', es && array['CD']::citext[], array_position(es, 'CD'), es = '{ab,CD}', ips @> '{10.0.0.1/32}', '10.0.0.1/32' = any(ips), array_remove(ips, '10.0.0.1/32'), ips, e = any(array['BOB@x.org']::citext[]) from nets order by id
select 'ANN' = any(array_agg(e)) from nets
select array_remove(es, 'AB') from nets --> 0AP02
select e ~ '^b', e !~ '^b', e similar to 'b%', regexp_match(e, 'x\.(O)'), regexp_replace(e, 'b', '-', 'g'), regexp_replace(e, 'b', '-', 'c'), replace(e, '@x.ORG', '@y'), strpos(e, 'x'), split_part(e, 'x', 1), translate(e, 'b', 'p'), position('x' in e), e::text ~ '^b' from nets order by id
SELECT '10:00:00.567+02'::timetz(1), '10:00+02'::timetz(0), current_time > '00:00+14'::timetz
select format_type(atttypid, atttypmod) from pg_attribute where attrelid = 'nets'::regclass and attname = 'z'
DO $$ BEGIN update nets set z = z + interval '1 hour'; exception when others then null; END $$ --> 0AP02
-- A new type converts the values of a column as a cast does, and an empty CHAR(n) is empty text.
CREATE TABLE retyped (id INT PRIMARY KEY, c CHAR(3), f FLOAT8, r REAL, g FLOAT8, h REAL, v VARCHAR(5), k CHAR(3))
INSERT INTO retyped VALUES (1, '', 2.5, 0.1, 0.30000000000000004, 1234567.9, 'a ', 'x')
SELECT v IN (k, v), v IN (v, k), v NOT IN (k, c), '[' || STRING_AGG(c, '') OVER () || ']' FROM retyped
UPDATE retyped SET v = c
ALTER TABLE retyped ALTER c TYPE TEXT, ALTER f TYPE INT, ALTER r TYPE FLOAT8, ALTER g TYPE NUMERIC, ALTER h TYPE NUMERIC
SELECT LENGTH(c), f, r, g, h, LENGTH(v) FROM retyped
-- A joined column and a choice have the type of both sides.
CREATE TABLE narrow (id INT PRIMARY KEY, n INT, d DATE)
CREATE TABLE wider (id INT PRIMARY KEY, n NUMERIC, d TIMESTAMP)
INSERT INTO narrow VALUES (1, 7, '2024-03-30'), (2, 9, '2024-03-31')
INSERT INTO wider VALUES (1, 7, '2024-03-30')
SELECT n / 2, d FROM narrow LEFT JOIN wider USING (n, d) ORDER BY 1
SELECT n / 2, d FROM wider RIGHT JOIN narrow USING (n, d) ORDER BY 1
SELECT * FROM narrow NATURAL JOIN wider
SELECT (COALESCE(ARRAY[7], ARRAY[2.5]))[1] / 2
SELECT a[1] / 2 FROM (SELECT ARRAY[7] AS a UNION ALL SELECT ARRAY[2.5]) u ORDER BY 1
SET TIME ZONE 'Europe/Berlin'
SELECT (COALESCE(d + INTERVAL '12 hours', NOW()) + INTERVAL '24 hours')::TEXT FROM wider
SELECT (x + INTERVAL '24 hours')::TEXT FROM (SELECT TIMESTAMP '2024-03-30 12:00' AS x UNION ALL SELECT NULL::TIMESTAMPTZ) u ORDER BY 1
SELECT TO_CHAR(DATE '2024-01-01', 'OF TZ')
SET TIME ZONE 'UTC'
SELECT (TIMESTAMPTZ '2024-07-01 12:00Z' AT TIME ZONE 'EET')::TEXT, '2024-07-01 12:00 WET'::TIMESTAMPTZ::TEXT, '2024-07-01 12:00 EEST'::TIMESTAMPTZ::TEXT
-- The elements of an array are cast and compared as single values are.
SELECT (ARRAY[2.5::FLOAT8]::INT[])[1], (ARRAY[TIMESTAMP '2024-07-01 10:00']::TEXT[])[1], (ARRAY['\x01'::BYTEA]::TEXT[])[1], (ARRAY[1.50]::TEXT[])[1]
SELECT ARRAY[INTERVAL '1 day'] = ARRAY[INTERVAL '24 hours'], ARRAY[INTERVAL '1 day'] <> ARRAY[INTERVAL '25 hours']
SELECT ARRAY[INTERVAL '1 day'] @> ARRAY[INTERVAL '24 hours'] --> 0AP02
-- Patterns.
SELECT REGEXP_REPLACE('a😀b', '\s*', '_', 'g'), (REGEXP_SPLIT_TO_ARRAY('a😀b', ''))[2], REGEXP_REPLACE('a😀b', '(?=.)', '_', 'g')
SELECT REGEXP_REPLACE('the cat', '[[:<:]]cat[[:>:]]', 'dog'), 'A' ~ '\101', 'aa' ~ '(a)\1', 'a' ~ 'a(?#note)', 'a.' ~ '[.]', 'abc'::BYTEA LIKE 'a%'
SELECT 'a' ~ '[[=a=]]' --> 0AP02
-- Numbers and operators.
SELECT TO_CHAR(2.675::FLOAT8, '0.00'), TO_CHAR(2.5::REAL, '9'), TO_CHAR(2.5, '9'), 1::SMALLINT << 15, (INTERVAL '1 day' * 0.1::REAL)::TEXT, JSONB_OBJECT_AGG(TRUE, 1)::TEXT
SELECT ~(2 + 1), ~2 & 1, (1 = 1) IN (TRUE), 1 = 1 IS TRUE
SELECT ~2 + 1 --> 0AP02
SELECT FALSE = TRUE IN (TRUE, FALSE) --> 0AP02
SELECT NULL::BOOL IS DISTINCT FROM TRUE = FALSE --> 0AP02
SELECT 5::BIT(4) --> 0AP02
SELECT '0101'::BIT(4)::INT --> 0AP02
