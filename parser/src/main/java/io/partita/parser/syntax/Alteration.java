package io.partita.parser.syntax;

import io.partita.parser.syntax.Statement.ColumnDeclaration;
import io.partita.parser.syntax.Statement.Identity;
import io.partita.parser.syntax.Statement.IndexDeclaration;
import io.partita.parser.syntax.Statement.Option;
import java.util.List;
import java.util.Optional;

/** One change of ALTER TABLE. */
public sealed interface Alteration extends Node {

    // ---- columns ----

    record AddColumn(boolean ifNotExists, ColumnDeclaration column, Optional<Place> place, Position position)
            implements Alteration {}

    /** {@code AFTER column}, or FIRST without a column. */
    record Place(Optional<Identifier> after) {}

    record DropColumn(boolean ifExists, Identifier column, boolean cascades, Position position) implements Alteration {}

    record RenameColumn(Identifier column, Identifier name, Position position) implements Alteration {}

    /** {@code ALTER COLUMN column TYPE type USING value}. */
    record ChangeType(Identifier column, TypeName type, Optional<Expression> using, Position position)
            implements Alteration {}

    /** MySQL's MODIFY and CHANGE: the column keeps its values and its constraints, and nothing else. */
    record RedeclareColumn(Identifier column, ColumnDeclaration declaration, Optional<Place> place, Position position)
            implements Alteration {}

    /** {@code ALTER COLUMN column SET DEFAULT value}, or {@code DROP DEFAULT} without a value. */
    record SetDefault(Identifier column, Optional<Expression> value, Position position) implements Alteration {}

    /** {@code SET NOT NULL} or {@code DROP NOT NULL}. */
    record SetNotNull(Identifier column, boolean notNull, Position position) implements Alteration {}

    /** {@code ADD GENERATED … AS IDENTITY}, or {@code DROP IDENTITY} without one. */
    record SetIdentity(Identifier column, Optional<Identity> identity, Position position) implements Alteration {}

    /** {@code ALTER COLUMN column RESTART WITH next}. */
    record RestartIdentity(Identifier column, long next, Position position) implements Alteration {}

    /** {@code ALTER COLUMN column DROP EXPRESSION}. */
    record DropExpression(boolean ifExists, Identifier column, Position position) implements Alteration {}

    // ---- constraints and indexes ----

    /** {@code ADD CONSTRAINT name UNIQUE USING INDEX index}, or the same with PRIMARY KEY. */
    record AdoptIndex(Optional<Identifier> name, boolean isPrimary, Identifier index, Position position)
            implements Alteration {}

    /** {@code ALTER CONSTRAINT constraint DEFERRABLE …}. */
    record SetTiming(Identifier constraint, ConstraintClause.Timing timing, Position position) implements Alteration {}

    /** {@code ENABLE TRIGGER ALL} or {@code DISABLE TRIGGER ALL}, which switch the checks of foreign keys. */
    record SwitchTriggers(boolean enables, Position position) implements Alteration {}

    record AddConstraint(boolean ifNotExists, ConstraintClause constraint, Position position) implements Alteration {}

    /** {@code DROP CONSTRAINT name}, or {@code DROP PRIMARY KEY} without a name. */
    record DropConstraint(boolean ifExists, Optional<Identifier> name, boolean cascades, Position position)
            implements Alteration {}

    /** {@code RENAME CONSTRAINT} and {@code RENAME INDEX}. */
    record RenameConstraint(Identifier constraint, Identifier name, Position position) implements Alteration {}

    record ValidateConstraint(Identifier constraint, Position position) implements Alteration {}

    record AddIndex(IndexDeclaration index, Position position) implements Alteration {}

    record DropTableIndex(boolean ifExists, Identifier index, Position position) implements Alteration {}

    /** {@code ALTER INDEX name SET (…)}. */
    record SetIndexOptions(Identifier index, List<Option> options, Position position) implements Alteration {
        public SetIndexOptions {
            options = List.copyOf(options);
        }
    }

    // ---- the table ----

    record SetOptions(List<Option> options, Position position) implements Alteration {
        public SetOptions {
            options = List.copyOf(options);
        }
    }

    record RenameTo(Identifier name, Position position) implements Alteration {}

    /** {@code ADD REPLICA} or {@code DROP REPLICA}. */
    record ChangeReplica(boolean adds, String region, Position position) implements Alteration {}

    /** An option of MySQL, which may also follow CREATE TABLE. */
    sealed interface TableOption extends Alteration {}

    /** {@code AUTO_INCREMENT = next}. */
    record NextNumber(long next, Position position) implements TableOption {}

    /** {@code COMMENT = 'text'}. */
    record SetComment(String text, Position position) implements TableOption {}

    /** An option that has nothing to act on, such as {@code ENGINE = InnoDB}, as it was written. */
    record WithoutEffect(String text, Position position) implements TableOption {}
}
