package io.partita.planner.binder.definition.option;

import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Statement.Option;
import io.partita.planner.binder.definition.sketch.Refusal;
import io.partita.planner.catalog.table.Ordering;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The option {@code ordered} of a table or of an index, as a statement gives it. */
public record OrderedOption(boolean value, Position position) {

    public static Optional<OrderedOption> among(List<Option> options) {
        List<Option> given = options.stream()
                .filter(option -> option.name().text().equalsIgnoreCase(Ordering.OPTION))
                .toList();
        if (given.size() > 1) {
            throw Refusal.twice("option", given.get(1).name());
        }
        return given.stream().findFirst().map(option -> new OrderedOption(truth(option), option.position()));
    }

    /** The value of an option that is true or false. */
    public static boolean truth(Option option) {
        Expression value = option.value();
        if (value instanceof Expression.BooleanLiteral flag) {
            return flag.value();
        }
        Identifier word = SwitchOptions.name(value);
        return switch (word == null ? "" : word.text().toLowerCase(Locale.ROOT)) {
            case "true", "on" -> true;
            case "false", "off" -> false;
            default ->
                throw Refusal.invalid(
                        option.name().text().toLowerCase(Locale.ROOT) + " is true or false", value.position());
        };
    }
}
