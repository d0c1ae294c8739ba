-- Statements of the kinds with which Metabase synchronizes a database and answers questions.
SHOW timezone;
SELECT nspname, typname FROM pg_namespace s JOIN pg_type t ON typnamespace = s.oid WHERE t.oid IN (SELECT DISTINCT enumtypid FROM pg_enum);
SELECT "r"."relname" AS "name", CASE "r"."relkind" WHEN 'r' THEN 'TABLE' ELSE NULL END AS "type", "note"."description", "st"."n_live_tup" >= 0 AS "counted"
FROM "pg_catalog"."pg_class" AS "r" INNER JOIN "pg_catalog"."pg_namespace" AS "s" ON "s"."oid" = "r"."relnamespace"
LEFT JOIN "pg_catalog"."pg_description" AS "note" ON ("note"."objoid" = "r"."oid") AND ("note"."objsubid" = 0) AND ("note"."classoid" = 'pg_class'::regclass)
LEFT JOIN "pg_stat_user_tables" AS "st" ON ("st"."schemaname" = "s"."nspname") AND ("st"."relname" = "r"."relname")
WHERE ("s"."nspname" !~ '^pg_') AND ("s"."nspname" IN ('public')) AND r.relkind in ('r', 'v', 'm') ORDER BY "type" ASC, "name" ASC;
with rights as (
    select NULL as role, o.name as table,
        pg_catalog.has_any_column_privilege(current_user, '"' || o.schemaname || '"."' || o.name || '"', 'select') as select,
        pg_catalog.has_table_privilege(current_user, format('%I', o.name), 'delete') as delete
    from (select schemaname, tablename as name from pg_catalog.pg_tables union select schemaname, viewname from pg_catalog.pg_views
        union select schemaname, matviewname from pg_catalog.pg_matviews) o
    where o.schemaname = 'public' and pg_catalog.has_schema_privilege(current_user, o.schemaname, 'usage'))
select r.* from rights r order by 2;
SELECT c.table_name, c.ordinal_position - 1 AS "database-position", FORMAT('%s.%s', c.udt_schema, c.udt_name), k.column_name IS NOT NULL AS "pk?",
    COL_DESCRIPTION(CAST(CAST(FORMAT('%I.%I', c.table_schema, CAST(c.table_name AS TEXT)) AS REGCLASS) AS OID), c.ordinal_position),
    column_default, is_nullable, is_identity, is_generated, numeric_precision, numeric_scale, datetime_precision
FROM "information_schema"."columns" AS c LEFT JOIN (
    SELECT u.table_name, u.column_name FROM information_schema.key_column_usage u JOIN information_schema.table_constraints t
    ON t.constraint_name = u.constraint_name AND t.table_schema = u.table_schema WHERE t.constraint_type = 'PRIMARY KEY') k
ON k.table_name = c.table_name AND k.column_name = c.column_name WHERE c.table_schema !~ '^information_schema|pg_' ORDER BY 1, 2;
SELECT k.conrelid::regclass, own.attname, k.confrelid::regclass, other.attname
FROM pg_constraint k JOIN pg_attribute own ON own.attrelid = k.conrelid JOIN pg_attribute other ON other.attrelid = k.confrelid
WHERE k.contype = 'f'::char AND own.attnum = ANY(k.conkey) AND other.attnum = ANY(k.confkey);
SELECT TRIM(BOTH '"' FROM PG_CATALOG.PG_GET_INDEXDEF(part.indexrelid, part.place, FALSE))
FROM (SELECT indexrelid, (INFORMATION_SCHEMA._PG_EXPANDARRAY(indkey)).n AS place FROM pg_index
    WHERE indrelid = 'orders'::regclass AND PG_CATALOG.PG_GET_EXPR(indpred, indrelid) IS NULL) part WHERE part.place = 1 ORDER BY 1;
SELECT TRUE AS "_" FROM "public"."orders" WHERE 1 <> 1 LIMIT 0;
SELECT SUBSTRING("public"."customers"."name", 1, 1234) AS "substring1", ("public"."customers"."profile"#>> array['cats']::text[])::decimal AS "cats"
FROM "public"."customers" WHERE "public"."customers"."feels" = CAST('glad' AS "mood") LIMIT 10000;
SELECT DATE_TRUNC('month', "public"."orders"."placed") AS "placed", "c"."name" AS "c__name", COUNT(*) AS "count", SUM("public"."orders"."total") AS "sum"
FROM "public"."orders" LEFT JOIN "public"."customers" AS "c" ON "public"."orders"."customer" = "c"."id"
WHERE "public"."orders"."placed" >= CAST((NOW() + INTERVAL '-1200 month') AS date)
GROUP BY DATE_TRUNC('month', "public"."orders"."placed"), "c"."name" ORDER BY DATE_TRUNC('month', "public"."orders"."placed") ASC;
