package io.partita.parser.syntax;

import java.util.List;
import java.util.Optional;

/** The clause WITH RULES of a view. */
public record ViewRules(List<Rule> rules, Position position) implements Node {
    public ViewRules {
        rules = List.copyOf(rules);
    }

    /** One rule. */
    public sealed interface Rule extends Node {}

    /** {@code attribute = value [WHEN condition] [RELY]}. */
    public record Equation(
            Identifier attribute, Expression value, Optional<Expression> when, boolean isRelied, Position position)
            implements Rule {}

    /** {@code column type}. */
    public record Typed(Identifier column, TypeName type, Position position) implements Rule {}

    /** {@code CHECK (condition)}. */
    public record Condition(Expression condition, Position position) implements Rule {}

    /** {@code attribute UNEXPLAINED}. */
    public record Unexplained(Identifier attribute, Position position) implements Rule {}

    /** A value for an attribute, and what it is for. */
    public record Given(Identifier attribute, Purpose purpose, Expression value, Position position) implements Rule {}

    /** The names are the words of the rule. */
    public enum Purpose {
        DEFAULT,
        ON_UPDATE,
        STORED_AS;

        public String words() {
            return name().replace('_', ' ');
        }
    }
}
