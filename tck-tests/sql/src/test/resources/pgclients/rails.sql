-- What Rails 6.1 sends when it connects, and before it compares without case; and the neighbours of those statements.
SET client_min_messages TO 'warning';
SET standard_conforming_strings = on;
SET intervalstyle = iso_8601;
SET SESSION timezone TO 'UTC';
SELECT t.oid, t.typname, t.typelem, t.typdelim, t.typinput, r.rngsubtype, t.typtype, t.typbasetype FROM pg_type as t LEFT JOIN pg_range as r ON oid = rngtypid
    WHERE t.typinput = 'array_in(cstring,oid,integer)'::regprocedure AND t.typelem IN (16, 23, 25) ORDER BY 1;
SELECT format($$SELECT %1$L, exists(SELECT * FROM pg_proc WHERE proname = 'lower' AND proargtypes = ARRAY[%1$L::regtype]::oidvector)
        OR exists(SELECT * FROM pg_proc INNER JOIN pg_cast ON ARRAY[casttarget]::oidvector = proargtypes WHERE proname = 'lower' AND castsource = %1$L::regtype)$$, name)
    FROM unnest(ARRAY['text', 'character varying(255)', 'character(2)', 'integer', 'numeric(8,2)', 'uuid', 'bytea', 'date', 'jsonb', 'inet', 'boolean', 'text[]']) AS t (name) \gexec

SELECT 'array_in(cstring,oid,integer)'::regprocedure, 'pg_catalog.UPPER ( text )'::regprocedure, 'now()'::regprocedure, 'round(numeric(8,2))'::regprocedure, 'initcap'::regproc;
SELECT name, to_regprocedure(name) IS NULL FROM unnest(ARRAY['lower(integer)', 'lower(text,text)', 'public.lower(text)', 'nothing()', 'abs(int)', 'substr(text,int,int)', 'count()',
    'gen_random_uuid()', 'nextval(regclass)', 'pg_advisory_lock(bigint)', 'format_type(oid,integer)', 'jsonb_each(jsonb)', 'enum_in(cstring,oid)']) AS t (name);
SELECT proname, prokind, proretset, pronargs, proargtypes, prorettype::regtype, pg_get_function_arguments(oid), pg_get_function_result(oid) FROM pg_proc
    WHERE proname IN ('md5', 'bool_and', 'row_number', 'random', 'jsonb_object_keys', 'array_recv') ORDER BY 1, 7;
SELECT ARRAY['text'::regtype]::oidvector, '25 23'::oidvector, ('25 23'::pg_catalog.oidvector)[0] AS first, ''::oidvector, '1 2'::int2vector, NULL::oidvector;
SELECT count(*) FROM pg_proc WHERE proname = 'md5' AND proargtypes = '25';
WITH types AS (SELECT oid FROM pg_type WHERE typname ~ '^(bool|int[248]|float[48]|numeric|text|varchar|bpchar|uuid|bytea|date|time|timestamp|timestamptz|jsonb?|oid)$')
SELECT castsource::regtype, casttarget::regtype, castcontext FROM pg_cast c
    WHERE castsource <> casttarget AND castsource IN (SELECT oid FROM types) AND casttarget IN (SELECT oid FROM types) ORDER BY c.castsource, c.casttarget;

SELECT current_setting('intervalstyle');
CREATE TABLE waits (id int PRIMARY KEY, span interval DEFAULT '1 day', spans interval[], words text DEFAULT 'none');
SELECT a.attname, format_type(a.atttypid, a.atttypmod), pg_get_expr(d.adbin, d.adrelid) FROM pg_attribute a LEFT JOIN pg_attrdef d ON a.attrelid = d.adrelid AND a.attnum = d.adnum
    WHERE a.attrelid = '"waits"'::regclass AND a.attnum > 0 AND NOT a.attisdropped ORDER BY a.attnum;
INSERT INTO waits VALUES (1, '1 year 2 mons -3 days 04:05:06.5', '{"1 day",NULL}'), (2, '0', '{}'), (3, 'P-1Y-2M3DT-4H-0.25S', NULL), (4, NULL, NULL), (5, '100 hours', NULL) RETURNING span;
UPDATE waits SET words = span;
INSERT INTO waits (id, words) SELECT 6, span FROM waits WHERE id = 1;
SELECT *, span::text, spans::text, 'in ' || span, concat(span), format('%s', span), span * 2 FROM waits ORDER BY id;
SELECT to_jsonb(span), jsonb_build_object('a', spans), w FROM waits w WHERE id = 1;
SELECT to_jsonb(w) FROM waits w WHERE id = 1;
SELECT id FROM waits WHERE current_setting('intervalstyle') || id = 'iso_86011';
SELECT sum(span), array_agg(span ORDER BY id), jsonb_agg(span ORDER BY id) FROM waits;
SELECT id FROM waits WHERE span::text = 'PT100H';
COPY (SELECT span, spans FROM waits ORDER BY id) TO STDOUT;
SELECT INTERVAL '90 minutes', INTERVAL '90 minutes'::text, age(DATE '2020-03-01', DATE '2019-01-01');
BEGIN;
SET LOCAL intervalstyle = postgres;
SELECT INTERVAL '90 minutes', INTERVAL '90 minutes'::text, age(DATE '2020-03-01', DATE '2019-01-01');
COMMIT;
SELECT span FROM waits WHERE id = 1;
RESET intervalstyle;
SELECT * FROM waits ORDER BY id;
DROP TABLE waits;
