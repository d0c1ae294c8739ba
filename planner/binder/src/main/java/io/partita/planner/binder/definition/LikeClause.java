package io.partita.planner.binder.definition;

import io.partita.engine.api.system.StoredNames;
import io.partita.engine.api.table.ColumnDefault;
import io.partita.engine.api.table.ColumnDefinition;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.parser.syntax.ConstraintClause;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Statement;
import io.partita.parser.syntax.Statement.LikePart;
import io.partita.planner.binder.definition.index.IndexLayout;
import io.partita.planner.binder.definition.sketch.DefinedNames;
import io.partita.planner.binder.definition.sketch.Refusal;
import io.partita.planner.binder.definition.sketch.TableSketch;
import io.partita.planner.binder.definition.sketch.TableSketch.Slot;
import io.partita.planner.catalog.constraint.RuleText;
import io.partita.planner.catalog.constraint.TableConstraint;
import io.partita.planner.catalog.table.Ordering;
import io.partita.planner.catalog.table.TableKeys;
import io.partita.planner.catalog.table.TableTraits;
import java.util.List;
import java.util.Optional;

/** {@code LIKE table} in CREATE TABLE: copies declarations into a sketch. Foreign keys are never copied. */
final class LikeClause {
    private final Statement.LikeTable like;
    private final TableSketch source;
    private final TableSketch sketch;

    LikeClause(Statement.LikeTable like, TableSketch sketch) {
        this.like = like;
        this.sketch = sketch;
        this.source = new TableSketch(
                sketch.binding,
                DefinitionBinder.current(
                        sketch.binding,
                        sketch.binding.table(
                                DefinedNames.of(sketch.binding)
                                        .table(like.table())
                                        .name(),
                                like.table().position())));
        if (!source.isSqlTable()) {
            throw Refusal.invalid(
                    "LIKE copies a SQL table; SHOW CREATE TABLE " + RuleText.ofName(source.name)
                            + " gives the statement for a document table",
                    like.position());
        }
    }

    int place() {
        return like.place();
    }

    private boolean includes(LikePart part) {
        return like.included().contains(part);
    }

    private Identifier name(String text) {
        return new Identifier(text, true, like.position());
    }

    void copyColumns(ColumnAlterations columns) {
        for (Slot original : source.columns) {
            ColumnDefinition column = original.definition;
            columns.checkFree(name(column.name()));
            Slot slot = new Slot(
                    column.withNullability(
                                    source.key.contains(column.name())
                                            ? ColumnDefinition.Nullability.NOT_NULL
                                            : column.nullability())
                            .withComment(includes(LikePart.COMMENTS) ? column.comment() : null)
                            .withDefault(
                                    includes(LikePart.DEFAULTS) && column.byDefault() instanceof ColumnDefault.Value
                                            ? column.byDefault()
                                            : null),
                    null);
            slot.userType = original.userType;
            slot.alias = original.alias;
            slot.defaultType = original.defaultType;
            slot.generated = includes(LikePart.GENERATED) ? original.generated : null;
            sketch.columns.add(slot);
            if (column.byDefault() instanceof ColumnDefault.Identity serial && sharesSequence()) {
                if (includes(LikePart.DEFAULTS)) {
                    slot.definition = slot.definition.withDefault(ColumnSequences.drawing(serial.sequence()));
                }
            } else if (column.byDefault() instanceof ColumnDefault.Identity identity
                    && (includes(LikePart.IDENTITY) || (includes(LikePart.DEFAULTS) && !identity.always()))) {
                columns.setIdentity(
                        name(column.name()),
                        Optional.of(new Statement.Identity(
                                identity.always() ? Statement.Generation.ALWAYS : Statement.Generation.BY_DEFAULT,
                                Statement.Numbering.none(like.position()),
                                like.position())));
            }
        }
        if (includes(LikePart.DEFAULTS)) {
            sketch.stamped.addAll(source.stamped);
        }
    }

    /** PostgreSQL's SERIAL is a default, so its copy draws from the same sequence. In a document table, the copy counts from 1 again. */
    private boolean sharesSequence() {
        boolean isSerial = source.options.containsKey(TableTraits.SERIAL_TAG)
                && TableTraits.identityRange(source.before.definition()) < 0
                && (StoredNames.isTemporary(sketch.name) || !StoredNames.isTemporary(source.name));

        return isSerial && sketch.isSqlTable();
    }

    /** The primary key, if it is copied. */
    Optional<ConstraintClause> key() {
        return includes(LikePart.INDEXES) && !source.key.isEmpty()
                ? Optional.of(new ConstraintClause(
                        Optional.empty(),
                        new ConstraintClause.Primary(
                                source.key.stream().map(this::name).toList()),
                        true,
                        true,
                        like.position()))
                : Optional.empty();
    }

    void copyRules() {
        for (TableConstraint constraint : source.constraints) {
            if (constraint instanceof TableConstraint.Check && includes(LikePart.CONSTRAINTS)) {
                sketch.constraints.add(constraint);
            } else if (constraint instanceof TableConstraint.Unique unique && includes(LikePart.INDEXES)) {
                String name = unique.isIndex()
                        ? indexName(unique.name(), unique.parts())
                        : sketch.madeNames()
                                .ofUnique(
                                        unique.parts().stream()
                                                .flatMap(part -> RuleText.columns(part).stream())
                                                .distinct()
                                                .toList(),
                                        included(unique.name()));
                sketch.constraints.add(unique.with(name, TableConstraint.NO_GUARDS));
                sketch.notes.copy(source.notes, unique.name(), name);
            }
        }
        if (includes(LikePart.INDEXES)) {
            source.vectorIndexes.forEach(index -> sketch.vectorIndexes.add(
                    index.withName(TableKeys.indexName(indexName(index.name(), index.attributes())))));
        }
        for (IndexDefinition index : TableKeys.declaredIndexes(source.before.definition())) {
            if (includes(LikePart.INDEXES)
                    && !Ordering.isKeyIndex(index)
                    && TableKeys.uniqueOf(index, source.constraints).isEmpty()) {
                List<String> parts = TableKeys.parts(index.key().attributes(), source.packed);
                String name = TableKeys.indexName(indexName(index.name(), parts));
                new IndexLayout(sketch)
                        .add(
                                new IndexLayout.Declared(
                                        name,
                                        parts,
                                        TableKeys.condition(index.key(), source.packed),
                                        index.projection()),
                                Ordering.isOrdered(index.key()),
                                like.position());
                sketch.notes.copy(source.notes, index.name(), name);
            }
        }
    }

    private String indexName(String original, List<String> parts) {
        return sketch.madeNames()
                .ofIndex(
                        parts.stream()
                                .map(part -> RuleText.column(part) == null
                                        ? RuleText.parse(part)
                                        : new Expression.PathExpression(
                                                name(RuleText.column(part)), List.of(), like.position()))
                                .toList(),
                        included(original));
    }

    private List<Identifier> included(String index) {
        return source.notes.included(index).stream().map(this::name).toList();
    }
}
