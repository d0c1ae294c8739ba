package io.partita.planner.binder.definition;

import io.partita.engine.api.system.TemporarySchema;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Statement;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.binder.definition.sketch.DefinedNames;
import io.partita.planner.binder.definition.sketch.Refusal;
import io.partita.planner.binder.definition.sketch.SharedNames;
import io.partita.planner.catalog.Sequence;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.dependency.Dependencies;
import io.partita.planner.catalog.dependency.TableSequences;
import io.partita.planner.catalog.table.SchemaObject;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.TableTraits;
import io.partita.planner.plans.Plan;
import io.partita.planner.values.error.Permitted;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Meaning;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Binds the statements about sequences. */
final class SequenceBinder {
    private static final int LONGEST_NAME = 600;

    private final Binding binding;
    private final SqlCatalog catalog;
    private final Dependencies graph;

    SequenceBinder(Binding binding) {
        this.binding = binding;
        this.catalog = binding.catalog();
        this.graph = new Dependencies(catalog);
    }

    /** The plan of such a statement; null for any other. */
    @Nullable
    Plan bind(Statement statement) {
        if (statement instanceof Statement.CreateSequence create) {
            return create(create);
        } else if (statement instanceof Statement.AlterSequence alter) {
            return ifExists(alter.sequence(), alter.ifExists(), name -> alter(name, alter));
        } else if (statement instanceof Statement.RenameSequence rename) {
            return ifExists(rename.sequence(), rename.ifExists(), name -> rename(name, rename));
        } else if (statement instanceof Statement.DropSequence drop) {
            return ifExists(drop.sequence(), drop.ifExists(), name -> drop(name, drop));
        }
        return statement instanceof Statement.ShowSequences ? new Plan.Showing(Plan.Subject.SEQUENCES, null) : null;
    }

    /** Plans a change of a sequence under its stored name, unless it has another case and the dialect minds that. */
    private Plan ifExists(Identifier written, boolean ifExists, Function<String, Plan> plan) {
        String name = catalog.sequenceMeant(checked(written));
        Sequence other = inOtherCase(name, written);
        if (other == null) {
            return plan.apply(name);
        } else if (ifExists) {
            return new Plan.Unchanged();
        }
        throw new QueryException(
                QueryErrorCode.UNKNOWN_TABLE,
                "there is no sequence \"" + spelling(written) + "\"; did you mean \"" + other.shown() + "\"?",
                written.position());
    }

    private @Nullable Sequence inOtherCase(String name, Identifier written) {
        Sequence found = binding.has(Meaning.EXACT_NAMES) ? catalog.sequences().find(name) : null;
        return found == null || found.isSpelt(spelling(written)) ? null : found;
    }

    private static String spelling(Identifier name) {
        return name.folded().text();
    }

    /** Refuses a new name that another kind of object has, or a sequence in another case. */
    private String newName(Identifier written) {
        String name = spelling(checked(written));
        Sequence other = inOtherCase(name, written);
        if (other != null) {
            throw new QueryException(
                    QueryErrorCode.DUPLICATE_TABLE,
                    "there is a sequence \"" + other.shown()
                            + "\", and the names of sequences have to differ by more than their case",
                    written.position());
        }
        SharedNames others = new SharedNames(binding, "");
        others.relation(name).filter(words -> !others.hasSequence(name)).ifPresent(words -> {
            throw SharedNames.taken(words, written.position());
        });
        return name;
    }

    private Plan create(Statement.CreateSequence create) {
        String name = newName(create.sequence());
        Plan.Defining plan = new Plan.CreatingSequence(sequence(name, create.numbering()), create.ifNotExists());
        return create.ifNotExists()
                        && !create.numbering().owner().isEmpty()
                        && catalog.sequences().find(name) != null
                ? plan
                : owned(plan, name, create.numbering());
    }

    private Plan alter(String name, Statement.AlterSequence alter) {
        Statement.Numbering options = alter.numbering();
        options.restart().ifPresent(number -> checkRestart(catalog.sequences().find(name), number, options));
        Plan.Defining plan = new Plan.ChangingSequence(name, alter.ifExists(), options);
        return alter.ifExists() && catalog.sequences().find(name) == null
                ? new Plan.Unchanged()
                : owned(plan, name, options);
    }

    /** Where a sequence states no limit, its first number is one for RESTART, or 1 or -1 if that comes earlier. */
    private static void checkRestart(@Nullable Sequence sequence, long number, Statement.Numbering options) {
        if (sequence == null) {
            return;
        }
        Sequence restarted = sequence.with(options);
        Sequence.Limits limits = restarted.limits();
        boolean ascends = restarted.increment() > 0;
        long begin = ascends ? Math.min(1, limits.first()) : Math.max(-1, limits.first());
        if (ascends
                ? limits.min() == Long.MIN_VALUE && options.min().isEmpty() && number < begin
                : limits.max() == Long.MAX_VALUE && options.max().isEmpty() && number > begin) {
            throw new QueryException(
                    QueryErrorCode.NUMBER_OUT_OF_RANGE,
                    number + " is outside the range of the sequence " + sequence.name() + ", which begins at " + begin
                            + "; add " + (ascends ? "MINVALUE " : "MAXVALUE ") + number,
                    options.position());
        }
    }

