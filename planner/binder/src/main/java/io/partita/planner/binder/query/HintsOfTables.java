package io.partita.planner.binder.query;

import io.partita.engine.api.system.StoredNames;
import io.partita.parser.syntax.Hint;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Query;
import io.partita.planner.binder.bound.BoundHints;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.binder.table.HintBinder;
import io.partita.planner.binder.table.SegmentHint;
import io.partita.planner.binder.table.TableScope;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The hints of a SELECT over several tables: some name their table, the others are for all of them. */
final class HintsOfTables {

    private final Binding binding;
    private final List<Hint> hints;

    HintsOfTables(Binding binding, List<Hint> hints) {
        this.binding = binding;
        this.hints = binding.settled(hints);
    }

    /** The hints that hold for all tables within a query: those from around it, and then those of its first SELECT. */
    static List<Hint> inherited(List<Hint> around, Query query) {
        Stream<Hint> own = Binding.ofAllTables(leading(query.body())).stream()
                .filter(hint -> !hint.name().equals(SegmentHint.NAME));
        return Stream.concat(around.stream(), own).toList();
    }

    private static List<Hint> leading(Query.QueryBody body) {
        if (body instanceof Query.SetOperation operation) {
            return leading(operation.left());
        } else if (body instanceof Query.Nested nested) {
            return leading(nested.query().body());
        }
        return body instanceof Query.Select select ? select.hints() : List.of();
    }

    /**
     * The hints for a table.
     *
     * @param inner those of the view that stands for it, or null
     */
    BoundHints of(FromSource source, TableScope scope, @Nullable BoundHints inner) {
        List<Hint> own = hints.stream()
                .filter(hint -> !Binding.isOfOneTable(hint) || names(hint, source))
                .toList();
        BoundHints bound = new HintBinder(binding, scope).bind(own, inner);
        return binding.catalog().may("Scan", scope.table()) ? bound : bound.withoutScan();
    }

    /** Every table that a hint names must be there. */
    void checkTables(List<FromSource> sources) {
        if (sources.size() != 1 || !(sources.get(0) instanceof FromSource.OfTable)) {
            SegmentHint.refuse(hints);
        }
        for (Hint hint : hints) {
            if (Binding.isOfOneTable(hint) && sources.stream().noneMatch(source -> names(hint, source))) {
                throw BindingRefusals.hintOfUnknownTable(hint, hint.arguments().get(0));
            }
        }
    }

    private static boolean names(Hint hint, FromSource source) {
        String name = hint.arguments().get(0);
        return source.isNamed(new Identifier(name, false, hint.position()))
                || (source instanceof FromSource.OfTable table
                        && StoredNames.shown(table.scope().table().name()).equalsIgnoreCase(name));
    }
}
