package io.partita.planner.statements.dump;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TimeToLive;
import io.partita.planner.catalog.constraint.RuleText;
import io.partita.planner.catalog.table.DefinitionText;
import io.partita.planner.catalog.table.RuleSpelling;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.queries.access.IndexKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The global indexes of a document table that a load has to add after the items. An index that is younger than an item leaves it out if it does
 * not fit, but refuses to take it.
 */
public final class LateIndexes {
    private final String alter;
    private final Supplier<TableDefinition> withCapacity;
    private final List<IndexDefinition> early = new ArrayList<>();
    private final List<String> additions = new ArrayList<>();

    /** @param withCapacity gives the definition of the table, with the capacity of its indexes */
    public LateIndexes(SqlTable table, Supplier<TableDefinition> withCapacity) {
        this.alter = "ALTER TABLE " + RuleText.ofName(table.name());
        this.withCapacity = withCapacity;
        if (!table.isSqlTable()) {
            table.definition().indexes().stream()
                    .filter(IndexDefinition::isGlobal)
                    .forEach(early::add);
        }
    }

    /** The indexes that are still there, and would refuse an item. */
    public List<IndexDefinition> refusing(Map<String, AttributeValue> item) {
        return early.stream()
                .filter(index -> index.key().attributes().stream().anyMatch(key -> {
                    AttributeValue value = item.get(key.name());
                    return value != null && (value.type() != key.type() || !IndexKeys.fits(index.key(), key, value));
                }))
                .toList();
    }

    /** Returns the statement that drops an index, and notes the one that adds it again. */
    public String postpone(IndexDefinition index) {
        TableDefinition table = withCapacity.get();
        early.remove(index);
        additions.add(alter + " ADD "
                + DefinitionText.forDump(table, TimeToLive.NONE, 0, RuleSpelling.AS_STORED, true, "")
                        .unvalidatedIndex(index));
        return alter + " DROP INDEX " + RuleText.ofName(index.name());
    }

    /** The statements after the items. */
    public List<String> additions() {
        return List.copyOf(additions);
    }
}
