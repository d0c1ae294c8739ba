-- Variables, assignments and handlers.
CREATE TABLE price (id INT PRIMARY KEY, amount NUMERIC(10, 2), qty INT, at TIMESTAMP, tz TIMESTAMPTZ)
INSERT INTO price VALUES (1, 200, 3, '2026-03-01 23:30', NULL),(2,10.55,4,null,null),(3,1,1,null,null)
DO $$ DECLARE rate NUMERIC := 19 / 100.0; BEGIN UPDATE price SET amount = amount * (1 + rate) where id=1; END $$
select * from price order by id
DO $$ DECLARE s NUMERIC := 0; BEGIN for i in 1..3 loop s := s + 1/3.0; end loop; raise notice '%', s; s := sqrt(2.0); raise notice '%', s; select amount/qty into s from price where id=2; raise notice '%', round(s,6); s:=1000; for i in 1..18 loop s := s*1.05; end loop; raise notice '%', round(s, 20); for i in 1..180 loop s := s*1.05; end loop; raise notice '%', round(s,4); s := 2.50; raise notice '% % %', s, s*2, s::text; END $$
DO $$ DECLARE v NUMERIC(5,2) := 2; j jsonb := '{"a": 1}'; d date := '2026-01-31'; i interval := '1 day'; t text; BEGIN EXECUTE 'SELECT qty / $1 from price where id=1' into v USING v; raise notice '%', v; execute 'SELECT $1 ->> ''a''' into t using j; raise notice '%', t; execute 'SELECT jsonb_build_object(''k'', $1)' into t using j; raise notice '%', t; execute 'SELECT $1 + 1' into t using d; raise notice '%', t; execute 'SELECT DATE ''2026-01-01'' + $1' into t using i, 5; raise notice '%', t; END $$
DO $$ BEGIN SET LOCAL TIME ZONE 'Asia/Tokyo'; UPDATE price SET tz = at; raise notice '%', '2026-01-01 00:00Z'::timestamptz; END $$
select tz from price order by id
DO $$ BEGIN perform set_config('timezone', 'Asia/Tokyo', true); raise notice '%', '2026-01-01 00:00'::timestamptz; END $$
DO $$ DECLARE v VARCHAR(3) := 12345; BEGIN END $$
create domain d3 as varchar(3) check (value <> 'no')
DO $$ DECLARE v d3 := 'abcd'; BEGIN END $$
DO $$ DECLARE v d3 := 'no'; BEGIN END $$
DO $$ DECLARE v public.d3 := 'ab'; BEGIN raise notice '%', v || v; END $$
DO $$ DECLARE v bpchar(2) := 'abcd'; BEGIN END $$
DO $$ DECLARE v char(4) := 'ab'; BEGIN raise notice '[%] % %', v, length(v), v = 'ab'; END $$
DO $$ DECLARE v VARCHAR(3)[] := array['abcd']; BEGIN END $$
DO $$ DECLARE v DATE := 20260101; BEGIN raise notice '%', v; END $$
DO $$ DECLARE x int; n int; BEGIN execute 'select id from price order by id' into x; get diagnostics n = row_count; raise notice '% %', x, n;  execute 'update price set qty=qty returning 1' into x; get diagnostics n = row_count; raise notice '%', n; END $$
DO $$ BEGIN RAISE 'boom' USING HINT = 'h'; exception when others then raise notice '%', sqlerrm = 'boom'; END $$
DO $$ DECLARE x int := 1; r record; BEGIN PERFORM id + x FROM price GROUP BY id + x; select x into r; raise notice '%', r.x; FOR r IN EXECUTE 'SELECT $1 a, $2 b' USING 1, array[1,2] LOOP raise notice '% %', r.a, r.b; end loop; perform 1 from price limit x offset x; END $$
DO $$ BEGIN UPDATE price SET qty = regexp_count('a,b', ','); EXCEPTION WHEN OTHERS THEN NULL; END $$ --> 42883
DO $$ BEGIN ALTER TABLE price ADD EXCLUDE (qty WITH =); EXCEPTION WHEN OTHERS THEN NULL; END $$ --> 0AP02
DO $$ BEGIN assert true; EXCEPTION WHEN OTHERS THEN NULL; END $$ --> 0AP02
DO $$ BEGIN if false then selct 1; end if; END $$
DO $$ BEGIN if false then create trigger a after insert on price execute function f(); end if; END $$
DO $$ BEGIN perform nosuch(); exception when undefined_function then raise notice 'x'; END $$
DO $$ BEGIN alter table price drop constraint nosuch; exception when others then raise notice '%', sqlstate; END $$
DO $$ BEGIN alter table price drop column nosuch; exception when others then raise notice '%', sqlstate; END $$
DO $$ BEGIN alter table price add column qty int; exception when others then raise notice '%', sqlstate; END $$
DO $$ BEGIN alter table price rename column qty to amount; exception when others then raise notice '%', sqlstate; END $$
DO $$ BEGIN alter table price rename column nos to amount2; exception when others then raise notice '%', sqlstate; END $$
DO $$ BEGIN alter table price rename constraint nos to amount2; exception when others then raise notice '%', sqlstate; END $$
DO $$ BEGIN drop index nosuch; exception when others then raise notice '%', sqlstate; END $$
DO $$ BEGIN drop type nosuch; exception when others then raise notice '%', sqlstate; END $$
DO $$ BEGIN drop sequence nosuch; exception when others then raise notice '%', sqlstate; END $$
DO $$ BEGIN drop view nosuch; exception when others then raise notice '%', sqlstate; END $$
create type mood as enum ('sad','ok')
create index pi on price(qty)
DO $$ BEGIN create index pi on price(qty); exception when others then raise notice '%', sqlstate; END $$
DO $$ BEGIN create type mood as enum ('a'); exception when others then raise notice '%', sqlstate; END $$
DO $$ BEGIN alter type mood add value 'ok'; exception when others then raise notice '%', sqlstate; END $$
DO $$ BEGIN alter table price add primary key (qty); exception when others then raise notice '%', sqlstate; END $$
DO $$ BEGIN alter table price alter id drop not null; exception when others then raise notice '%', sqlstate; END $$ --> 42000
DO $$ BEGIN alter table price add column p int4range; exception when others then raise notice '%', sqlstate; END $$ --> 0AP02
DO $$ BEGIN alter table price add column p2 pg_lsn; exception when others then raise notice '%', sqlstate; END $$ --> 0AP02
DO $$ BEGIN perform 1::nosuch; exception when others then raise notice '%', sqlstate; END $$
DO $$ DECLARE m mood := 'ok'; a mood[] := '{sad}'; u uuid := 'A0EEBC999C0B4EF8BB6D6BB9BD380A11'; b boolean := 1; i int := 2.5; f float8 := 2.5; r real := 0.1; t text := 1.50; j jsonb := '"x"'; y bytea := 'ab'; ts timestamp := '2026-01-01 10:00+02'; z timestamptz := ts; tm time := ts; iv interval := '90 min'; ia int[] := '{1,2}'; BEGIN raise notice '% % % % % % % % % % % % % % %', m,a,u,b,i,f,r,t,j,y,ts,z,tm,iv,ia; i := f; t := j; raise notice '% % % % %', i, t, m > 'sad', ia[2], r::float8; j := 5; raise notice '%', j; i := j; raise notice '%', i; j := 'null'; raise notice '% %', j, j is null; t := ts; raise notice '%', t; t := true; raise notice '%', t; t := ia; raise notice '%', t; ts := '2026-01-01'::date; raise notice '%', ts; iv := tm; raise notice '%', iv; END $$
DO $$ DECLARE i int := true; BEGIN END $$
DO $$ DECLARE i int := '1.5'; BEGIN END $$
DO $$ DECLARE i smallint := 70000; BEGIN END $$
DO $$ DECLARE m mood := 'x'; BEGIN END $$
DO $$ DECLARE m nosuch; BEGIN END $$
DO $$ DECLARE j jsonb := '{"a":[1]}'; t text; n numeric; b boolean; BEGIN j := j->'a'; raise notice '%', j; n := j->0; raise notice '%', n; j := to_jsonb('5'::text); raise notice '%', j; j := array[1,2]::text::jsonb; END $$
DO $$ DECLARE d date := now(); id int := 1; BEGIN perform 1 from price where id = id; END $$
DO $$ DECLARE ia int[] := array[1,2]; n int; BEGIN select count(*) into n from price where id = any(ia); raise notice '%', n; execute 'select count(*) from price where id = any($1) and id in ($2) limit $2' into n using ia, 1; raise notice '%', n; for i in 1..2 loop i := 7; raise notice '%', i; end loop; if 't' then raise notice 'y'; end if; if 1 then raise notice 'y'; end if; END $$
CREATE TABLE obj (id int PRIMARY KEY)
DO $$ DECLARE t regclass := 'obj'; o oid := t; n name := 'x'; y regtype := 'int4'; r record; c int; BEGIN raise notice '% % % % %', t, n, y, EXISTS (SELECT 1 FROM pg_class WHERE oid = t), o = t::oid; t := o; raise notice '%', t; t := to_regclass('nosuch'); raise notice '%', t; execute 'select count(*) from pg_class where oid = $1' into c using 'obj'::regclass; raise notice '%', c; for r in select oid::regclass t from pg_class where relname = 'obj' loop select count(*) into c from pg_constraint where conrelid = r.t; raise notice '% %', c, format('%s', r.t); execute 'insert into ' || r.t || ' values (1)'; end loop; END $$
DO $$ DECLARE t regclass := 'nosuch'; BEGIN END $$
DO $$ DECLARE v varchar(2); BEGIN v := 'abc'; exception when others then raise notice '%', sqlstate; END $$
create table big (id int primary key, s text, v varchar(2))
DO $$ BEGIN insert into big values (1, '', 'abc'); exception when others then raise notice '%', sqlstate; END $$
DO $$ BEGIN insert into big values (1, repeat('x', 500000)); exception when others then null; END $$ --> 22001
DO $$ DECLARE s text; BEGIN s := repeat('x', 2000000); exception when others then null; END $$ --> 22001
DO $$ BEGIN create table lost (n name); exception when others then null; END $$ --> 0AP02
select max(concat(obj)), max(format('%s', obj)) from obj
DO $$ DECLARE r regclass[]; BEGIN END $$ --> 0AP02
-- OTHERS takes no refusal of what PostgreSQL can do.
CREATE TABLE spans (id INT PRIMARY KEY, n NUMERIC, c CHAR(3))
CREATE SEQUENCE counted
DO $$ BEGIN ALTER TABLE spans ADD until TIMESTAMP DEFAULT 'infinity'; EXCEPTION WHEN OTHERS THEN NULL; END $$ --> 22007
DO $$ BEGIN PERFORM 'NaN'::NUMERIC; EXCEPTION WHEN OTHERS THEN NULL; END $$ --> 22P02
DO $$ BEGIN PERFORM TO_CHAR(NOW(), 'W'); EXCEPTION WHEN OTHERS THEN NULL; END $$ --> 22023
DO $$ BEGIN PERFORM DATE '9999-12-31' + 1; EXCEPTION WHEN OTHERS THEN NULL; END $$ --> 22008
DO $$ BEGIN INSERT INTO spans VALUES (1, 1234567890123456789012345678901234567891); EXCEPTION WHEN OTHERS THEN NULL; END $$ --> 22003
DO $$ BEGIN PERFORM last_value FROM counted; EXCEPTION WHEN OTHERS THEN NULL; END $$ --> 42P01
DO $$ BEGIN ALTER TABLE spans ADD earlier spans; EXCEPTION WHEN OTHERS THEN NULL; END $$ --> 0AP02
DO $$ BEGIN PERFORM REGEXP_REPLACE('a', 'a', 'b', 1); EXCEPTION WHEN OTHERS THEN NULL; END $$ --> 42804
DO $$ BEGIN PERFORM '-inf'::FLOAT8; EXCEPTION WHEN OTHERS THEN NULL; END $$ --> 22P02
DO $$ BEGIN INSERT INTO spans VALUES (2, 'NaN'); EXCEPTION WHEN OTHERS THEN NULL; END $$ --> 22P02
DO $$ BEGIN PERFORM '24:00'::TIME; EXCEPTION WHEN OTHERS THEN NULL; END $$ --> 22008
DO $$ BEGIN PERFORM '0044-03-15 BC'::DATE; EXCEPTION WHEN OTHERS THEN NULL; END $$ --> 22007
DO $$ BEGIN PERFORM '[2:3]={1,2}'::INT[]; EXCEPTION WHEN OTHERS THEN NULL; END $$ --> 22P02
-- The same texts are plain mistakes for other types.
DO $$ BEGIN PERFORM CAST('nan' AS INT); EXCEPTION WHEN invalid_text_representation THEN RAISE NOTICE '%', SQLSTATE; END $$
DO $$ DECLARE t TEXT := 'Infinity'; BEGIN PERFORM t::BIGINT; EXCEPTION WHEN OTHERS THEN RAISE NOTICE '%', SQLSTATE; END $$
DO $$ BEGIN PERFORM 'inf'::BOOLEAN; EXCEPTION WHEN OTHERS THEN RAISE NOTICE '%', SQLSTATE; END $$
DO $$ BEGIN PERFORM 'nan'::DATE; EXCEPTION WHEN OTHERS THEN RAISE NOTICE '%', SQLSTATE; END $$
DO $$ BEGIN PERFORM '12345-6'::NUMERIC; EXCEPTION WHEN OTHERS THEN RAISE NOTICE '%', SQLSTATE; END $$
DO $$ BEGIN ALTER TABLE spans ADD k INT DEFAULT 'nan'; EXCEPTION WHEN invalid_text_representation THEN RAISE NOTICE '%', SQLSTATE; END $$
DO $$ BEGIN PERFORM 'x'::DATE; EXCEPTION WHEN OTHERS THEN RAISE NOTICE '%', SQLSTATE; END $$
INSERT INTO spans VALUES (1, 1, '')
DO $$ DECLARE empty CHAR(3) := ''; t TEXT; u TEXT; BEGIN t := empty; SELECT c INTO u FROM spans; RAISE NOTICE '[%] [%]', t, u; END $$
