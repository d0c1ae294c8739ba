package io.partita.tools.hibernate;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.hibernate.boot.Metadata;
import org.hibernate.boot.model.relational.SqlStringGenerationContext;
import org.hibernate.dialect.Dialect;
import org.hibernate.mapping.Table;
import org.hibernate.tool.schema.internal.StandardTableExporter;

/**
 * Gives a key to the table of a collection that has none, since its rows may repeat. The first column that is NOT NULL,
 * usually the owner, becomes the partition key, and a generated number the sort key.
 *
 * <p>Tables are created and dropped by their quoted names, so that the entity Orders never reaches another program's
 * table orders.
 */
final class KeyedTables extends StandardTableExporter {
    private final boolean foldsNames;

    /** @param foldsNames whether the connection stores unquoted names in lower case */
    KeyedTables(Dialect dialect, boolean foldsNames) {
        super(dialect);
        this.foldsNames = foldsNames;
    }

    @Override
    public String[] getSqlCreateStrings(Table table, Metadata metadata, SqlStringGenerationContext context) {
        String[] statements = super.getSqlCreateStrings(table, metadata, context);
        if (!table.hasPrimaryKey() && !table.isView()) {
            String owner = table.getColumns().stream()
                    .filter(column -> !column.isNullable())
                    .findFirst()
                    .map(column -> column.getQuotedName(context.getDialect()) + ", ")
                    .orElse("");
            statements[0] = new StringBuilder(statements[0])
                    .insert(
                            statements[0].lastIndexOf(')'),
                            ", partita_row bigserial, primary key (" + owner + "partita_row)")
                    .toString();
        }
        statements[0] = withQuotedName(statements[0], table);
        if (!table.isQuoted() && !table.isView()) {
            // The application's own scripts may still truncate or drop the table in any case.
            statements[0] += " with (name_case = 'insensitive')";
        }
        return statements;
    }

    @Override
    public String[] getSqlDropStrings(Table table, Metadata metadata, SqlStringGenerationContext context) {
        String[] statements = super.getSqlDropStrings(table, metadata, context);
        statements[0] = withQuotedName(statements[0], table);
        return statements;
    }

    /** A name that has quotes already does not match, and stays as it is. */
    private String withQuotedName(String statement, Table table) {
        String stored = foldsNames ? table.getName().toLowerCase(Locale.ROOT) : table.getName();
        return statement.replaceFirst(
                "^(\\w+ \\w+ (?:if exists )?+)" + Pattern.quote(table.getName()),
                "$1\"" + Matcher.quoteReplacement(stored) + "\"");
    }
}
