package io.partita.planner.bind.definition;

import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Statement;
import io.partita.planner.bind.context.Binding;
import io.partita.planner.bind.context.BindingRefusals;
import io.partita.planner.model.catalog.Sequence;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.plan.Plan;
import java.util.List;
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
            return owned(
                    new Plan.ChangingSequence(name, alter.ifExists(), alter.numbering()),
                    name,
                    alter.numbering(),
                    binding);
        } else if (statement instanceof Statement.RenameSequence rename) {
            return new Plan.RenamingSequence(name(rename.sequence()), rename.ifExists(), name(rename.name()));
        } else if (statement instanceof Statement.DropSequence drop) {
            return new Plan.DroppingSequence(name(drop.sequence()), drop.ifExists());
        }
        return statement instanceof Statement.ShowSequences ? new Plan.Showing(Plan.Subject.SEQUENCES, null) : null;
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
