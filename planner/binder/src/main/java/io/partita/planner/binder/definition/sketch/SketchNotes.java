package io.partita.planner.binder.definition.sketch;

import com.google.common.collect.Maps;
import io.partita.engine.api.table.ColumnDefault;
import io.partita.parser.StatementFormatter;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Statement;
import io.partita.parser.syntax.TypeName;
import io.partita.planner.binder.type.ResolvedType;
import io.partita.planner.catalog.constraint.CatalogNotes;
import io.partita.planner.catalog.constraint.IdleIndex;
import io.partita.planner.catalog.constraint.RuleText;
import io.partita.planner.catalog.constraint.TableConstraint;
import io.partita.planner.catalog.table.TableKeys;
import io.partita.planner.catalog.table.TableTraits;
import io.partita.planner.values.expression.FoldedCase;
import io.partita.planner.values.session.Execution;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects the {@link CatalogNotes} of a sketch. A client that cannot store rules goes without them. */
public final class SketchNotes {
    /** The types for which TEXT stands in, without their rules. */
    private static final Set<String> STORED_AS_TEXT = Set.of("XML", "CITEXT");

    /** The kinds of text whose rules hold only in a SQL table. */
    private static final Set<String> OF_SQL_TABLES =
            Set.of("CITEXT", FoldedCase.TYPE, "INET", "CIDR", "MACADDR", "TIMETZ");

    private final TableSketch sketch;

    private final Map<String, List<String>> orders;
    private final Map<String, String> methods;
    private final Map<String, String> comments;
    private final Map<String, List<String>> included;
    private final Set<String> unvalidated;
    private final Map<String, String> owners;
    private final Map<String, IdleIndex> idle;

    SketchNotes(TableSketch sketch, CatalogNotes before) {
        this.sketch = sketch;
        this.orders = new HashMap<>(before.orders());
        this.methods = new HashMap<>(before.methods());
        this.comments = new HashMap<>(before.comments());
        this.included = new HashMap<>(before.included());
        this.unvalidated = new HashSet<>(before.unvalidated());
        this.owners = new HashMap<>(before.owners());
        this.idle = new HashMap<>(before.idle());
    }

    /** By sequence, the column that owns it. The caller may change the map. */
    public Map<String, String> owners() {
        return owners;
    }

    /** The name for which a type, or that of its elements, stands in; null if there is none. */
    public static @Nullable String alias(TypeName type) {
        return type.element().orElse(type).alias().orElse(null);
    }

    /** Notes the type of a column, after its identity was added. */
    public void type(TableSketch.Slot slot, TypeName type) {
        TypeName single = type.element().orElse(type);
        String alias = alias(type);
        slot.alias = null;
        if (!sketch.isSqlTable() && OF_SQL_TABLES.contains(single.name())) {
            sketch.binding
                    .warnings()
                    .add(
                            new Execution.Warning(
                                    Execution.Warning.OTHER_TYPE,
                                    "a document table compares a column of " + (alias == null ? single.name() : alias)
                                            + " as plain text, because other programs write it too; use a SQL table for the rules of that type"));
        }

        if (alias == null) {
            return;
        } else if (!alias.contains("SERIAL")) {
            slot.alias = sketch.keepsRules() ? alias : null;
        } else if (slot.definition.byDefault() instanceof ColumnDefault.Identity) {
            sketch.options.put(TableTraits.SERIAL_TAG, "true");
        }
        if (STORED_AS_TEXT.contains(alias) && single.name().equals("TEXT")) {
            ResolvedType.warnOfText(alias, sketch.binding);
        }
    }

    public void index(String name, Statement.IndexDeclaration index) {
        String stored = TableKeys.indexName(name);
        orders.remove(stored);
        methods.remove(stored);
        included.remove(stored);
        idle.remove(stored);
        index.projection()
                .filter(clause ->
                        clause.kind() == Statement.ProjectionKind.ALL && index.kind() == Statement.IndexKind.DEFAULT)
                .ifPresent(clause -> include(name, clause.included()));
        if (index.columns().stream().anyMatch(column -> column.order().isPresent()) && sketch.keepsRules()) {
            orders.put(
                    stored,
                    index.columns().stream()
                            .map(column -> column.order().orElse(""))
                            .toList());
        }
        if (sketch.idleIndexes.containsKey(name)) {
            methods.put(stored, index.method().map(Enum::name).orElse("BTREE"));
            idle.put(
                    stored,
                    new IdleIndex(
                            index.columns().stream()
                                    .map(column -> text(column.value()))
                                    .toList(),
                            index.columns().stream()
                                    .map(column -> column.type()
                                            .map(type -> type.identifier().text())
                                            .orElse(""))
                                    .toList(),
                            index.where().map(this::text).orElse(null)));
        }
    }

