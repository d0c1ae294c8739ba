-- Statements of the kinds with which Npgsql loads the types, and with which programs on it list tables and keys.
SELECT s.nspname, t.typname, t.kind, t.typnotnull, inner_type.typname
FROM (
    SELECT ty.typname, typnamespace, typnotnull, relkind, CASE WHEN p.proname = 'array_recv' THEN 'a' ELSE ty.typtype END AS kind,
        CASE ty.typtype WHEN 'r' THEN rngsubtype WHEN 'm' THEN (SELECT rngtypid FROM pg_range WHERE rngmultitypid = ty.oid)
            WHEN 'd' THEN typbasetype ELSE typelem END AS inner_oid
    FROM pg_type AS ty LEFT JOIN pg_proc AS p ON p.oid = ty.typreceive LEFT JOIN pg_class AS c ON (c.oid = ty.typrelid)
    LEFT JOIN pg_range ON (pg_range.rngtypid = ty.oid)) AS t
JOIN pg_namespace AS s ON (s.oid = t.typnamespace) LEFT JOIN pg_type AS inner_type ON inner_type.oid = inner_oid
WHERE t.typname ~ '^_?(int[248]|text|jsonb|mood|postcode)$' ORDER BY CASE WHEN kind IN ('b', 'e') THEN 0 ELSE 1 END, 2;
SELECT oid, typname, typlen, typcategory, typelem, typarray, format_type(oid, NULL) FROM pg_type
WHERE typname ~ '^_?(bool|bytea|int[248]|float[48]|numeric|(var|bp)?char|text|uuid|date|time|timestamp(tz)?|interval|jsonb?|oid)$' ORDER BY oid;
SELECT t.oid, attname FROM pg_type t JOIN pg_class c ON c.oid = t.typrelid JOIN pg_attribute ON attrelid = t.typrelid WHERE relkind = 'c' AND NOT attisdropped;
SELECT typname, enumlabel FROM (SELECT pg_type.oid, typname, enumlabel FROM pg_enum JOIN pg_type ON enumtypid = pg_type.oid ORDER BY oid, enumsortorder LIMIT 1) first;
select character_set_name from INFORMATION_SCHEMA.character_sets;
select TABLE_SCHEMA, TABLE_NAME, TABLE_TYPE from INFORMATION_SCHEMA.tables where TABLE_SCHEMA not in ('information_schema', 'pg_catalog') order by 1, 2;
SELECT r.*, child.column_name, child.position_in_unique_constraint, parent.table_name, parent.column_name
FROM information_schema.referential_constraints r JOIN information_schema.key_column_usage child ON child.constraint_name = r.constraint_name
JOIN information_schema.constraint_column_usage parent ON parent.constraint_name = r.constraint_name;
