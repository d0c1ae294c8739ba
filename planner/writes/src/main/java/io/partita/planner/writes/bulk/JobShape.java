package io.partita.planner.writes.bulk;

import io.partita.engine.api.digest.Digests;
import io.partita.engine.api.table.ColumnDefinition;
import io.partita.planner.catalog.constraint.TableConstraint;
import io.partita.planner.catalog.table.SchemaKinship;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.type.EnumType;
import io.partita.planner.writes.bulk.JobState.Part;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** What the stored values of a job depend on in their table. A new index or a further label of an enum changes none of it. */
record JobShape(SqlTable table) {
    JobState recordIn(JobState state) {
        return state.with(Part.SHAPE, names(table.definition().columns())).with(Part.MEANING, meaning());
    }

    boolean fits(JobState state) {
        return formerColumns().anyMatch(columns -> names(columns).equals(state.text(Part.SHAPE)))
                && (isComplete(state)
                        ? meaning().equals(state.text(Part.MEANING))
                        : SchemaKinship.lastRewrite(table.definition())
                                <= Instant.parse(state.text(Part.STARTED)).toEpochMilli());
    }

    /** Release 0.5.0 has recorded only the names, so each row of its jobs has to pass {@link #check}. */
    static boolean isComplete(JobState state) {
        return !state.text(Part.MEANING).isEmpty();
    }

    /** Refuses a label that an enum lacks, and a new row that breaks a check. The write of an update runs the checks itself. */
    void check(ItemChange change, Arguments arguments) {
        if (change.after() == null) {
            return;
        }
        ItemChange.part(change.after(), change.changed()).attributes().forEach((column, value) -> {
            if (table.rules().declarations().types().get(column) instanceof EnumType type) {
                type.require(value);
            }
        });
        if (change.before() == null) {
            table.rowRules().check(table.rowRules().generate(change.after()), arguments);
        }
    }

    /** The present columns, and those before each that may have been added without giving any row a value. */
    private Stream<List<ColumnDefinition>> formerColumns() {
        return Stream.iterate(
                table.definition().columns(),
                Objects::nonNull,
                columns -> !columns.isEmpty() && isMerelyDeclared(columns.get(columns.size() - 1))
                        ? columns.subList(0, columns.size() - 1)
                        : null);
    }

    private boolean isMerelyDeclared(ColumnDefinition column) {
        return column.byDefault() == null
                && !table.requires(column.name())
                && !table.rowRules().generated().containsKey(column.name());
    }

    private String names(List<ColumnDefinition> columns) {
        return digest(table.description().created().getEpochSecond() + " "
                + columns.stream()
                        .map(column -> column.name() + " " + column.typeName() + " " + table.requires(column.name()))
                        .toList()
                + new TreeSet<>(table.rowRules().checks().keySet()));
    }

    private String meaning() {
        Map<String, String> checks = new TreeMap<>(table.rules().declarations().domainChecks());
        table.rules().all(TableConstraint.Check.class).stream()
                .filter(TableConstraint::isEnforced)
                .forEach(check -> checks.put(check.name(), check.condition()));
        return digest(table.description().created().toEpochMilli() + " " + SchemaKinship.lastRewrite(table.definition())
                + " " + checks);
    }

    static String digest(String text) {
        return HexFormat.of().formatHex(Digests.sha256().digest(text.getBytes(StandardCharsets.UTF_8)));
    }
}
