package io.partita.planner.queries.read.context;

import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.validation.KeyPaths;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.TableAccess;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.predicate.ScalarPaths;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The paths to ask the store for. It packs the elements of a projected list densely and refuses paths of which one
 * lies in another; so a path is asked for up to its first index only, and what lies in another path is left out. A path
 * into a key attribute, which the service refuses, is asked for as the whole attribute.
 */
public final class ReadPaths {
    /** The paths of the plan, all top-level. Most reads need no others. */
    private List<Path> planned = List.of();

    /** All paths, or null while they are the planned ones. */
    private @Nullable Set<Path> paths;

    private final @Nullable TableDefinition table;
    private boolean isWhole;

    private ReadPaths(@Nullable TableDefinition table) {
        this.table = table;
    }

    /** What is needed of an item whose remainder is evaluated here. */
    public static Projection filteredThere(SqlTable table, TableAccess access) {
        return of(table, access).and(access.remainder()).projection();
    }

    /** What is needed of an item whose filter and remainder are evaluated here. */
    public static Projection filteredHere(SqlTable table, TableAccess access) {
        return of(table, access).and(access.filter()).and(access.remainder()).projection();
    }

    public static ReadPaths of(SqlTable table, TableAccess access) {
        List<Path> needed = access.projection();
        ReadPaths paths = new ReadPaths(table.description().definition());
        paths.isWhole = needed.isEmpty();
        for (int i = 0; i < needed.size(); i++) {
            if (!needed.get(i).isTopLevel()) {
                needed.forEach(paths::add);
                return paths;
            }
        }
        paths.planned = needed;
        return paths;
    }

    /** The key attributes alone. */
    public static ReadPaths keysOf(KeySchema key) {
        return new ReadPaths(null).and(key);
    }

    public ReadPaths and(@Nullable Scalar scalar) {
        if (scalar != null && !isWhole) {
            List<Path> read = new ArrayList<>();
            isWhole = !ScalarPaths.collect(scalar, read);
            read.forEach(this::add);
        }
        return this;
    }

    public ReadPaths and(KeySchema key) {
        for (int i = 0; key.attribute(i) != null; i++) {
            add(Path.of(key.attribute(i).name()));
        }
        return this;
    }

    public Projection projection() {
        if (isWhole) {
            return Projection.ALL;
        }
        return Projection.of(
                paths == null
                        ? planned
                        : paths.stream().filter(path -> !liesInAnother(path)).toList());
    }

    private boolean isPlanned(String attribute) {
        for (int i = 0; i < planned.size(); i++) {
            if (planned.get(i).attribute().equals(attribute)) {
                return true;
            }
        }
        return false;
    }

    private void add(Path path) {
        if (paths == null) {
            if (isWhole || isPlanned(path.attribute())) {
                return;
            }
            paths = new LinkedHashSet<>(planned);
        }
        paths.add(table != null && KeyPaths.leadsIntoKey(table, path) ? Path.of(path.attribute()) : upToIndex(path));
    }

    private boolean liesInAnother(Path path) {
        for (int steps = 0; steps < path.steps().size(); steps++) {
            if (paths.contains(new Path(path.attribute(), path.steps().subList(0, steps)))) {
                return true;
            }
        }
        return false;
    }

    private static Path upToIndex(Path path) {
        for (int i = 0; i < path.steps().size(); i++) {
            if (path.steps().get(i) instanceof Path.Index) {
                return new Path(path.attribute(), path.steps().subList(0, i));
            }
        }
        return path;
    }
}
