package io.partita.planner.catalog.names;

import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeType;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.planner.catalog.constraint.RuleText;
import io.partita.planner.catalog.sample.MemberNames;
import io.partita.planner.catalog.sample.TableSamples;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.values.type.SqlType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The names within maps that one statement uses, and that the sample lacks. For one thread. */
final class MemberSlips {
    private static final int MOST_CHECKED = 100;

    private final TableSamples samples;
    private final SessionOptions options;
    private final List<UnsampledName> slips = new ArrayList<>();
    private final Map<String, SqlTable> tables = new LinkedHashMap<>();
    private final List<Path> assigned = new ArrayList<>();
    private int checked;
    /** The slips from this place on belong to the path that was checked last. */
    private int firstOfLast;

    MemberSlips(TableSamples samples, SessionOptions options) {
        this.samples = samples;
        this.options = options;
    }

    /**
     * The JSON of a SQL table has PostgreSQL's rules, which know no typos.
     *
     * @param readsText whether the path also leads into JSON text, as an arrow does
     */
    void check(
            SqlTable table,
            Path path,
            Position written,
            UnsampledName.Use use,
            boolean readsText,
            Predicate<String> isDeliberate) {
        firstOfLast = slips.size();
        if (path.isTopLevel() && use == UnsampledName.Use.ASSIGNED && isUnsampled(table, path)) {
            assigned.add(path);
        }
        if (path.isTopLevel()
                || !options.dialect().isSql()
                || table.column(path.attribute())
                        .filter(column -> column.type() == SqlType.JSON)
                        .isPresent()
                || ++checked > MOST_CHECKED) {
            return;
        }
        samples.recent(table, false);
        MemberNames seen = samples.memberNames(table).within(path.attribute());
        MemberNames ofText = table.isSqlTable() || seen.types().contains(AttributeType.M)
                ? MemberNames.NONE
                : samples.membersOfText(table, path.attribute());
        if (ofText.types().contains(AttributeType.M) && path.steps().get(0) instanceof Path.Name first) {
            if (!readsText && use == UnsampledName.Use.READ) {
                throw new QueryException(
                        QueryErrorCode.TYPE_MISMATCH,
                        "\"" + path.attribute() + "\" holds JSON as text, which only an arrow enters; write "
                                + RuleText.ofName(path.attribute()) + " ->> '"
                                + first.name().replace("'", "''") + "'",
                        written);
            }
            seen = ofText;
        }
        // A declaration allows any member but a likely typo. Items outside the sample may have a map that it lacks.
        boolean mayBeUnknown = table.column(path.attribute()).isEmpty()
                && (!seen.types().isEmpty() || !(samples.isWhole(table) || samples.isDenied(table.name())));
        if (use == UnsampledName.Use.ASSIGNED) {
            assigned.add(path);
        }
        for (int place = 0; place < path.steps().size(); place++) {
            if (path.steps().get(place) instanceof Path.Name step) {
                List<String> known = seen.names();
                Optional<String> intended =
                        known.contains(step.name()) ? Optional.empty() : Misspellings.intended(step.name(), known);
                boolean isUnknown = mayBeUnknown && !known.contains(step.name());
                mayBeUnknown &= !isUnknown;
                if (intended.isPresent() || isUnknown) {
                    tables.put(table.name(), table);
                    slips.add(new UnsampledName(
                            new Identifier(step.name(), false, written),
                            new Path(path.attribute(), path.steps().subList(0, place + 1)),
                            List.of(table.name()),
                            use,
                            intended.orElse(null),
                            intended.isPresent(),
                            false,
                            false,
                            isDeliberate.test(step.name())));
                }
            }
            seen = seen.after(path.steps().get(place));
        }
    }

    private boolean isUnsampled(SqlTable table, Path path) {
        return table.column(path.attribute()).isEmpty()
                && samples.memberNames(table).within(path.attribute()).types().isEmpty();
    }

    /** Records that the path that was checked last is tested for existence, if it begins with this name. */
    void tested(String attribute) {
        List<Path> last = slips.subList(firstOfLast, slips.size()).stream()
                .map(UnsampledName::path)
                .filter(path -> path.attribute().equalsIgnoreCase(attribute))
                .toList();
        slips.replaceAll(slip -> last.contains(slip.path()) ? slip.tested() : slip);
    }

    /** The tables whose next sample may show that a name is right. */
    Collection<SqlTable> tables() {
        return tables.values();
    }

    /** The names to look for in the items that the statement reads. */
    Stream<UnsampledName> checked() {
        return slips.stream().filter(name -> name.isSlip() || (name.endangersData() && !name.isAmong(assigned)));
    }

    /** The members and the unsampled attributes that the statement assigns. */
    List<Path> assigned() {
        return assigned;
    }
}
