package io.partita.planner.catalog.constraint;

import io.partita.engine.api.restore.RestoreMark;
import io.partita.engine.api.table.TableSchema;
import io.partita.planner.catalog.constraint.PendingChange.Steps;
import io.partita.planner.catalog.constraint.TableConstraint.ForeignKey;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Turns the rules of a source into those of a table that is restored from it. {@link TableRules#of} reads a marked record in this way, so no
 * statement on the restored table reaches the guards, sequences or relatives of the source.
 *
 * @param targets the new names of the tables that are restored together, by the names of their sources
 */
public record RestoredRules(RestoreMark mark, Map<String, String> targets) {
    /** The owner of a change that the source was under. It has released its lease, so the next client takes over. */
    private static final String OWNER = "restore";

    /** For the tables that the mark names. */
    public RestoredRules(RestoreMark mark) {
        this(mark, mark.group().targets());
    }

    /** The schema that the table of a record has after the change that it may be under. */
    public static TableSchema settled(TableSchema schema) {
        PendingChange change = decided(ofSource(schema).change());
        return change == null ? schema : change.steps().schema();
    }

    /** The mark of a draft names a schema that may never have been committed. Until it is applied, the table is as before. */
    private static @Nullable PendingChange decided(@Nullable PendingChange change) {
        return change != null && change.draft() != null && !change.draft().isApplied() ? null : change;
    }

    /** The rules of a record as they are stored, whether or not it is marked. */
    public static TableRules ofSource(TableSchema schema) {
        return RulesEncoding.decode(schema.rules());
    }

    /** The table that stands for a relative of the source, or null if none does. */
    public @Nullable String relative(String name) {
        return name.equals(mark.source()) ? mark.target() : targets.getOrDefault(name, mark.isCopy() ? null : name);
    }

    /**
     * The rules of the restored table.
     *
     * @param adoption changes the schema that the table is going to have, if the source was under a change
     */
    public TableRules of(TableSchema schema, UnaryOperator<TableSchema> adoption) {
        TableRules source = ofSource(schema);
        PendingChange change = decided(source.change());
        return new TableRules(
                source.constraints().stream().flatMap(this::redirected).toList(),
                source.packed(),
                source.stamped(),
                source.declarations(),
                mark.kind() == RestoreMark.Kind.WITH_DATABASE ? source.sequences() : List.of(),
                source.referrers().stream()
                        .map(this::relative)
                        .filter(Objects::nonNull)
                        .toList(),
                source.lastId(),
                source.childVersion(),
                null,
                change == null
                        ? null
                        : new PendingChange(OWNER, PendingChange.RELEASED, ownSteps(change.steps(), adoption)));
    }

    private Stream<TableConstraint> redirected(TableConstraint constraint) {
        return constraint instanceof ForeignKey key
                ? Stream.ofNullable(relative(key.parent())).map(parent -> key.to(parent, key.referenced()))
                : Stream.of(constraint);
    }

    /** The steps that concern the rows and indexes of the table itself. */
    private Steps ownSteps(Steps steps, UnaryOperator<TableSchema> adoption) {
        TableSchema schema = of(steps.schema(), adoption).withChange(null).in(steps.schema());
        return new Steps(
                steps.hidesRows(),
                steps.truncates(),
                steps.droppedIndexes(),
                steps.staged(),
                steps.fills(),
                steps.removed(),
                steps.addedIndexes(),
                false,
                List.of(),
                false,
                List.of(),
                adoption.apply(schema));
    }
}
