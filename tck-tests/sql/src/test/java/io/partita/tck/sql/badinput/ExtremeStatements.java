package io.partita.tck.sql.badinput;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Statements that are as long, deep or wide as the parser allows. In their patterns, # is a number and @ is what they build on. */
final class ExtremeStatements {
    static final List<String> SCHEMA = List.of(
            "CREATE TABLE tab (id INT PRIMARY KEY, a INT, s TEXT, at TIMESTAMP) WITH (columns = 'open')",
            "CREATE INDEX by_a ON tab (a, s)",
            "INSERT INTO tab VALUES (1, 1, 'x', '2024-01-01'), (2, 2, 'y', '2024-01-02'), (3, 3, 'z', NULL)");

    static final String TRIPLING = "SELECT CASE WHEN a > 1 THEN a - 1 ELSE a + 1 END AS a FROM @ x";

    private static final List<String> LINKS = List.of(
            TRIPLING,
            "SELECT a + a AS a FROM @ x WHERE a + a > 0",
            "SELECT a + a AS a FROM @ x ORDER BY 1 LIMIT 5",
            "SELECT a" + " + 1".repeat(200) + " AS a FROM @ x",
            "SELECT MAX(a) + MIN(a) AS a FROM @ x GROUP BY a",
            "SELECT a + SUM(a) OVER (ORDER BY a) AS a FROM @ x",
            "SELECT DISTINCT ON (a) a + a AS a FROM @ x",
            "SELECT x.a + x.a - t.a AS a FROM @ x JOIN tab t ON t.id = x.a",
            "SELECT COALESCE(x.a, t.a) AS a FROM tab t LEFT JOIN @ x ON t.id = x.a",
            "SELECT a + a AS a FROM @ x UNION SELECT a FROM tab",
            "SELECT a FROM tab WHERE a NOT IN (SELECT a FROM @ x)",
            "SELECT (SELECT MAX(a) FROM @ x WHERE x.a <= t.a) AS a FROM tab t",
            "SELECT COALESCE((SELECT a FROM @ x LIMIT 1), 1) AS a FROM tab",
            "SELECT a FROM @ x GROUP BY GROUPING SETS ((a), (a), (a))",
            "SELECT [a, a] AS a FROM @ x",
            "SELECT x AS a, x AS b FROM @ x",
            "SELECT *, x.* FROM @ x",
            "SELECT x.a FROM @ x, @ y, @ z WHERE x.a = y.a AND y.a = z.a");

    private static final List<String> NESTINGS = List.of(
            "CASE @ WHEN 1 THEN 2 WHEN 2 THEN 3 WHEN 3 THEN 1 END",
            "CASE WHEN a > 0 THEN @ END",
            "COALESCE(@, 1)",
            "GREATEST(@, at)",
            "NULLIF(@, 7)",
            "(@ + 1)",
            "(@ + INTERVAL '1 day 1 hour')",
            "DATE_TRUNC('day', @)",
            "CAST(@ AS TIMESTAMP)",
            "(@ IS DISTINCT FROM NULL)",
            "(@ NOT BETWEEN a AND id)",
            "(@ BETWEEN SYMMETRIC a AND id)",
            "((@, a) < (id, a))",
            "((@, a) IN ((id, 1), (id, 2)))",
            "(a = 1 OR id > 2 AND NOT @)",
            "[@]");

    private static final List<String> SUBQUERIES = List.of(
            "(SELECT @ FROM tab t# WHERE t#.id = tab.id)",
            "(SELECT MAX(a) FROM tab t# WHERE t#.a <= @)",
            "EXISTS (SELECT 1 FROM tab t# WHERE t#.a = tab.a OR @)",
            "a > ALL (SELECT a FROM tab t# WHERE @)",
            "(a, id) = (SELECT a, id FROM tab t# WHERE @ LIMIT 1)",
            "(SELECT @ FROM tab t# GROUP BY 1 ORDER BY 1 LIMIT 1)");

