package io.partita.planner.catalog.constraint;

import io.partita.engine.api.restore.RestoreMark;
import io.partita.engine.api.table.TableSchema;
import io.partita.parser.syntax.ConstraintClause;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rules of a table as its schema record keeps them.
 *
 * @param packed by the names of their attributes
 * @param stamped the columns with ON UPDATE CURRENT_TIMESTAMP
 * @param sequences those that are dropped with the table, beside that of its identity column
 * @param referrers the tables that may have foreign keys to this one. Their own rules say whether they have
 * @param lastId the highest id that a constraint or a hidden attribute has had. Raising it also outdates the plans of other clients
 * @param childVersion the {@link #version} that a release before 0.7.0 has passed on from a table with a foreign key to this one. It stays,
 *     so that unchanged rules are encoded as they are stored
 * @param guards null if no constraint needs them
 * @param change null unless one is under way or was interrupted
 */
public record TableRules(
        List<TableConstraint> constraints,
        Map<String, PackedKey> packed,
        List<String> stamped,
        Declarations declarations,
        List<String> sequences,
        List<String> referrers,
        int lastId,
        int childVersion,
        @Nullable GuardTable guards,
        @Nullable PendingChange change) {
    public static final TableRules NONE = new TableRules(
            List.of(),
            Map.of(),
            List.of(),
            Declarations.NONE,
            List.of(),
            List.of(),
            0,
            RulesEncoding.FIRST_VERSION,
            null,
            null);

    public TableRules {
        constraints = List.copyOf(constraints);
        packed = Map.copyOf(packed);
        stamped = List.copyOf(stamped);
        sequences = List.copyOf(sequences);
        referrers = List.copyOf(referrers);
    }

    /**
     * The companion table with the items that enforce constraints.
     *
     * @param owner when the table was created whose rows they are for, in milliseconds. A restored table has another time
     */
    public record GuardTable(String name, long owner) {
        /** The owner while its table is yet to be created. */
        public static final long NO_OWNER = -1;
    }

    /**
     * Those of a table. If it has the record of the table that it was restored from, they are cut off from that source.
     *
     * @throws QueryException INVALID_DEFINITION if they are damaged, or of a later release
     */
    public static TableRules of(TableSchema schema) {
        RestoreMark mark = RestoreMark.in(schema.rules());
        return mark == null
                ? RulesEncoding.decode(schema.rules())
                : new RestoredRules(mark).of(schema, UnaryOperator.identity());
    }

    /** A schema with these rules instead of its own. */
    public TableSchema in(TableSchema schema) {
        return schema.withRules(RulesEncoding.encode(this));
    }

    public <T extends TableConstraint> List<T> all(Class<T> kind) {
        List<T> found = new ArrayList<>(0);
        for (TableConstraint constraint : constraints) {
            if (kind.isInstance(constraint)) {
                found.add(kind.cast(constraint));
            }
        }
        return Collections.unmodifiableList(found);
    }

    public Optional<TableConstraint> named(String name) {
        return constraints.stream()
                .filter(constraint -> constraint.name().equals(name))
                .findFirst();
    }

    /** The first version of the format that has all these rules. */
    int version() {
        boolean isOfFirst = declarations.types().isEmpty()
                && declarations.generated().isEmpty()
                && all(TableConstraint.Unique.class).stream()
                        .noneMatch(unique -> unique.nullsAreEqual() || unique.isUnindexed())
                && all(TableConstraint.ForeignKey.class).stream()
                        .noneMatch(
                                key -> key.matchesFull() || key.timing() == ConstraintClause.Timing.INITIALLY_DEFERRED);
        return isOfFirst ? childVersion : RulesEncoding.VERSION;
    }

    public boolean needGuards() {
        return constraints.stream().anyMatch(constraint -> constraint.id() != TableConstraint.NO_GUARDS);
    }

    /** Whether the guards are missing, or are those of the table that this one was restored from. */
    public boolean lackGuards(Instant created) {
        return needGuards() && (guards == null || guards.owner() != created.toEpochMilli());
    }

    public TableRules withConstraints(List<TableConstraint> others, int newLastId) {
        return new TableRules(
                others, packed, stamped, declarations, sequences, referrers, newLastId, childVersion, guards, change);
    }

    public TableRules withGuards(@Nullable GuardTable other) {
        return new TableRules(
                constraints, packed, stamped, declarations, sequences, referrers, lastId, childVersion, other, change);
    }

    public TableRules withChange(@Nullable PendingChange other) {
        return new TableRules(
                constraints, packed, stamped, declarations, sequences, referrers, lastId, childVersion, guards, other);
    }

    /** The rules without the notes that concern no write. */
    public TableRules withoutNotesOnParts() {
        CatalogNotes ofColumns = new CatalogNotes(
                declarations.notes().aliases(),
                Map.of(),
                Map.of(),
                Map.of(),
                Map.of(),
                Set.of(),
                Map.of(),
                Map.of(),
                Map.of());
        return new TableRules(
                constraints,
                packed,
                stamped,
                new Declarations(declarations.types(), declarations.generated(), declarations.idleIndexes(), ofColumns),
                sequences,
                referrers,
                lastId,
                childVersion,
                guards,
                change);
    }

    /** The rules after a table has got a foreign key to this one, or new guards for it. They differ from all earlier ones. */
    public TableRules referredToBy(String table) {
        return new TableRules(
                constraints,
                packed,
                stamped,
                declarations,
                sequences,
                Stream.concat(referrers.stream(), Stream.of(table)).distinct().toList(),
                lastId + 1,
                childVersion,
                guards,
                change);
    }

    public TableRules withSequences(List<String> others) {
        return new TableRules(
                constraints, packed, stamped, declarations, others, referrers, lastId, childVersion, guards, change);
    }

    public TableRules notReferredToBy(String table) {
        return new TableRules(
                constraints,
                packed,
                stamped,
                declarations,
                sequences,
                referrers.stream().filter(other -> !other.equals(table)).toList(),
                lastId,
                childVersion,
                guards,
                change);
    }

    /** Whether a foreign key refers to the table of these rules. */
    public boolean isReferred(String table) {
        return !referrers().isEmpty()
                || all(TableConstraint.ForeignKey.class).stream()
                        .anyMatch(key -> key.parent().equals(table));
    }
}
