package io.partita.planner.binder.definition;

import io.partita.engine.api.scope.TablePrefix;
import io.partita.parser.syntax.Position;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.definition.sketch.TableSketch;
import io.partita.planner.catalog.HiddenChild;
import io.partita.planner.catalog.constraint.TableConstraint.ForeignKey;
import io.partita.planner.catalog.constraint.TableRules;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The foreign keys to a table, as their tables have them now. */
final class Referrers {
    private Referrers() {}

    /**
     * A foreign key.
     *
     * @param child null for one of the table itself
     * @param referenced its columns of the parent, with their names in a sketch; null for one that is dropped
     */
    record Found(@Nullable SqlTable child, ForeignKey key, List<@Nullable String> referenced) {
        boolean isHidden() {
            return child != null && HiddenChild.isHidden(child);
        }

        /** The child, for a statement that changes it or needs its columns. */
        SqlTable readableChild() {
            if (isHidden()) {
                throw HiddenChild.refusal(child, key);
            }
            return child;
        }

        QueryException dependency(String what, Position position) {
            return new QueryException(
                    QueryErrorCode.DEPENDENT_OBJECTS,
                    "the foreign key \"" + key.name() + "\""
                            + (child == null ? "" : " of table \"" + child.name() + "\"") + " refers to " + what
                            + "; drop that constraint first, or add CASCADE",
                    position);
        }
    }

    /** Those of other tables. */
    static List<Found> of(SqlTable parent, Binding binding) {
        List<Found> found = new ArrayList<>();
        for (String name : parent.rules().referrers()) {
            if (binding.catalog().exactly(name) instanceof SqlTable described && !name.equals(parent.name())) {
                SqlTable child =
                        described.rules().change() == null ? described : DefinitionBinder.current(binding, described);
                List<ForeignKey> keys = HiddenChild.isHidden(child)
                        ? new HiddenChild(binding.catalog(), child, parent).keys()
                        : child.rules().all(ForeignKey.class);
                keys.stream()
                        .filter(key -> key.parent().equals(parent.name()))
                        .forEach(key -> found.add(new Found(child, key, key.referenced())));
            }
        }
        return found;
    }

    /**
     * The same for a table that is dropped together with some others. The foreign keys of another prefix cannot be changed, so a table of such a prefix
     * must leave no child behind. Only Partita's engine shows its children.
     */
    static List<Found> ofDropped(SqlTable parent, List<String> together, Binding binding, Position position) {
        String prefix = parent.definition().tags().get(TablePrefix.OPTION);
        boolean mayOrphan = prefix != null
                && (!binding.catalog().isOnPartita()
                        || !parent.name().startsWith(prefix)
                        || TableRules.of(parent.definition().schema()).referrers().stream()
                                .map(prefix::concat)
                                .anyMatch(child -> !together.contains(child)
                                        && binding.catalog().exactly(child) != null));
        return of(mayOrphan ? parent.writable(position) : parent, binding);
    }

    /** Those to a sketch, its own included, without the ones that the statement has dropped. */
    static List<Found> of(TableSketch sketch) {
        List<Found> found = new ArrayList<>();
        for (Found other : sketch.before == null ? List.<Found>of() : of(sketch.before, sketch.binding)) {
            if (sketch.dropped.stream()
                    .noneMatch(gone -> gone.table().equals(other.child().name())
                            && gone.constraint().equals(other.key().name()))) {
                found.add(new Found(
                        other.child(),
                        other.key(),
                        other.referenced().stream()
                                .map(column -> now(sketch, column))
                                .toList()));
            }
        }
        sketch.constraints.stream()
                .filter(each -> each instanceof ForeignKey key && key.parent().equals(sketch.name))
                .forEach(key ->
                        found.add(new Found(null, (ForeignKey) key, new ArrayList<>(((ForeignKey) key).referenced()))));
        return found;
    }

    private static @Nullable String now(TableSketch sketch, String column) {
        return sketch.columns.stream()
                .filter(slot -> column.equals(slot.origin))
                .findFirst()
                .map(TableSketch.Slot::name)
                .orElse(sketch.isSqlTable() ? null : column);
    }
}
