package io.partita.tck.sql.differential;

import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Statements over JSON, arrays and enums. A form names the kinds of its operands after a dollar sign. */
record RandomDocuments(Choices choices) {
    static final List<String> SCHEMA = List.of(
            "CREATE TYPE mood AS ENUM ('sad', 'calm', 'glad')",
            "CREATE TABLE things (id INT PRIMARY KEY, j JSONB, ns INT[], ts TEXT[], m mood, ms mood[], n INT, t TEXT)");
    static final String ALL_ROWS = "SELECT * FROM things ORDER BY id";

    private static final Pattern OPERAND = Pattern.compile("\\$([a-z]+)");
    private static final List<String> COLUMNS = List.of("j", "ns", "ts", "m", "ms", "n", "t");
    private static final int DEPTH = 3;

    private static final Map<String, List<String>> LITERALS = Map.of(
            "j",
            List.of("$document::jsonb"),
            "ns",
            List.of("'{}'::int[]", "'{1,2,1}'::int[]", "ARRAY[2]", "ARRAY[3, NULL, 0]"),
            "ts",
            List.of("ARRAY['a']", "'{b,0}'::text[]", "'{a,a}'::text[]", "'{}'::text[]", "ARRAY['x \"y\"', '', NULL]"),
            "m",
            List.of("'sad'::mood", "'calm'::mood", "'glad'::mood"),
            "ms",
            List.of("'{glad,sad}'::mood[]", "ARRAY['calm']::mood[]"),
            "n",
            List.of("0", "1", "2", "(-1)", "7"),
            "t",
            List.of("'a'::text", "'b'::text", "'1'::text", "'null'::text"),
            "b",
            List.of("TRUE", "n > 0"),
            "time",
            List.of(
                    "'2024-05-17 10:00:00.5+02'::timestamptz",
                    "'2024-05-17 10:00'::timestamp",
                    "'2024-05-17 10:00-03'::timestamp"),
            "path",
            List.of("'{a}'", "'{0}'", "'{a,0}'", "'{b,-1}'", "'{1,a}'", "'{5}'"));

    private static final Map<String, List<String>> FORMS = Map.of(
            "j",
            List.of(
                    "$j -> 'a'",
                    "$j -> 0",
                    "$j -> ($t)",
                    "$j -> ($n)",
                    "$j #> $path",
                    "$j || $j -> 'a'",
                    "$j - $t -> 0 || $j",
                    "$j -> $n - 1",
                    "$j || $document #> $path",
                    "($j)[$t]",
                    "($j)[$n]",
                    "to_jsonb($time)",
                    "jsonb_build_array($time, ARRAY[$time])",
                    "$j || $j",
                    "$j || $document",
                    "$j - $t",
                    "$j - $ts",
                    "$j #- $path",
                    "LEAST($j, $document)",
                    "jsonb_set($j, $path, $j)",
                    "jsonb_insert(jsonb_build_array($j), $path, $document)",
                    "jsonb_strip_nulls($j)",
                    "to_jsonb($ts)",
                    "to_jsonb($t)",
                    "to_jsonb($m)",
                    "jsonb_build_object('a', $j, 'b', $ns)",
                    "jsonb_build_array($n, $j, $b)",
                    "COALESCE($j, $document)",
                    "NULLIF($j, $document)",
                    "CASE WHEN $b THEN $j ELSE $j END"),
            "ns",
            List.of(
                    "$ns || $ns",
                    "$ns || $n",
                    "GREATEST($ns, '{1}', $ns)",
                    "array_append($ns, $n)",
                    "array_remove($ns, $n)",
                    "array_positions($ts, $t)",
                    "($ns)[$n:$n]",
                    "ARRAY[$n, $n]",
                    "COALESCE($ns, '{}')",
                    "ARRAY(SELECT e FROM unnest(ns) e ORDER BY e DESC)"),
            "ts",
            List.of(
                    "array_cat($ts, $ts)",
                    "array_prepend($t, $ts)",
                    "array_replace($ts, $t, $t)",
                    "$ts || '{b}'",
                    "ARRAY[$t]",
                    "$ns::text[]",
                    "string_to_array($t, ',')"),
            "m",
            List.of("($ms)[$n]", "GREATEST($m, $m)", "COALESCE($m, 'calm')"),
            "ms",
            List.of("array_append($ms, $m)", "$ms || $ms", "LEAST($ms, $ms)", "ARRAY[$m, $m]"),
            "n",
            List.of(
                    "($ns)[1]",
                    "ns[-1]",
                    "($ns)[$n]",
                    "cardinality($ts)",
                    "array_length($ns, 1)",
                    "array_position($ts, $t)",
                    "$n / 2",
                    "$n & $n",
                    "$n | $n",
                    "$n + $n"),
            "t",
            List.of(
                    "$j ->> 'a'",
                    "$j ->> 1",
                    "$j || $j ->> 1 || $t",
                    "$j ->> -1",
                    "$j #>> $path",
                    "$j::text",
                    "$ts::text",
                    "$m::text",
                    "($ts)[$n]",
                    "($n * 2.50)::text",
                    "$n::numeric(8, 2)::text",
                    "$time::text",
                    "jsonb_typeof($j)",
                    "jsonb_pretty($j)",
                    "array_to_string($ns, ',')"),
            "b",
            List.of(
                    "$t || '%' LIKE '_\\%'",
                    "$t::char(3) = 'a  '",
                    "$j @> $j",
                    "$j @> $document",
                    "$j <@ $j",
                    "$j ? $t",
                    "$j ?| $ts",
                    "$j ?& $ts",
                    "$j = $j",
                    "$j < $j",
                    "$j >= $document",
                    "$j BETWEEN $j AND $j",
                    "$ns < $ns",
                    "$ts >= $ts",
                    "$ms > $ms",
                    "$ms <= '{calm}'",
                    "$j <> $document",
                    "$j IS NULL",
                    "$ns @> $ns",
                    "$ts && $ts",
                    "$ns <@ '{1,2}'",
                    "$ns = $ns",
                    "$n = ANY($ns)",
                    "$t <> ALL($ts)",
                    "$n < ANY($ns)",
                    "$m = ANY($ms)",
                    "$m < $m",
                    "$m >= 'calm'",
                    "NOT $b",
                    "$b OR $b"));

