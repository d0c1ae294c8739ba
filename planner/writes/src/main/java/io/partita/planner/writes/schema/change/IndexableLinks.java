package io.partita.planner.writes.schema.change;

import io.partita.engine.api.gate.LinkIndexes;
import io.partita.engine.api.gate.UniqueIndexes;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.table.ColumnTags;
import io.partita.engine.api.table.TableDefinition;
import io.partita.planner.catalog.constraint.TableConstraint;
import io.partita.planner.catalog.constraint.TableConstraint.ForeignKey;
import io.partita.planner.catalog.constraint.TableRules;
import io.partita.planner.catalog.table.SqlTable;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Notes in a definition for which foreign keys an index may answer in place of their links, now or when there is one. */
record IndexableLinks(ChangeContext context) {
    /** Their ids have to fit the value of a tag. */
    private static final int MOST_KEYS = 32;

    /** @param before null for a new table */
    TableDefinition markIn(TableDefinition planned, @Nullable SqlTable before) {
        TableDefinition table =
                before != null && context.execution().isInDraft() ? renumbered(planned, before.definition()) : planned;
        Map<Boolean, List<ForeignKey>> byAge = TableRules.of(table.schema()).all(ForeignKey.class).stream()
                .filter(key -> key.hasLinks() && key.id() != TableConstraint.NO_GUARDS)
                .collect(Collectors.partitioningBy(
                        key -> before != null && key.id() <= before.rules().lastId()));
        TableDefinition marked = table.withSchema(LinkIndexes.allowing(
                table.schema(),
                Stream.concat(
                                byAge.get(true).stream().filter(key -> LinkIndexes.isAllowed(table.schema(), key.id())),
                                byAge.get(false).stream()
                                        .filter(key -> context.indexesAnswerForGuards()
                                                && table.takesAnyIndexKeys()
                                                && comparesExactly(table, key)))
                        .limit(MOST_KEYS)
                        .map(ForeignKey::id)
                        .sorted()
                        .toList()));
        boolean isUnchanged = byAge.get(false).isEmpty() && !byAge.get(true).isEmpty();
        boolean hasRoom = marked.tags().size() <= table.tags().size() || ColumnTags.fit(List.of(), marked.tags());
        return isUnchanged || !hasRoom ? table : marked;
    }

    /** A link has a value as the parent compares it, which for text may be without case, or as a time. */
    private boolean comparesExactly(TableDefinition child, ForeignKey key) {
        TableDefinition parent = key.parent().equals(child.name())
                ? child
                : context.catalog().table(key.parent()).definition();
        return key.referenced().stream()
                .allMatch(name -> parent.columns().stream()
                        .anyMatch(column -> column.name().equals(name) && UniqueIndexes.isExact(column)));
    }

    /** Gives a new id, and so new links, to the keys that lose their index. Outside of drafts, the engine stores those links. */
    private static TableDefinition renumbered(TableDefinition after, TableDefinition before) {
        Set<AttributeValue> lost = new HashSet<>();
        before.indexes().forEach(index -> lost.addAll(LinkIndexes.servedBy(before, index)));
        after.indexes().stream()
                .filter(before.indexes()::contains)
                .forEach(index -> LinkIndexes.servedBy(after, index).forEach(lost::remove));
        TableRules rules = TableRules.of(after.schema());
        AtomicInteger ids = new AtomicInteger(rules.lastId());
        List<TableConstraint> constraints = rules.constraints().stream()
                .map(each -> lost.contains(AttributeValue.of(each.id()))
                        ? each.with(each.name(), ids.incrementAndGet())
                        : each)
                .toList();
        return lost.isEmpty()
                ? after
                : after.withSchema(rules.withConstraints(constraints, ids.get()).in(after.schema()));
    }
}
