-- Statements of the kinds that Grafana's query editor and its macros for time series send.
SELECT current_setting('server_version_num')::int / 100 >= 1500 AS recent;
SELECT extversion FROM pg_extension WHERE extname LIKE 'timescale%';
SELECT schema_name FROM information_schema.schemata WHERE schema_name <> 'pg_toast' ORDER BY 1;
SELECT CASE WHEN quote_ident(table_schema) IN (
        SELECT CASE WHEN trim(path[n]) = '"$user"' THEN user ELSE trim(path[n]) END
        FROM generate_series(array_lower(string_to_array(current_setting('search_path'), ','), 1), 2) AS n,
            string_to_array(current_setting('search_path'), ',') path)
    THEN quote_ident(table_name) END AS "table"
FROM information_schema.tables WHERE table_schema NOT IN ('pg_catalog', 'information_schema') ORDER BY 1;
SELECT quote_ident(column_name) AS "column", data_type FROM information_schema.columns
WHERE array_length(parse_ident('public.customers'), 1) = 2 AND table_name = (parse_ident('public.Customers'))[2] ORDER BY ordinal_position;
SELECT floor(extract(epoch from paid) / 300) * 300 AS "time", max(weight) FROM orders
WHERE paid BETWEEN '2026-05-01T00:00:00Z' AND '2026-06-01T00:00:00.123Z' GROUP BY 1 ORDER BY 1;