    private static final List<String> QUERIES = List.of(
            "SELECT $any, $b FROM things ORDER BY id",
            "SELECT id FROM things ORDER BY $any, id",
            "SELECT DISTINCT $any FROM things ORDER BY 1 DESC",
            "SELECT $j FROM things UNION SELECT $j FROM things ORDER BY 1",
            "SELECT RANK() OVER (ORDER BY $any) FROM things ORDER BY id",
            "SELECT MIN($ns), MAX($ts), MAX($ms), array_agg(id ORDER BY $j, id) FROM things",
            "SELECT id, $any FROM things WHERE $b ORDER BY $m, id",
            "SELECT v FROM (SELECT id, $any AS v FROM things) q ORDER BY id",
            "SELECT jsonb_agg($any ORDER BY id), array_agg($t ORDER BY id), MAX($m) FROM things",
            "SELECT $any, MIN(id) FROM things GROUP BY 1 ORDER BY 2",
            "SELECT id, v FROM things, jsonb_array_elements($j || '[]') WITH ORDINALITY e (v, place) ORDER BY id, place",
            "SELECT id, v FROM things, unnest($ms) v ORDER BY id, v");

    /** An empty array would begin at its first subscript in PostgreSQL, and a list cannot. */
    private static final List<String> PARTS = List.of(
            "ns[$place] = $n, ns[$place] = $n WHERE cardinality(ns) > 0",
            "ts[2:3] = ARRAY[$t, $t] WHERE cardinality(ts) > 0",
            "ms[1] = $m WHERE $b",
            "j['c'][$place] = $j, j['k' || id] = $document WHERE j IS NULL OR jsonb_typeof(j) = 'object'",
            "j[$place] = $j WHERE jsonb_typeof(j) = 'array'");

    String insert(int id) {
        return COLUMNS.stream()
                .map(column -> choices.percent(15) ? "NULL" : filled(choices.oneOf(LITERALS.get(column)), 0))
                .collect(Collectors.joining(", ", "INSERT INTO things VALUES (" + id + ", ", ")"));
    }

    String statement() {
        if (choices.percent(8)) {
            return filled("UPDATE things SET " + choices.oneOf(PARTS), DEPTH);
        }
        String column = choices.oneOf(COLUMNS);
        return filled(
                choices.percent(20)
                        ? "UPDATE things SET " + column + " = $" + column + " WHERE $b"
                        : choices.oneOf(QUERIES),
                DEPTH);
    }

    private String filled(String form, int depth) {
        return OPERAND.matcher(form).replaceAll(operand -> Matcher.quoteReplacement(value(operand.group(1), depth)));
    }

    private String value(String kind, int depth) {
        if (kind.equals("any")) {
            return value(choices.oneOf(COLUMNS), depth);
        } else if (kind.equals("place")) {
            return choices.either("1", "2", "5", "id + 1");
        } else if (kind.equals("document")) {
            return "'" + json(2) + "'";
        } else if (FORMS.containsKey(kind) && choices.below(DEPTH) < depth) {
            return "(" + filled(choices.oneOf(FORMS.get(kind)), depth - 1) + ")";
        }
        return COLUMNS.contains(kind) && choices.percent(65) ? kind : filled(choices.oneOf(LITERALS.get(kind)), 0);
    }

    private String json(int depth) {
        return switch (depth == 0 ? 0 : choices.below(4)) {
            case 0 -> choices.either("1", "2.5", "null", "true", "\"a\"", "\"1\"", "[]", "{}");
            case 1 -> "[" + json(depth - 1) + "," + json(depth - 1) + "]";
            case 2 -> "{\"a\":" + json(depth - 1) + "}";
            default -> "{\"b\":" + json(depth - 1) + choices.either(",\"aa\":", ",\"b\":") + json(depth - 1) + "}";
        };
    }
}
