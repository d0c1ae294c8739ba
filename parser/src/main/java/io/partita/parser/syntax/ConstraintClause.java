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
        Optional<Identifier> name, Rule rule, boolean isEnforced, boolean checksRows, Position position)
        implements Node {

    /** What a constraint demands. */
    public sealed interface Rule {}

    /** PRIMARY KEY. */
    public record Primary(List<Identifier> columns) implements Rule {
        public Primary {
            columns = List.copyOf(columns);
        }
    }

    /** UNIQUE. */
    public record Unique(List<Identifier> columns) implements Rule {
        public Unique {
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
            List<Identifier> columns, Identifier table, List<Identifier> referenced, Action onDelete, Action onUpdate)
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
