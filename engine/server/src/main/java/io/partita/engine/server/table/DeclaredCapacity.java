package io.partita.engine.server.table;

import io.partita.engine.api.billing.CapacityRules;
import io.partita.engine.api.capacity.CapacityChange;
import io.partita.engine.api.capacity.Dimension;
import io.partita.engine.api.capacity.UnitRates;
import io.partita.engine.server.error.ServiceException;
import io.partita.engine.server.wire.Member;
import io.partita.engine.server.wire.Parameters;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a request says of the capacity of a table or of a global index. */
final class DeclaredCapacity {
    private DeclaredCapacity() {}

    /**
     * The units, the maximum and the warm throughput in a request or in a part of it, as far as its structure has them.
     *
     * @param index {@link Dimension#TABLE}, or the name of the index that the part is about
     */
    static CapacityChange of(Parameters request, String index) {
        Parameters units = given(request, TableMembers.THROUGHPUT);
        return CapacityChange.of(
                index,
                units == null
                        ? UnitRates.NONE
                        : Declaration.throughput(units, index).rates(),
                maximum(given(request, TableMembers.ON_DEMAND), index),
                rates(
                        given(request, TableMembers.WARM),
                        TableMembers.WARM,
                        TableMembers.WARM_READ_UNITS,
                        TableMembers.WARM_WRITE_UNITS,
                        index));
    }

    /** Of a table and its global indexes, in a request that creates them. */
    static CapacityChange ofAll(Parameters request) {
        return request.get(TableMembers.GLOBAL_INDEXES, List.of()).stream()
                .map(index -> of(index, index.require(TableMembers.INDEX_NAME)))
                .reduce(of(request, Dimension.TABLE), CapacityChange::and);
    }

    /** The billing mode as {@link CapacityChange#provisioned} has it. */
    static @Nullable Boolean isProvisioned(@Nullable String mode) {
        return mode == null ? null : (Boolean) mode.equals("PROVISIONED");
    }

    static UnitRates maximum(@Nullable Parameters maximum, String index) {
        return rates(maximum, TableMembers.ON_DEMAND, TableMembers.MAX_READ_UNITS, TableMembers.MAX_WRITE_UNITS, index);
    }

    private static @Nullable Parameters given(Parameters request, Member<Parameters> member) {
        return request.hasMember(member) ? request.get(member) : null;
    }

    private static UnitRates rates(
            @Nullable Parameters given, Member<Parameters> whole, Member<Long> read, Member<Long> write, String index) {
        if (given == null) {
            return UnitRates.NONE;
        } else if (!given.has(read) && !given.has(write)) {
            throw ServiceException.validation(Declaration.INVALID + whole.name() + " must have at least one of "
                    + read.name() + " or " + write.name());
        }
        for (Member<Long> member : List.of(read, write)) {
            if (given.get(member, 1L) == 0) {
                throw CapacityRules.outOfRange(member.name() + " for " + whole.name(), index);
            }
        }
        return new UnitRates(given.get(read, 0L), given.get(write, 0L));
    }
}
