package io.partita.pgwire.query;

import io.partita.jdbc.metadata.DescribedTypes;
import io.partita.pgwire.frame.Outbox;
import io.partita.pgwire.frame.ServerMessage;
import io.partita.pgwire.frame.WireError;
import io.partita.pgwire.value.CopiedColumn;
import io.partita.pgwire.value.ResultField;
import io.partita.planner.plans.Plan;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.PostgresqlType;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Finds the fields of results. A plan describes its columns with the same objects each time, so recent ones are remembered. */
final class ResultShapes {
    private static final int MOST_LISTS = 128;

    private final DescribedTypes types;
    private final Map<SameColumns, List<ResultField>> recent = new HashMap<>();
    private final IdentityHashMap<Plan, List<ColumnDescription>> recentPlans = new IdentityHashMap<>();

    /** The numeric columns of tables whose type the client has asked for. */
    private final Set<List<Integer>> described = new HashSet<>();

    /** Compares columns by identity, because an equal column of a later plan may have another declaration. */
    private record SameColumns(List<ColumnDescription> columns) {
        @Override
        @SuppressWarnings("ReferenceEquality")
        public boolean equals(@Nullable Object other) {
            if (!(other instanceof SameColumns that) || that.columns.size() != columns.size()) {
                return false;
            }
            for (int i = 0; i < columns.size(); i++) {
                if (columns.get(i) != that.columns.get(i)) {
                    return false;
                }
            }
            return true;
        }

        @Override
        public int hashCode() {
            return columns.isEmpty() ? 0 : System.identityHashCode(columns.get(0));
        }
    }

    ResultShapes(DescribedTypes types) {
        this.types = types;
    }

    List<ResultField> of(List<ColumnDescription> columns) throws SQLException {
        if (columns.size() > Short.MAX_VALUE) {
            throw WireError.LIMIT_EXCEEDED.of(
                    "a result has at most " + Short.MAX_VALUE + " columns; name those that you need");
        } else if (recent.size() > MOST_LISTS) {
            recent.clear();
        }
        return recent.computeIfAbsent(
                new SameColumns(columns),
                absent -> columns.stream()
                        .map(column -> ResultField.of(column, types))
                        .toList());
    }

    /** Notes the fields that a client has asked for before it executes their statement. */
    void noteDescribed(List<ResultField> fields) {
        fields.stream()
                .filter(field -> field.type().base() == PostgresqlType.NUMERIC)
                .forEach(field -> described.add(place(field)));
    }

    private static List<Integer> place(ResultField field) {
        return List.of(field.tableOid(), field.numberInTable());
    }

    /** The columns of a binary COPY. */
    List<CopiedColumn> ofCopy(List<ColumnDescription> columns) throws SQLException {
        List<ResultField> fields = of(columns);
        return IntStream.range(0, fields.size())
                .mapToObj(at -> new CopiedColumn(
                        fields.get(at), types.alias(columns.get(at)), described.contains(place(fields.get(at)))))
                .toList();
    }

    /** The fields of a plan; null if it has no rows, or if only its execution knows them. */
    @Nullable
    List<ResultField> of(Plan plan) throws SQLException {
        if (recentPlans.size() > MOST_LISTS) {
            recentPlans.clear();
        }
        List<ColumnDescription> columns = recentPlans.computeIfAbsent(plan, this::columns);
        return columns == null ? null : of(columns);
    }

    private @Nullable List<ColumnDescription> columns(Plan plan) {
        if (plan instanceof Plan.Explaining) {
            return Plan.Explaining.COLUMNS;
        } else if (plan instanceof Plan.CheckingTable) {
            return Plan.CheckingTable.COLUMNS;
        } else if (plan instanceof Plan.Staged staged) {
            return columns(staged.main());
        }
        return types.columns(plan instanceof Plan.TakingNumber taking ? taking.query() : plan);
    }

    /** Sends RowDescription, or NoData for null. */
    static void describe(@Nullable List<ResultField> fields, FormatCodes formats, Outbox out) throws SQLException {
        if (fields == null) {
            out.signal(ServerMessage.NO_DATA);
            return;
        }
        formats.requireFor(fields.size());
        out.begin(ServerMessage.ROW_DESCRIPTION).int16(fields.size());
        for (int i = 0; i < fields.size(); i++) {
            ResultField field = fields.get(i);
            out.text(field.label())
                    .int32(field.tableOid())
                    .int16(field.numberInTable())
                    .int32(field.type().oid())
                    .int16(field.type().length())
                    .int32(field.modifier())
                    .int16(formats.isBinary(i) ? 1 : 0);
        }
        out.end();
    }
}
