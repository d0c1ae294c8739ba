package io.partita.planner.bind.definition;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.table.ColumnDefault;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Operands;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Statement;
import io.partita.planner.bind.context.Binding;
import io.partita.planner.bind.context.BindingRefusals;
import io.partita.planner.model.catalog.Sequence;
import io.partita.planner.model.catalog.SequenceFunction;
import io.partita.planner.model.catalog.SqlCatalog;
import io.partita.planner.model.catalog.SqlTable;
import io.partita.planner.model.catalog.TableTraits;
import io.partita.planner.model.constraint.RuleText;
import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.plan.Plan;
import io.partita.planner.model.session.Meaning;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Binds the statements about sequences. */
final class SequenceBinder {
    private static final int LONGEST_NAME = 600;

    private SequenceBinder() {}

    /** The plan of such a statement; null for any other. */
    static @Nullable Plan bind(Statement statement, Binding binding) {
        if (statement instanceof Statement.CreateSequence create) {
            String name = name(create.sequence());
            return owned(
                    new Plan.CreatingSequence(sequence(name, create.numbering()), create.ifNotExists()),
                    name,
                    create.numbering(),
                    binding);
        } else if (statement instanceof Statement.AlterSequence alter) {
            String name = name(alter.sequence());
            alter.numbering()
                    .restart()
                    .ifPresent(number ->
                            checkRestart(binding.catalog().sequences().find(name), number, alter.numbering()));
            return owned(
                    new Plan.ChangingSequence(name, alter.ifExists(), alter.numbering()),
                    name,
                    alter.numbering(),
                    binding);
        } else if (statement instanceof Statement.RenameSequence rename) {
            return rename(
                    new Plan.RenamingSequence(name(rename.sequence()), rename.ifExists(), name(rename.name())),
                    binding,
                    rename.position());
        } else if (statement instanceof Statement.DropSequence drop) {
            return drop(drop, binding);
        }
        return statement instanceof Statement.ShowSequences ? new Plan.Showing(Plan.Subject.SEQUENCES, null) : null;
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
    private static Plan rename(Plan.RenamingSequence plan, Binding binding, Position position) {
        SqlCatalog catalog = binding.catalog();
        if (!binding.has(Meaning.WIDER_DEFINITIONS)
                || !catalog.capabilities().transactions()
                || catalog.sequences().find(plan.name()) != null
                || catalog.stored().views().values().stream()
                        .anyMatch(view -> view.query()
                                .toLowerCase(Locale.ROOT)
                                .contains(plan.sequence().toLowerCase(Locale.ROOT)))) {
            return plan;
        }
        List<SqlTable> tables = tablesThatDraw(plan.sequence(), binding);
        boolean hasOtherOwner = DefinedNames.tables(catalog)
                .anyMatch(table -> columnsThatDraw(table, plan.sequence()).isEmpty()
                        && table.rules().sequences().stream().anyMatch(plan.sequence()::equalsIgnoreCase));
        if (hasOtherOwner || tables.stream().anyMatch(table -> TableTraits.identityRange(table.definition()) >= 0)) {
            return plan;
        }
        return new Plan.InOrder(Stream.concat(
                        tables.stream()
                                .map(table -> new TableAlteration(table, binding)
                                        .follow(plan, columnsThatDraw(table, plan.sequence()), position)),
                        Stream.of(plan))
                .toList());
    }

    /** With CASCADE, the columns that draw from the sequence lose their defaults first. */
    private static Plan drop(Statement.DropSequence drop, Binding binding) {
        String name = name(drop.sequence());
        List<Plan.Defining> plans = new ArrayList<>();
        for (SqlTable table : tablesThatDraw(name, binding)) {
            List<Identifier> columns = columnsThatDraw(table, name);
            if (!drop.cascades()) {
                throw new QueryException(
                        QueryErrorCode.DEPENDENT_OBJECTS,
                        "column " + columns.get(0).text() + " of \"" + table.name()
                                + "\" takes its numbers from the sequence " + name
                                + "; add CASCADE to drop that default too, or set the sequence back with ALTER SEQUENCE .. RESTART",
                        drop.sequence().position());
            }
            plans.add(new TableAlteration(table, binding).disown(name, columns, drop.position()));
        }
        plans.add(new Plan.DroppingSequence(name, drop.ifExists(), !plans.isEmpty()));
        return plans.size() == 1 ? plans.get(0) : new Plan.InOrder(plans);
    }

    /** Only a table that does so in the cache is described again. */
    private static List<SqlTable> tablesThatDraw(String sequence, Binding binding) {
        SqlCatalog catalog = binding.catalog();
        return DefinedNames.ifPermitted(() -> catalog.sequences().find(sequence) == null ? null : catalog.tableNames())
                .flatMap(Collection::stream)
                .filter(name -> drawing(name, sequence, catalog).findAny().isPresent())
                .flatMap(name -> {
                    catalog.invalidate(name);
                    return drawing(name, sequence, catalog);
                })
                .toList();
    }

    private static Stream<SqlTable> drawing(String name, String sequence, SqlCatalog catalog) {
        return DefinedNames.ifPermitted(() -> catalog.exactly(name) instanceof SqlTable table ? table : null)
                .filter(table -> !columnsThatDraw(table, sequence).isEmpty());
    }

    private static List<Identifier> columnsThatDraw(SqlTable table, String sequence) {
        return table.columns().stream()
                .filter(column -> column.byDefault() instanceof ColumnDefault.Identity identity
                        ? identity.sequence().equalsIgnoreCase(sequence)
                        : column.byDefault() instanceof ColumnDefault.Value value
                                && Operands.anyMatch(RuleText.parse(value.expression()), part -> draws(part, sequence)))
                .map(column -> new Identifier(column.name(), true, Position.NONE))
                .toList();
    }

    private static boolean draws(Expression expression, String sequence) {
        return expression instanceof Expression.FunctionCall call
                && call.name().text().equalsIgnoreCase(SequenceFunction.Kind.NEXTVAL.name())
                && Operands.anyMatch(
                        call,
                        part -> part instanceof Expression.StringLiteral text
                                && sequence.equalsIgnoreCase(SequenceFunction.name(AttributeValue.of(text.value()))));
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

    private static Plan owned(Plan.Defining plan, String sequence, Statement.Numbering options, Binding binding) {
        List<Identifier> owner = options.owner();
        if (options.name().isPresent() || owner.size() == 1) {
            throw Refusal.invalid(
                    owner.size() == 1
                            ? "OWNED BY takes a table and its column: OWNED BY orders.id"
                            : "SEQUENCE NAME belongs to an identity column",
                    options.position());
        }
        return owner.isEmpty()
                ? plan
                : new Plan.InOrder(List.of(
                        plan,
                        new TableAlteration(binding.catalog().table(owner.get(0)), binding)
                                .own(sequence, owner.get(1))));
    }

    private static String name(Identifier name) {
        if (name.text().isEmpty() || name.text().length() > LONGEST_NAME) {
            throw Refusal.invalid("the name of a sequence has 1 to " + LONGEST_NAME + " characters", name.position());
        }
        return name.text();
    }
}
