package io.partita.planner.execute.inspect.explain;

import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.planner.execute.inspect.forecast.Forecast;
import io.partita.planner.model.catalog.SqlTable;
import io.partita.planner.model.expression.Arguments;
import io.partita.planner.model.expression.Scalar;
import io.partita.planner.model.expression.ScalarNames;
import io.partita.planner.model.expression.ScalarText;
import io.partita.planner.model.path.AccessPath;
import io.partita.planner.model.path.Candidate;
import io.partita.planner.model.path.QueryRange;
import io.partita.planner.model.path.RangeText;
import io.partita.planner.model.plan.TableAccess;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** One table access: its path with the values of this execution, what is pushed, what remains, and what it costs. */
final class AccessOutline {
    /** How many branches or values are spelled out; the rest are counted. */
    private static final int MAX_SHOWN = 8;

    private final Arguments arguments;
    private final ScalarNames names;
    private final Forecast forecast;

    AccessOutline(Arguments arguments, Forecast forecast) {
        this(arguments, forecast, List.of());
    }

    /**
     * Accesses of a join.
     *
     * @param lookedUp what the slots below zero stand for
     */
    AccessOutline(Arguments arguments, Forecast forecast, List<String> lookedUp) {
        this.forecast = forecast;
        this.arguments = arguments;
        this.names = new ScalarNames(null, List.of(), lookedUp);
    }

    Outline of(TableAccess access) {
        List<Outline.Detail> details = new ArrayList<>();
        if (access.filter() != null) {
            details.add(new Outline.Text("filter", text(access.filter())));
        }
        if (access.remainder() != null) {
            details.add(new Outline.Text("remainder", text(access.remainder())));
        }
        details.add(new Outline.Text(
                "projection",
                access.projection().isEmpty()
                        ? "all"
                        : access.projection().stream().map(Object::toString).collect(Collectors.joining(", "))));
        if (access.path() instanceof AccessPath.KeyRange range && range.rival() != null) {
            details.add(new Outline.Text(
                    "if few rows qualify", describe(range.rival().choice().path())));
        }
        if (access.consistent() != null) {
            details.add(new Outline.Text("consistent", String.valueOf(access.consistent())));
        }
        forecast.cost(access)
                .ifPresent(cost -> details.add(new Outline.Figures(
                        "estimate",
                        List.of(
                                Outline.Figure.units("readUnits", cost.units(), "read unit"),
                                new Outline.Figure("roundTrips", cost.roundTrips(), "round trip"),
                                Outline.Figure.rows(cost.rows())))));
        details.add(new Outline.Lines("considered", considered(access)));
        details.add(new Outline.Lines("advice", access.advice()));
        return new Outline(
                describe(access.path()),
                details,
                access.path() instanceof AccessPath.Union
                        ? access.parts().stream().map(this::of).toList()
                        : branches(access.path()));
    }

    private static List<String> considered(TableAccess access) {
        return access.considered().stream()
                .filter(candidate -> !candidate.verdict().equals("chosen"))
                .map(AccessOutline::describe)
                .toList();
    }

    private static String describe(Candidate candidate) {
        return candidate.description() + ": " + candidate.verdict();
    }

    private List<Outline> branches(AccessPath path) {
        if (!(path instanceof AccessPath.FanOut fanOut)) {
            return List.of();
        }
        List<Outline> shown = new ArrayList<>();
        fanOut.branches().stream().limit(MAX_SHOWN).forEach(branch -> shown.add(Outline.of(describe(branch))));
        int rest = fanOut.branches().size() - shown.size();
        if (rest > 0) {
            shown.add(Outline.of("and " + rest + " more"));
        }
        return shown;
    }