    /**
     * The tables that draw from the sequence get its new name first, so no number is given twice. Their inserts fail until the sequence has
     * followed. If the sequence may not be able to follow, they stay as they are, and the execution says why.
     */
    private Plan rename(String sequence, Statement.RenameSequence rename) {
        TemporarySchema schema = TemporarySchema.in(sequence);
        String name = (schema == null ? "" : schema.prefix())
                + (spelling(rename.name()).equalsIgnoreCase(sequence)
                        ? spelling(rename.name())
                        : newName(rename.name()));
        Plan.Defining plan = new Plan.RenamingSequence(sequence, rename.ifExists(), name);
        if (!binding.has(Meaning.WIDER_DEFINITIONS)
                || !catalog.capabilities().transactions()
                || catalog.sequences().find(name) != null
                || !graph.readers(SchemaObject.sequence(sequence)).isEmpty()) {
            return plan;
        }
        List<SqlTable> tables = tablesOf(sequence);
        if (tables.stream().anyMatch(table -> TableTraits.identityRange(table.definition()) >= 0)) {
            return plan;
        }
        List<Plan.Defining> plans = change(tables, columns -> columns.rename(sequence, name), rename.position());
        plans.add(plan);
        return new Plan.InOrder(plans);
    }

    /** With CASCADE, the columns that draw from the sequence lose their defaults first. */
    private Plan drop(String name, Statement.DropSequence drop) {
        List<SqlTable> tables = tablesOf(name);
        for (SqlTable table : drop.cascades() ? List.<SqlTable>of() : tables) {
            new TableSequences(table).drawing(name).stream().findFirst().ifPresent(column -> {
                throw new QueryException(
                        QueryErrorCode.DEPENDENT_OBJECTS,
                        "column " + column + " of \"" + table.name() + "\" takes its numbers from the sequence " + name
                                + "; add CASCADE to drop that default too, or set the sequence back with ALTER SEQUENCE .. RESTART",
                        drop.sequence().position());
            });
        }

        List<Plan.Defining> plans = new ArrayList<>(new DependentDrops(binding, drop.cascades(), drop.position())
                .ofViews(SchemaObject.sequence(name), List.of(), true));

        plans.addAll(change(tables, columns -> columns.forget(name), drop.position()));
        plans.add(new Plan.DroppingSequence(name, drop.ifExists(), !tables.isEmpty()));
        return plans.size() == 1 ? plans.get(0) : new Plan.InOrder(plans);
    }

    /** The tables that own a sequence or draw from it. */
    private List<SqlTable> tablesOf(String sequence) {
        SchemaObject object = SchemaObject.sequence(sequence);
        Map<String, SqlTable> tables = new LinkedHashMap<>();
        Permitted.answer(() -> catalog.sequences().find(sequence))
                .flatMap(found -> Stream.concat(graph.users(object).stream(), graph.owners(object).stream()))
                .forEach(table -> tables.put(table.name(), table));
        return List.copyOf(tables.values());
    }

    private List<Plan.Defining> change(List<SqlTable> tables, Consumer<ColumnSequences> change, Position position) {
        return tables.stream()
                .map(table -> new TableAlteration(table, binding).changeSequences(change, position))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    static Sequence sequence(String name, Statement.Numbering options) {
        if (options.restarts()) {
            throw Refusal.invalid("a new sequence takes START WITH, not RESTART", options.position());
        }
        try {
            return Sequence.of(name, options);
        } catch (QueryException outside) {
            throw BindingRefusals.at(outside, options.position());
        }
    }

    /** Takes OWNED BY. The former owner gives the sequence up first, so an interrupted statement leaves it to no table, and not to two. */
    private Plan owned(Plan.Defining plan, String sequence, Statement.Numbering options) {
        List<Identifier> owner = options.owner();
        boolean isOfNone = owner.size() == 1
                && !owner.get(0).quoted()
                && owner.get(0).text().equalsIgnoreCase("NONE");
        if (options.name().isPresent() || (owner.size() == 1 && !isOfNone)) {
            throw Refusal.invalid(
                    options.name().isEmpty()
                            ? "OWNED BY takes NONE, or a table and its column: OWNED BY orders.id"
                            : "SEQUENCE NAME belongs to an identity column",
                    options.position());
        } else if (owner.isEmpty()) {
            return plan;
        }
        SqlTable next = isOfNone ? null : DefinedNames.of(binding).table(owner.get(0));
        List<SqlTable> former = plan instanceof Plan.CreatingSequence
                ? List.of()
                : graph.owners(SchemaObject.sequence(sequence)).stream()
                        .filter(table -> next == null || !table.name().equals(next.name()))
                        .toList();
        List<Plan.Defining> plans = change(former, columns -> columns.transfer(sequence, null), options.position());
        plans.add(0, plan);
        if (next != null) {
            plans.addAll(
                    change(List.of(next), columns -> columns.transfer(sequence, owner.get(1)), options.position()));
        }
        return new Plan.InOrder(plans);
    }

    private static Identifier checked(Identifier name) {
        if (name.text().isEmpty() || name.text().length() > LONGEST_NAME) {
            throw Refusal.invalid("the name of a sequence has 1 to " + LONGEST_NAME + " characters", name.position());
        }
        return name;
    }
}
