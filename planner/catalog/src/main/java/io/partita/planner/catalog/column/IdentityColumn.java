package io.partita.planner.catalog.column;

import io.partita.engine.api.table.ColumnDefault;
import io.partita.engine.api.table.ColumnDefinition;
import io.partita.engine.api.table.TableDefinition;
import io.partita.planner.catalog.Sequence;
import io.partita.planner.catalog.Sequences;
import io.partita.planner.catalog.table.TableTraits;
import io.partita.planner.values.error.PostgresqlState;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.type.DeclaredType;
import io.partita.planner.values.type.IntegerRange;
import org.jspecify.annotations.Nullable;

/**
 * The column of a table that a sequence fills. A table has at most one.
 *
 * @param follows whether the sequence goes on above the values that statements give
 * @param range null unless the table is global, or once was
 */
public record IdentityColumn(
        String name,
        ColumnDefault.Identity identity,
        boolean follows,
        @Nullable Range range) {

    /** The numbers that one region of a global table gives out. The first region also has all negative ones. */
    public record Range(long number, long size) {
        public long first() {
            return number * size;
        }

        public long last() {
            return first() + size - 1;
        }

        boolean contains(long value) {
            return value <= last() && (number == 0 || value >= first());
        }
    }

    /** That of a table, or null. */
    public static @Nullable IdentityColumn of(TableDefinition table) {
        for (ColumnDefinition column : table.columns()) {
            if (column.byDefault() instanceof ColumnDefault.Identity identity) {
                IdentityColumn found = new IdentityColumn(
                        column.name(), identity, table.tags().containsKey(TableTraits.AUTO_INCREMENT_TAG), null);
                long range = TableTraits.identityRange(table);
                return range < 0 ? found : found.inRange(table, range);
            }
        }
        return null;
    }

    /** The refusal of a value for a column that is GENERATED ALWAYS. */
    public QueryException takesNoValue() {
        return new QueryException(
                        QueryErrorCode.INVALID_STATEMENT,
                        "column \"" + name + "\" is GENERATED ALWAYS and takes no value; leave it out")
                .inPostgresql(PostgresqlState.GENERATED_ALWAYS);
    }

    /** The same in the region of a number. An INT has room for 21 regions, and 90 regions of a BIGINT stay below 2^53. */
    public IdentityColumn inRange(TableDefinition table, long number) {
        IntegerRange type = table.columns().stream()
                .filter(column -> column.name().equals(name))
                .findFirst()
                .map(column -> IntegerRange.of(DeclaredType.of(column).name()))
                .orElse(IntegerRange.BIGINT);
        return new IdentityColumn(
                name,
                identity,
                follows,
                new Range(
                        number,
                        switch (type) {
                            case TINYINT -> 10;
                            case SMALLINT -> 1_000;
                            case INTEGER -> 100_000_000;
                            case BIGINT -> 100_000_000_000_000L;
                        }));
    }

    /** The name of its sequence. In a region that has joined later, the first insert creates that. */
    public String sequence() {
        return Sequences.nameInRange(identity.sequence(), range == null ? 0 : range.number());
    }

    /** Its sequence in a region that has joined later, before the first use; null anywhere else. */
    public @Nullable Sequence sequenceOfRange() {
        return range == null || range.number() == 0 ? null : new Sequence(sequence(), range.first() + 1, 1, 0);
    }

    /** The name of its sequence, which it creates first if this region has yet to. */
    public String sequenceIn(Sequences sequences) {
        Sequence first = sequenceOfRange();
        if (first != null) {
            sequences.create(first);
        }
        return sequence();
    }

    boolean mayGive(long number) {
        return range == null || range.contains(number);
    }

    /** Returns a number of its sequence, unless that belongs to another region. */
    public long check(long number) {
        if (!mayGive(number)) {
            throw new QueryException(
                    QueryErrorCode.SEQUENCE_EXHAUSTED,
                    "the sequence " + sequence() + " is at " + number
                            + ", and in a global table this region has the numbers from " + range.first() + " to "
                            + range.last() + " for column \"" + name
                            + "\"; restart it within them, or use BIGINT before adding replicas");
        }
        return number;
    }
}