    private String describe(AccessPath path) {
        if (path instanceof AccessPath.KeyLookup lookup) {
            return "KeyLookup " + lookup.table().name() + " ("
                    + keyed(key(lookup.table(), null), lookup.partition(), lookup.sort()) + ")";
        } else if (path instanceof AccessPath.BatchKeyLookup lookup) {
            return "BatchKeyLookup " + lookup.table().name() + " (" + groups(lookup) + ")";
        } else if (path instanceof AccessPath.UniqueLookup lookup) {
            return "UniqueLookup " + lookup.table().name() + "."
                    + lookup.constraint().name() + " (" + values(lookup) + "), then the items";
        } else if (path instanceof AccessPath.KeyQuery query) {
            return "KeyQuery " + query.table().name() + range(query.table(), null, query.range(), query.ascending());
        } else if (path instanceof AccessPath.IndexQuery query) {
            return "IndexQuery " + query.table().name() + "." + query.index()
                    + range(query.table(), query.index(), query.range(), query.ascending())
                    + (query.fetchesItems() ? ", then the items" : "");
        } else if (path instanceof AccessPath.FanOut fanOut) {
            return "FanOut" + (fanOut.merged() ? ", merged" : "");
        } else if (path instanceof AccessPath.SegmentedScan scan) {
            return "SegmentedScan " + scan.table().name() + (scan.index() == null ? "" : "." + scan.index())
                    + (scan.segments() > 0 ? ", " + scan.segments() + " segments" : "")
                    + (scan.fetchesItems() ? ", then the items" : "");
        } else if (path instanceof AccessPath.KeyRange range) {
            return RangeText.of(range, this::text);
        } else if (path instanceof AccessPath.Union) {
            return "KeyUnion";
        } else if (path instanceof AccessPath.Nothing nothing) {
            return "Nothing (" + nothing.reason() + ")";
        }
        throw new IllegalArgumentException("no access path: " + path);
    }

    private String values(AccessPath.UniqueLookup lookup) {
        return IntStream.range(0, lookup.values().size())
                .mapToObj(i -> in(lookup.parts().get(i).text(), lookup.values().get(i)))
                .collect(Collectors.joining(", "));
    }

    private String groups(AccessPath.BatchKeyLookup lookup) {
        KeySchema key = key(lookup.table(), null);
        return lookup.groups().stream()
                .limit(MAX_SHOWN)
                .map(group -> in(key.partition().name(), group.partitions())
                        + (key.sort() == null ? "" : ", " + in(key.sort().name(), group.sorts())))
                .collect(Collectors.joining("; "));
    }

    private String in(String attribute, List<Scalar> values) {
        String shown = values.stream().limit(MAX_SHOWN).map(this::text).collect(Collectors.joining(", "));
        return attribute + " IN (" + shown
                + (values.size() > MAX_SHOWN ? ", and " + (values.size() - MAX_SHOWN) + " more" : "") + ")";
    }

    private String keyed(KeySchema key, Scalar partition, @Nullable Scalar sort) {
        String text = key.partition().name() + " = " + text(partition);
        return key.sort() == null || sort == null
                ? text
                : text + ", " + key.sort().name() + " = " + text(sort);
    }

    private String range(SqlTable table, @Nullable String index, QueryRange range, boolean ascending) {
        KeySchema key = key(table, index);
        StringBuilder text = new StringBuilder(" (").append(keyed(key, range.partition(), null));
        for (int i = 0; i < range.further().size(); i++) {
            text.append(", ")
                    .append(key.attributes().get(i + 1).name())
                    .append(" = ")
                    .append(text(range.further().get(i)));
        }
        KeyAttribute ranged = range.ranged(key);
        if (ranged != null && range.sort() != null) {
            text.append(", ").append(condition(ranged.name(), range.sort()));
        }
        return text.append(ascending ? ")" : ") descending").toString();
    }

    private String condition(String attribute, QueryRange.SortRange range) {
        if (range instanceof QueryRange.Compare compare) {
            return attribute + " " + compare.comparator().symbol() + " " + text(compare.value());
        } else if (range instanceof QueryRange.Between between) {
            return attribute + " BETWEEN " + text(between.low()) + " AND " + text(between.high());
        } else if (range instanceof QueryRange.Times times) {
            return times(attribute, times.low(), times.high());
        } else if (range instanceof QueryRange.BeginsWith beginsWith) {
            return "begins_with(" + attribute + ", " + text(beginsWith.prefix()) + ")";
        }
        throw new IllegalArgumentException("no sort key range: " + range);
    }

    private String times(String attribute, @Nullable Scalar low, @Nullable Scalar high) {
        if (low != null && high != null) {
            return low.equals(high)
                    ? attribute + " = " + text(low)
                    : attribute + " BETWEEN " + text(low) + " AND " + text(high);
        }
        return low == null ? attribute + " <= " + text(high) : attribute + " >= " + text(low);
    }

    private static KeySchema key(SqlTable table, @Nullable String index) {
        return index == null
                ? table.description().definition().key()
                : table.description()
                        .definition()
                        .index(index)
                        .map(IndexDefinition::key)
                        .orElseThrow();
    }

    private String text(Scalar scalar) {
        return ScalarText.of(scalar, arguments, names);
    }
}