    /** The statement, its repeated part, and what separates two of them. */
    private static final List<String> LISTS = List.of(
            "SELECT @ FROM tab|a+#|,",
            "SELECT @ FROM tab|c#|,",
            "SELECT * FROM (SELECT @ FROM tab) x JOIN tab t ON t.a = x.c1|a+# c#|,",
            "SELECT @ FROM tab|SUM(a+#)|,",
            "SELECT @ FROM tab|SUM(a) OVER (ORDER BY a+#)|,",
            "SELECT @ FROM tab|LAG(a, #) OVER ()|,",
            "SELECT @ FROM tab|(SELECT a+# FROM tab t WHERE t.id = tab.a)|,",
            "SELECT @ FROM tab|(SELECT MAX(a)+# FROM tab)|,",
            "SELECT DISTINCT @ FROM tab|REPEAT(s, 1000000-#)|,",
            "SELECT [@] FROM tab|REPEAT(s, 1000000-#)|,",
            "SELECT COUNT(*) FROM (VALUES @) v|(REPEAT('x', 1000000-#))|,",
            "SELECT CASE a @ END FROM tab|WHEN # THEN #| ",
            "SELECT a FROM tab WHERE a IN (@)|1|,",
            "SELECT a FROM tab WHERE a IN (@)|#|,",
            "SELECT a FROM tab WHERE a IN (@) AND s IN (@)|'#'|,",
            "SELECT a FROM tab WHERE (a, s) IN (@)|(#,'x')|,",
            "SELECT a FROM tab WHERE (@) < (@)|a+#|,",
            "SELECT a FROM tab WHERE @|a<>#| AND ",
            "SELECT a FROM tab WHERE @|(a=# OR id>#)| AND ",
            "SELECT x.a FROM tab x, tab y WHERE @|x.a=# AND y.id=#| OR ",
            "SELECT x.a FROM tab x, tab y WHERE @|x.a+#=y.a+#| AND ",
            "SELECT a FROM tab WHERE @|a IN (SELECT a+# FROM tab)| OR ",
            "SELECT a FROM tab ORDER BY @|a+#|,",
            "SELECT COUNT(*) FROM tab GROUP BY @, CUBE(a, s, id, at, -a, -id, a*2, a*3)|a+#|,",
            "SELECT COUNT(*) FROM tab GROUP BY ROLLUP(@)|a+#|,",
            "SELECT COUNT(*) FROM tab GROUP BY GROUPING SETS (@)|CUBE(a,s,id,at,a,s,id,at)|,",
            "SELECT COUNT(*) FROM (VALUES @) v|(#)|,",
            "WITH @ SELECT * FROM c1|c# AS (SELECT 1)|,",
            "UPDATE tab SET @ WHERE id = 0|c#=1|,",
            "MERGE INTO tab USING tab t ON tab.id = -t.id @|WHEN MATCHED AND t.a = # THEN DELETE| ",
            "SELECT s@ FROM tab|.c#|",
            "SELECT a FROM tab WHERE s@ = 1|[#]|",
            "SELECT @ FROM tab|MAX(REPEAT(s, 1000000-#))|,",
            "SELECT @ FROM tab|LAG(REPEAT(s, 1000000-#)) OVER ()|,",
            "SELECT a FROM tab WHERE s IN (@)|REPEAT('x', 1000000-#)|,",
            "SELECT COUNT(*) FROM GENERATE_SERIES(1, 100000) g WHERE @|g+#>0| AND ",
            "INSERT INTO tab (id, s) VALUES @|(-#, REPEAT('x', 300000))|,",
            "UPDATE tab SET @ WHERE id = 1|c#=REPEAT('x', 1000000)|,",
            "SELECT a FROM tab WHERE @|a=# AND id>#| OR ");

