package io.partita.planner.bind.definition;

import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Statement;
import io.partita.planner.model.catalog.Column;
import java.util.List;
import java.util.Set;

/** UNIQUE and PRIMARY KEY beside a key that is settled. They are accepted where that key enforces them. */
final class KeyConstraints {
    private final List<String> key;
    private final KnownAttributeTypes attributes;

    KeyConstraints(KeySchema key, List<Column> columns) {
        this.key = key.attributes().stream().map(KeyAttribute::name).toList();
        this.attributes = new KnownAttributeTypes(() -> columns);
    }

    void checkUnique(List<Identifier> columns) {
        if (!names(columns).containsAll(key)) {
            throw Refusal.invalid(
                    "only the key of the table, (" + String.join(", ", key)
                            + "), is unique; leave UNIQUE out, or make these columns the key of a table",
                    columns.get(0).position());
        }
    }

    void check(Statement.KeyConstraint constraint) {
        if (!constraint.primary()) {
            checkUnique(constraint.columns());
        } else if (!Set.copyOf(names(constraint.columns())).equals(Set.copyOf(key))) {
            throw Refusal.invalid(
                    "the key of the table is (" + String.join(", ", key)
                            + ") and does not change; declare PRIMARY KEY in CREATE TABLE",
                    constraint.position());
        }
    }

    private List<String> names(List<Identifier> columns) {
        return columns.stream()
                .map(name -> attributes.find(name).map(Column::name).orElse(name.text()))
                .toList();
    }
}
