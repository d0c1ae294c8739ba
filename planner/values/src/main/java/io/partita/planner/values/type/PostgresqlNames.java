package io.partita.planner.values.type;

import io.partita.parser.StatementParser;
import io.partita.parser.syntax.TypeName;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** Names as PostgreSQL needs them in a statement. */
public final class PostgresqlNames {
    private static final Pattern PLAIN = Pattern.compile("[a-z_][a-z0-9_]*");

    /** Those that are not unreserved in the appendix "SQL Key Words" of the manual of PostgreSQL 15. */
    private static final Set<String> KEYWORDS = Set.of("""
            all analyse analyze and any array as asc asymmetric authorization between bigint binary bit boolean both
            case cast char character check coalesce collate collation column concurrently constraint create cross
            current_catalog current_date current_role current_schema current_time current_timestamp current_user dec
            decimal default deferrable desc distinct do else end except exists extract false fetch float for foreign
            freeze from full grant greatest group grouping having ilike in initially inner inout int integer
            intersect interval into is isnull join lateral leading least left like limit localtime localtimestamp
            national natural nchar none normalize not notnull null nullif numeric offset on only or order out outer
            overlaps overlay placing position precision primary real references returning right row select
            session_user setof similar smallint some substring symmetric table tablesample then time timestamp to
            trailing treat trim true union unique user using values varchar variadic verbose when where window with
            xmlattributes xmlconcat xmlelement xmlexists xmlforest xmlnamespaces xmlparse xmlpi xmlroot xmlserialize
            xmltable""".split("\\s+"));

    private PostgresqlNames() {}

    /** The name, in double quotes if PostgreSQL or Partita would read it otherwise without them. */
    public static String quoted(String name) {
        return PLAIN.matcher(name).matches()
                        && !KEYWORDS.contains(name)
                        && !StatementParser.reservedWords().contains(name.toUpperCase(Locale.ROOT))
                ? name
                : TypeName.quoted(name);
    }
}