    private static final List<String> JOINS = List.of(
            " JOIN tab t# ON t#.id = t.a",
            " LEFT JOIN tab t# ON t#.a = t.a",
            " FULL JOIN tab t# USING (id)",
            " NATURAL JOIN tab t#",
            ", tab t#",
            ", LATERAL (SELECT t.a + # AS b) t#",
            " UNION SELECT a + # FROM tab",
            " EXCEPT SELECT a + # FROM tab");

    static final List<String> GROWING_VALUES = List.of(
            "[s, s]",
            "[s]",
            "{'a': s, 'b': s}",
            "JSON_ARRAY(s, s)",
            "JSON_OBJECT('a', s, 'b', s)",
            "ARRAY_CONCAT(s, s)",
            "[CAST(s AS VARCHAR)]",
            "(SELECT ARRAY_AGG(COALESCE(r.s, [id])) FROM tab WHERE id = 1)");

    /** Statements that run one after the other. */
    record Script(String name, List<String> statements) {
        Script(String name, String statement) {
            this(name, List.of(statement));
        }
    }

    private ExtremeStatements() {}

    static List<Script> all() {
        List<Script> all = new ArrayList<>();
        for (String link : LINKS) {
            String common = commonTables(link, link.contains("(SELECT") || link.contains("UNION") ? 30 : 60);
            all.add(new Script("common " + link, List.of(common, "EXPLAIN " + common)));
            all.add(new Script("views " + link, views(link)));
        }
        for (String nesting : NESTINGS) {
            String nested = nested(nesting, "a", 48);
            all.add(new Script(
                    "nested " + nesting,
                    List.of(
                            "SELECT " + nested + " FROM tab WHERE " + nested + " IS NULL",
                            "SELECT MAX(" + nested + ") FROM tab",
                            "UPDATE tab SET a = " + nested + " WHERE id = 0")));
        }
        SUBQUERIES.forEach(
                each -> all.add(new Script("subquery " + each, "SELECT " + nested(each, "a", 30) + " FROM tab")));
        JOINS.forEach(each -> all.add(new Script("joins " + each, "SELECT COUNT(*) FROM tab t" + list(each, "", 240))));
        GROWING_VALUES.forEach(each -> all.add(new Script("value " + each, recursion(each))));
        for (String list : LISTS) {
            String[] parts = list.split("\\|", -1);
            int longest = 1_000_000
                    / (parts[1].replace("#", "123456") + parts[2]).length()
                    / (parts[0].split("@", -1).length - 1);
            for (int count : new int[] {900, 9_000, longest * 2 / 3}) {
                all.add(new Script(
                        "list " + count + " " + list, parts[0].replace("@", list(parts[1], parts[2], count))));
            }
        }
        return all;
    }

    static String commonTables(String link, int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(i -> ", c" + i + " AS (" + link.replace("@", "c" + (i - 1)) + ")")
                .collect(Collectors.joining(
                        "", "WITH c0 AS (SELECT a FROM tab)", " SELECT a FROM c" + count + " WHERE a IS NOT NULL"));
    }

    /** The last statement reads the last view. */
    static List<String> views(String link) {
        List<String> statements = new ArrayList<>(List.of("CREATE VIEW view0 AS SELECT a FROM tab"));
        for (int i = 1; i < 16; i++) {
            statements.add("CREATE VIEW view" + i + " AS " + link.replace("@", "view" + (i - 1)));
        }
        statements.add("SELECT a FROM view15");
        return statements;
    }

    static String recursion(String step) {
        return "WITH RECURSIVE r (s) AS (SELECT [1] UNION ALL SELECT " + step
                + " FROM r) SELECT COUNT(DISTINCT s) FROM r";
    }

    static String nested(String pattern, String innermost, int depth) {
        String nested = innermost;
        for (int i = 0; i < depth; i++) {
            nested = pattern.replace("#", String.valueOf(i)).replace("@", nested);
        }
        return nested;
    }

    static String list(String pattern, String separator, int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(i -> pattern.replace("#", String.valueOf(i)))
                .collect(Collectors.joining(separator));
    }
}
