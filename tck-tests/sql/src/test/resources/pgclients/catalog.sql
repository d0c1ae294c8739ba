-- Every relation has PostgreSQL's columns, each of the same kind of type. PostgreSQL has the last one in an extension.
SELECT nspname, relname, attname,
    CASE WHEN typcategory IN ('A', 'B', 'D', 'N', 'T') THEN typcategory::text WHEN typname = 'xid' THEN 'N' ELSE 'S' END AS kind
FROM pg_attribute JOIN pg_class c ON c.oid = attrelid JOIN pg_namespace s ON s.oid = relnamespace JOIN pg_type t ON t.oid = atttypid
WHERE nspname IN ('pg_catalog', 'information_schema') AND relkind IN ('r', 'v') AND attnum > 0
    AND relname <> 'pg_stat_statements'
ORDER BY 1, 2, 3;
-- A star leaves out the system columns.
SELECT * FROM pg_event_trigger;
SELECT tableoid::regclass, xmin::text::bigint > 0 AS known, relnatts FROM pg_class WHERE oid = 'partita.public.orders'::"regclass";
SELECT * FROM pg_sequences WHERE sequencename = 'tickets';
SELECT pg_sequence_last_value('customers_id_seq'), oidvectortypes(indclass) IS NULL AS unknown FROM pg_index WHERE indexrelid = 'large'::regclass;
SELECT column_name, character_octet_length, numeric_precision_radix, domain_schema, dtd_identifier, identity_generation, is_updatable
FROM information_schema.columns WHERE table_name IN ('customers', 'orders') ORDER BY table_name, ordinal_position;
SELECT attname, information_schema._pg_char_max_length(atttypid, atttypmod), information_schema._pg_numeric_precision(atttypid, atttypmod),
    information_schema._pg_numeric_scale(atttypid, atttypmod), information_schema._pg_datetime_precision(atttypid, atttypmod)
FROM pg_attribute WHERE attrelid IN ('customers'::regclass, 'orders'::regclass) AND attnum > 0 ORDER BY 1;
SELECT * FROM information_schema.domains WHERE domain_schema = 'public';
SELECT * FROM information_schema.column_domain_usage WHERE table_schema = 'public';
SELECT * FROM information_schema.column_udt_usage WHERE table_name = 'customers' ORDER BY column_name;
SELECT * FROM information_schema.element_types WHERE object_name = 'customers';
SELECT * FROM information_schema.check_constraints WHERE constraint_name = 'orders_items_check';
SELECT * FROM information_schema.constraint_table_usage WHERE table_name = 'customers' ORDER BY constraint_name;
SELECT * FROM information_schema.view_table_usage WHERE view_schema = 'public';
SELECT * FROM information_schema.table_privileges WHERE table_name = 'orders' ORDER BY privilege_type;
SELECT * FROM information_schema.column_privileges WHERE table_name = 'Notes' ORDER BY column_name, privilege_type;
SELECT relname, indexrelname FROM pg_stat_user_indexes WHERE relname = 'orders' ORDER BY 2;
SELECT pg_has_role(current_user, 'USAGE'), has_sequence_privilege('tickets', 'USAGE'), pg_is_other_temp_schema(11);
