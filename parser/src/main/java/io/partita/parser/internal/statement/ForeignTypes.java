package io.partita.parser.internal.statement;

import io.partita.parser.syntax.TypeName;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reduces the types of PostgreSQL, H2, MySQL and Oracle to the ones that the binder knows. */
final class ForeignTypes {
    /** These keep their length or precision. */
    private static final Map<String, String> SYNONYMS = byName(new String[][] {
        {"VARCHAR", "VARCHAR2", "NVARCHAR2", "NCHAR VARYING", "CHAR VARYING", "VARCHAR_CASESENSITIVE"},
        {"CHAR", "NCHAR"},
        {"VARCHAR_IGNORECASE", "CITEXT"},
        {"VARBINARY", "RAW"},
        {"TIMETZ", "TIME WITH TIME ZONE"},
        {"TIMESTAMP", "DATETIME2", "SMALLDATETIME"}
    });

    private static final Map<String, String> PLAIN = byName(new String[][] {
        {"TEXT", "TINYTEXT", "MEDIUMTEXT", "LONGTEXT", "NTEXT", "NCLOB", "LONGNVARCHAR", "XML", "REGCLASS"},
        {"BLOB", "TINYBLOB", "MEDIUMBLOB", "LONGBLOB", "IMAGE"},
        {"BIGINT", "LONG", "OID"},
        {"INTEGER", "MEDIUMINT"},
        {"SMALLINT", "YEAR"},
        {"NUMERIC", "DECFLOAT"},
        {"UUID", "UNIQUEIDENTIFIER"}
    });

    /** The next wider type holds all values of an unsigned one. */
    private static final Map<String, String> UNSIGNED =
            Map.of("TINYINT", "SMALLINT", "SMALLINT", "INTEGER", "INT", "BIGINT", "INTEGER", "BIGINT");

    private static final Set<String> OF_POSTGRESQL =
            Set.of("INET", "CIDR", "MACADDR", "XML", "CITEXT", "OID", "MONEY", "BIT");

    private ForeignTypes() {}

    /** Lets a reduced type remember a name that PostgreSQL's catalog would report. */
    static TypeName aliased(TypeName reduced, TypeName written) {
        if (written.name().equals("BIT") && written.arguments().size() == 1) {
            return reduced.standingFor("BIT(" + written.arguments().get(0) + ")");
        } else if (reduced.name().equals("TIMETZ")) {
            return reduced.standingFor("TIMETZ"
                    + (written.arguments().isEmpty()
                            ? ""
                            : "(" + written.arguments().get(0) + ")"));
        }
        return OF_POSTGRESQL.contains(written.name()) && written.arguments().isEmpty()
                ? reduced.standingFor(written.name())
                : reduced;
    }

    /** @param entries each a type and its other names */
    private static Map<String, String> byName(String[]... entries) {
        Map<String, String> types = new HashMap<>();
        for (String[] entry : entries) {
            Arrays.stream(entry).skip(1).forEach(name -> types.put(name, entry[0]));
        }
        return Map.copyOf(types);
    }

    static TypeName reduce(TypeName type) {
        String name = type.name();
        if (SYNONYMS.containsKey(name)) {
            return new TypeName(SYNONYMS.get(name), type.arguments(), type.position());
        } else if (PLAIN.containsKey(name)) {
            return plain(PLAIN.get(name), type);
        } else if (name.equals("BIT")) {
            return plain(type.arguments().stream().allMatch(bits -> bits == 1) ? "BOOLEAN" : "BIGINT", type);
        }
        return name.equals("MONEY") ? new TypeName("DECIMAL", List.of(19, 2), type.position()) : type;
    }

    static TypeName unsigned(TypeName type) {
        return UNSIGNED.containsKey(type.name()) ? plain(UNSIGNED.get(type.name()), type) : type;
    }

    /** {@code CHARACTER LARGE OBJECT} and {@code BINARY LARGE OBJECT}. */
    static TypeName large(TypeName type) {
        return plain(type.name().equals("BINARY") ? "BLOB" : "CLOB", type);
    }

    private static TypeName plain(String name, TypeName written) {
        return new TypeName(name, List.of(), written.position());
    }
}
