-- Each kind of default, as the catalog spells it.
BEGIN;
CREATE TYPE temper AS ENUM ('ok', 'sad');
CREATE DOMAIN token AS varchar(5) DEFAULT 'c';
CREATE TABLE presets (
    c1 varchar(9) DEFAULT 'new', c2 varchar(9) DEFAULT '', c3 varchar(9) DEFAULT 'it''s', c4 varchar(9) DEFAULT NULL, c5 varchar(9) DEFAULT 5,
    c6 varchar(9) DEFAULT 'x'::text, c7 varchar(9) DEFAULT 'x'::varchar, c8 varchar(9) DEFAULT 'x'::varchar(3), c9 varchar(9) DEFAULT ('p'),
    c10 varchar(9) DEFAULT lower('A'), c11 varchar(9) DEFAULT 'a' || 'b', c12 varchar(9) DEFAULT E'a\nb', c13 varchar(9) DEFAULT E'a\\b',
    c14 varchar(9) DEFAULT TRUE,
    c15 text DEFAULT 'new', c16 text DEFAULT NULL, c17 text DEFAULT 'TRUE now()', c18 text DEFAULT 'x'::varchar, c19 text DEFAULT 'x'::text,
    c20 text DEFAULT md5(random()::text), c21 text DEFAULT NULL::text,
    c22 char(3) DEFAULT 'a',
    c23 int DEFAULT 0, c24 int DEFAULT -1, c25 int DEFAULT '5', c26 int DEFAULT '-5', c27 int DEFAULT 1+2, c28 int DEFAULT NULL, c29 int DEFAULT 1.5,
    c30 int DEFAULT '7'::int,
    c31 smallint DEFAULT 1, c32 smallint DEFAULT -1, c33 smallint DEFAULT '2',
    c34 bigint DEFAULT 0, c35 bigint DEFAULT -1, c36 bigint DEFAULT '5', c37 bigint DEFAULT 5000000000, c38 bigint DEFAULT -5000000000,
    c39 bigint DEFAULT 0::bigint,
    c40 numeric(6,2) DEFAULT 0, c41 numeric(6,2) DEFAULT 2.50, c42 numeric(6,2) DEFAULT -2.50, c43 numeric(6,2) DEFAULT '2.5',
    c44 numeric(6,2) DEFAULT '3', c45 numeric(6,2) DEFAULT 0.0, c46 numeric(6,2) DEFAULT 1e3, c47 numeric(6,2) DEFAULT NULL,
    c48 numeric DEFAULT 1.10, c49 numeric DEFAULT '1.10',
    c50 float8 DEFAULT 0, c51 float8 DEFAULT 1.5, c52 float8 DEFAULT -1.5, c53 float8 DEFAULT '1.50', c54 float8 DEFAULT 0.0,
    c55 real DEFAULT '1.5',
    c56 boolean DEFAULT true, c57 boolean DEFAULT FALSE, c58 boolean DEFAULT 't', c59 boolean DEFAULT 'no',
    c60 date DEFAULT '2020-01-02', c61 date DEFAULT DATE '2020-01-02', c62 date DEFAULT CURRENT_DATE, c63 date DEFAULT '2020-1-2',
    c64 date DEFAULT now(),
    c65 time DEFAULT '10:00',
    c66 timestamp DEFAULT '2020-01-02 03:04:05', c67 timestamp DEFAULT '2020-01-02', c68 timestamp DEFAULT now(),
    c69 timestamp DEFAULT CURRENT_TIMESTAMP, c70 timestamp DEFAULT TIMESTAMP '2020-01-02 03:04:05.5', c71 timestamp DEFAULT LOCALTIMESTAMP,
    c72 timestamp DEFAULT (now() at time zone 'utc'), c73 timestamp DEFAULT CURRENT_TIMESTAMP(3),
    c74 timestamp(6) DEFAULT '2020-01-02T03:04:05',
    c75 timestamptz DEFAULT '2020-01-02 03:04:05+02', c76 timestamptz DEFAULT now() + interval '1 day', c77 timestamptz DEFAULT clock_timestamp(),
    c78 interval DEFAULT '1 day', c79 interval DEFAULT 'P1Y2M', c80 interval DEFAULT INTERVAL '90 minutes',
    c81 uuid DEFAULT gen_random_uuid(), c82 uuid DEFAULT 'A0EEBC99-9C0B-4EF8-BB6D-6BB9BD380A11',
    c83 bytea DEFAULT '\x01ff', c84 bytea DEFAULT 'ab', c85 bytea DEFAULT '',
    c86 json DEFAULT '{}', c87 json DEFAULT '{"b":1,"a":2}',
    c88 jsonb DEFAULT '{}', c89 jsonb DEFAULT '[]', c90 jsonb DEFAULT '{"b":1,"a":[2]}', c91 jsonb DEFAULT '"x"', c92 jsonb DEFAULT 'null',
    c93 jsonb DEFAULT '{}'::jsonb, c94 jsonb DEFAULT '[1,2]', c95 jsonb DEFAULT '5',
    c96 text[] DEFAULT '{}', c97 text[] DEFAULT '{a,"b c"}', c98 text[] DEFAULT ARRAY['a','b'], c99 text[] DEFAULT ARRAY[]::text[],
    c100 text[] DEFAULT '{}'::text[],
    c101 varchar(5)[] DEFAULT '{a}',
    c102 int[] DEFAULT '{1, -2}', c103 int[] DEFAULT ARRAY[1,2], c104 int[] DEFAULT '{{1},{2}}', c105 int[] DEFAULT '{1,NULL}',
    c106 boolean[] DEFAULT '{true}',
    c107 date[] DEFAULT '{2020-01-02}',
    c108 temper DEFAULT 'ok', c109 temper DEFAULT 'ok'::temper,
    c110 temper[] DEFAULT '{ok}',
    c111 token DEFAULT 'x',
    c112 inet DEFAULT '10.0.0.1',
    c113 money DEFAULT 1.5,
    c114 xml DEFAULT '<a/>',
    c115 oid DEFAULT 5,
    id serial PRIMARY KEY);
SELECT attname, atthasdef, pg_get_expr(adbin, adrelid) FROM pg_attribute LEFT JOIN pg_attrdef ON adrelid = attrelid AND adnum = attnum
    WHERE attrelid = 'presets'::regclass AND attnum > 0 ORDER BY attnum;
SELECT typdefault, domain_default FROM pg_type, information_schema.domains WHERE typname = 'token' AND domain_name = 'token';

-- A tool can declare what it has read.
SELECT 'ALTER TABLE presets ' || string_agg(format('ALTER %I SET DEFAULT %s', column_name, column_default), ', ')
    FROM information_schema.columns WHERE table_name = 'presets' AND column_default IS NOT NULL AND column_name <> 'id' \gexec
SELECT column_name, column_default FROM information_schema.columns WHERE table_name = 'presets' ORDER BY ordinal_position;
ROLLBACK;
