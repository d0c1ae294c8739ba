package io.partita.planner.statements.dump;

import io.partita.engine.api.gate.ForeignTimes;
import io.partita.engine.api.item.AttributeValue;
import io.partita.parser.StatementParser;
import io.partita.parser.syntax.TypeName;
import io.partita.planner.binder.write.Base64Item;
import io.partita.planner.binder.write.StoredInsert;
import io.partita.planner.catalog.constraint.RuleText;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.values.row.Hidden;
import io.partita.planner.values.text.StoredLiteral;
import java.io.IOException;
import java.io.Writer;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Writes the rows of one table as INSERT statements, a row a line. It holds one row at a time. */
public final class DumpedRows {
    private static final int STATEMENT_ROWS = 500;
    private static final int STATEMENT_CHARACTERS = 100_000;

    private final SqlTable table;
    private final Writer script;
    private final Set<String> columns = new LinkedHashSet<>();
    private final Form tuples;
    private final Form items;

    private @Nullable Form open;
    private int rows;
    private int characters;
    private ForeignTimes times = ForeignTimes.NONE;

    /** The text of a statement before and after its rows. */
    private record Form(String begin, String end) {}

    DumpedRows(SqlTable table, Writer script) {
        this.table = table;
        this.script = script;
        if (!table.isSqlTable()) {
            columns.addAll(table.primaryKey());
        }
        table.definition().columns().forEach(column -> columns.add(column.name()));
        columns.removeAll(table.rules().declarations().generated().keySet());
        String insert = "INSERT /*+ " + StoredInsert.HINT + " */ INTO " + RuleText.ofName(table.name());
        this.tuples = new Form(insert + " " + DumpedTable.names(columns) + " VALUES\n", ";\n");
        this.items = new Form(insert + " VALUE [\n", "];\n");
    }

    /** The query that reads the items in an order that depends only on their keys, and sorts no large table. */
    String query() {
        String order = table.definition().key().ordered() && !table.primaryKey().isEmpty()
                ? table.primaryKey().stream()
                        .map(key -> "\"partita$row\"." + TypeName.quoted(key))
                        .collect(Collectors.joining(", ", " ORDER BY ", ""))
                : "";
        return wholeItems(table, order.isEmpty() ? "SEGMENTS(1) " : "") + order;
    }

    /** The query for all items of a table, each as one map. */
    public static String wholeItems(SqlTable table, String furtherHints) {
        return "SELECT /*+ SCAN(allow) CONSISTENT NO_INDEX(\"partita$row\") " + furtherHints
                + "*/ VALUE \"partita$row\" FROM " + TypeName.quoted(table.name()) + " AS \"partita$row\"";
    }

    void add(Map<String, AttributeValue> item) throws IOException {
        times = times.with(item::get, table.definition());
        Map<String, AttributeValue> undeclared = new TreeMap<>(Hidden.without(item));
        undeclared.keySet().removeAll(columns);
        undeclared.keySet().removeAll(table.rules().declarations().generated().keySet());
        // An open statement of items takes any row, so that a table of mixed rows does not need a statement for each.
        boolean isTuple = table.isSqlTable() && undeclared.isEmpty() && !items.equals(open);
        Map<String, AttributeValue> ordered = new LinkedHashMap<>();
        columns.stream().filter(item::containsKey).forEach(column -> ordered.put(column, item.get(column)));
        ordered.putAll(undeclared);
        Form form = isTuple ? tuples : items;
        String row = isTuple
                ? columns.stream()
                        .map(column -> StoredLiteral.of(item.get(column)))
                        .collect(Collectors.joining(", ", "(", ")"))
                : StoredLiteral.map(ordered);
        if (form.begin().length() + row.length() + form.end().length() < StatementParser.MAX_LENGTH) {
            write(form, row);
        } else {
            write(items, StoredLiteral.text(Base64Item.encode(ordered)));
        }
    }

    private void write(Form form, String row) throws IOException {
        if (!form.equals(open) || rows == STATEMENT_ROWS || characters + row.length() > STATEMENT_CHARACTERS) {
            end();
        }
        script.append(open == null ? "\n" + form.begin() : ",\n").append(row);
        open = form;
        rows++;
        characters += row.length();
    }

    /** The statements after the rows. A load stores times with an offset as they are, and the new table has to note them. */
    List<String> checks() {
        return times.breaksOrder() ? List.of("CHECK TABLE " + RuleText.ofName(table.name())) : List.of();
    }

    /** Ends the statement that is open. */
    void end() throws IOException {
        if (open != null) {
            script.write(open.end());
        }
        open = null;
        rows = 0;
        characters = 0;
    }
}
