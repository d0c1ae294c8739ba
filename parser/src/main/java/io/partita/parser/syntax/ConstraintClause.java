package io.partita.parser.syntax;

import java.util.List;
import java.util.Optional;

/**
 * A constraint of a table or column.
 *
 * @param isEnforced false after NOT ENFORCED
 * @param checksRows false after NOT VALID, which leaves the existing rows unchecked
 */
public record ConstraintClause(
        Optional<Identifier> name, Rule rule, boolean isEnforced, boolean checksRows, Timing timing, Position position)
        implements Node {

    /** A constraint that is not deferrable. */
    public ConstraintClause(
            Optional<Identifier> name, Rule rule, boolean isEnforced, boolean checksRows, Position position) {
        this(name, rule, isEnforced, checksRows, Timing.NOT_DEFERRABLE, position);
    }

    /** Whether a transaction may put off the check until its commit, and whether it does so unasked. */
    public enum Timing {
        NOT_DEFERRABLE,
        INITIALLY_IMMEDIATE,
        INITIALLY_DEFERRED;

        /** As a statement writes it. */
        public String words() {
            return (this == NOT_DEFERRABLE ? "" : "DEFERRABLE ") + name().replace('_', ' ');
        }
    }

    /** What a constraint demands. */
    public sealed interface Rule {}

    /** PRIMARY KEY. */
    public record Primary(List<Identifier> columns) implements Rule {
        public Primary {
            columns = List.copyOf(columns);
        }
    }

    /** UNIQUE. */
    public record Unique(List<Identifier> columns, boolean nullsAreEqual, List<Identifier> included) implements Rule {
        public Unique(List<Identifier> columns, boolean nullsAreEqual) {
            this(columns, nullsAreEqual, List.of());
        }

        public Unique {
            included = List.copyOf(included);
            columns = List.copyOf(columns);
        }
    }

    /** CHECK. */
    public record Check(Expression condition) implements Rule {}

    /**
     * FOREIGN KEY and REFERENCES.
     *
     * @param referenced empty for the primary key of the table
     */
    public record References(
            List<Identifier> columns,
            Identifier table,
            List<Identifier> referenced,
            boolean matchesFull,
            Action onDelete,
            Action onUpdate)
            implements Rule {
        public References {
            columns = List.copyOf(columns);
            referenced = List.copyOf(referenced);
        }
    }

    /** What happens to the rows that refer to a deleted or changed one. */
    public enum Action {
        NO_ACTION,
        RESTRICT,
        CASCADE,
        SET_NULL,
        SET_DEFAULT;

        /** As a statement writes it. */
        public String words() {
            return name().replace('_', ' ');
        }
    }
}
