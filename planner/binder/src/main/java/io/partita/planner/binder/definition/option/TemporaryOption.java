package io.partita.planner.binder.definition.option;

import io.partita.parser.script.Qualifiers;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Statement;
import io.partita.planner.binder.definition.sketch.Refusal;
import io.partita.planner.catalog.table.OnCommit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The option by which a new table is temporary. */
public final class TemporaryOption {
    private TemporaryOption() {}

    /** Returns the qualifiers of a statement as if the table of a CREATE TEMPORARY TABLE stood after {@code pg_temp}. */
    public static Qualifiers marking(Statement statement, Qualifiers qualifiers) {
        Identifier name = null;
        if (statement instanceof Statement.CreateTable create
                && among(create.options()).isPresent()) {
            name = create.table();
        } else if (statement instanceof Statement.CreateTableAs copy
                && among(copy.options()).isPresent()) {
            name = copy.table();
        }
        if (name != null && qualifiers.permanent().contains(name.position().offset())) {
            throw Refusal.invalid(
                    "a temporary table is not in the schema public; leave the schema out", name.position());
        }
        return name == null
                ? qualifiers
                : qualifiers.withTemporary(name.position().offset());
    }

    public static Optional<Statement.Option> among(List<Statement.Option> options) {
        return options.stream()
                .filter(option -> option.name().text().equalsIgnoreCase(Statement.Option.TEMPORARY))
                .findFirst();
    }

    public static OnCommit action(Statement.Option option) {
        return Stream.of(OnCommit.values())
                .filter(action -> option.value() instanceof Expression.StringLiteral words
                        && words.value().replace(' ', '_').equalsIgnoreCase(action.name()))
                .findFirst()
                .orElseThrow(
                        () -> Refusal.invalid("ON COMMIT takes PRESERVE ROWS, DELETE ROWS or DROP", option.position()));
    }
}