    private String text(Expression written) {
        return RuleText.renamed(StatementFormatter.format(sketch.scope().unqualified(written)), sketch.scope()::name);
    }

    /** Notes the columns after the INCLUDE of an index or a unique constraint. */
    public void include(String name, List<Identifier> written) {
        List<String> columns = sketch.isSqlTable()
                ? written.stream().map(column -> sketch.existing(column).name()).toList()
                : List.of();
        included.remove(TableKeys.indexName(name));
        if (!columns.isEmpty() && sketch.keepsRules()) {
            included.put(TableKeys.indexName(name), columns);
        }
    }

    /** The columns after the INCLUDE of an index. */
    public List<String> included(String index) {
        return included.getOrDefault(TableKeys.indexName(index), List.of());
    }

    /** Gives the copy of another table's index the directions and the INCLUDE of the original. */
    public void copy(SketchNotes source, String original, String copy) {
        if (sketch.keepsRules()) {
            orders.compute(TableKeys.indexName(copy), (name, old) -> source.orders.get(TableKeys.indexName(original)));
            included.compute(
                    TableKeys.indexName(copy), (name, old) -> source.included.get(TableKeys.indexName(original)));
        }
    }

    /** Whether an index names a column after INCLUDE. */
    public boolean includes(String index, String column) {
        return included(index).contains(column);
    }

    /** Follows renamed columns. */
    public void follow(UnaryOperator<String> names) {
        owners.replaceAll((sequence, column) -> names.apply(column));
        idle.replaceAll((index, declared) -> declared.edited(text -> RuleText.following(text, names)));
        included.replaceAll((index, columns) -> columns.stream().map(names).toList());
    }

    /** Notes that a constraint is added without a look at the existing rows. */
    public void skipValidation(String constraint) {
        unvalidated.add(constraint);
    }

    public boolean isValidated(String constraint) {
        return !unvalidated.contains(constraint) || sketch.checked.contains(constraint);
    }

    public void comment(String constraint, @Nullable String text) {
        comments.compute(TableKeys.indexName(constraint), (name, old) -> text);
    }

    /** Follows an index or a constraint to its new name. */
    public void rename(String name, String newName) {
        if (unvalidated.remove(name)) {
            unvalidated.add(newName);
        }
        Stream.of(orders, methods, comments, included, idle)
                .forEach(notes -> move(notes, TableKeys.indexName(name), TableKeys.indexName(newName)));
    }

    private static <T> void move(Map<String, T> notes, String name, String newName) {
        T note = notes.remove(name);
        notes.compute(newName, (same, old) -> note);
    }

    /** Returns the notes on the parts that the sketch still has. */
    CatalogNotes result() {
        return new CatalogNotes(
                sketch.columns.stream()
                        .filter(slot -> slot.alias != null)
                        .collect(Collectors.toMap(TableSketch.Slot::name, slot -> slot.alias)),
                current(orders),
                current(methods),
                current(comments),
                current(included),
                sketch.constraints.stream()
                        .map(TableConstraint::name)
                        .filter(name -> !isValidated(name))
                        .collect(Collectors.toSet()),
                Maps.filterEntries(
                        owners,
                        owner -> sketch.sequences.contains(owner.getKey())
                                && sketch.slot(owner.getValue()).isPresent()),
                current(idle),
                sketch.columns.stream()
                        .filter(slot -> slot.defaultType != null
                                && slot.definition.byDefault() instanceof ColumnDefault.Value
                                && sketch.keepsRules()
                                && (slot.userType == null
                                        || !slot.userType.name().equals(slot.defaultType)))
                        .collect(Collectors.toMap(TableSketch.Slot::name, slot -> slot.defaultType)));
    }

    private <T> Map<String, T> current(Map<String, T> notes) {
        return Stream.concat(sketch.partNames().stream(), Stream.of(sketch.keyName()))
                .map(TableKeys::indexName)
                .filter(notes::containsKey)
                .distinct()
                .collect(Collectors.toMap(name -> name, notes::get));
    }
}
