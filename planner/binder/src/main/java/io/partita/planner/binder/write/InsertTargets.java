package io.partita.planner.binder.write;

import io.partita.engine.api.table.ColumnDefinition;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Query;
import io.partita.planner.binder.bound.OpenStar;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.catalog.table.Column;
import io.partita.planner.catalog.table.DefinitionText;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.WritePlan;
import io.partita.planner.values.session.Execution.Warning;
import io.partita.planner.values.type.ColumnDescription;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Decides where the columns of INSERT … SELECT go if the statement lists none: into the attributes of their names, or into
 * the declared columns by position. A SQL table always takes them by position. The sampled attributes of a star keep their names.
 */
final class InsertTargets {
    private static final Pattern NAME = Pattern.compile("[\\p{L}_][\\p{L}\\p{N}_$]*");

    /** Expressions whose text looks like a name. */
    private static final Pattern VALUE_KEYWORD =
            Pattern.compile("(?i)NULL|MISSING|TRUE|FALSE|CURRENT_DATE|(CURRENT_|LOCAL)TIME(STAMP)?");

    private final Binding binding;
    private final WritePlan.Put put;
    private final SqlTable table;
    private final List<String> declared;
    private final Query query;

    InsertTargets(Binding binding, WritePlan.Put put, Query query) {
        this.binding = binding;
        this.put = put;
        this.table = put.table();
        this.declared = table.description().definition().columns().stream()
                .map(ColumnDefinition::name)
                .toList();
        this.query = query;
    }

    /** One attribute for each column. */
    List<String> of(List<ColumnDescription> columns, @Nullable OpenStar star) {
        Set<String> sampled = star == null ? Set.of() : star.sampled();
        List<ColumnDescription> fixed = columns.stream()
                .filter(column -> !sampled.contains(column.label()))
                .toList();
        List<String> byName = columns.stream()
                .map(column -> find(column).map(Column::name).orElse(column.label()))
                .toList();
        boolean isByPosition = table.isSqlTable();
        if (!isByPosition && goesByName(fixed, byName, star != null)) {
            warnIfPositionsDiffer(fixed, star != null);
            return byName;
        } else if (fixed.size() > declared.size()) {
            throw BindingRefusals.invalid(
                    "the query has " + fixed.size() + " columns, and table \"" + table.name() + "\" declares "
                            + declared.size() + "; list the attributes: INSERT INTO "
                            + DefinitionText.name(table.name()) + " (a, b) SELECT …",
                    query.position());
        } else if (!isByPosition) {
            warnIfNamesDiffer(fixed, byName);
        }
        List<String> attributes = new ArrayList<>();
        Iterator<String> next = declared.iterator();
        for (int i = 0; i < columns.size(); i++) {
            attributes.add(sampled.contains(columns.get(i).label()) ? byName.get(i) : next.next());
        }
        return attributes;
    }

    private boolean goesByName(List<ColumnDescription> fixed, List<String> byName, boolean isStar) {
        if (!fitsByName(byName)) {
            // If neither way fits, the error about the names is the more helpful one.
            return fixed.size() != declared.size();
        } else if (fixed.stream().allMatch(column -> find(column).isPresent())) {
            return true;
        }
        return isStar
                || (areNames(fixed)
                        && (fixed.size() != declared.size() || misplaced(fixed).isPresent()));
    }

    private boolean fitsByName(List<String> byName) {
        return Set.copyOf(byName).size() == byName.size()
                && table.primaryKey().stream()
                        .allMatch(key -> byName.contains(key) || put.defaults().fills(key));
    }

    /** For a document table, positions mean something only if the query spells out as many columns as it declares. */
    private void warnIfPositionsDiffer(List<ColumnDescription> fixed, boolean isStar) {
        if (!isStar && fixed.size() == declared.size()) {
            IntStream.range(0, fixed.size())
                    .filter(place -> !isInPlace(fixed, place))
                    .findFirst()
                    .ifPresent(place -> warn("by name, so \"" + fixed.get(place).label() + "\" does not fill \""
                            + declared.get(place) + "\""));
        }
    }

    /** A name that the table lacks counts only where the query could have been meant by name. */
    private void warnIfNamesDiffer(List<ColumnDescription> fixed, List<String> byName) {
        boolean mayMeanNames = fitsByName(byName) && byName.stream().anyMatch(declared::contains);
        IntStream renamed = IntStream.range(0, fixed.size())
                .filter(place -> mayMeanNames && !isInPlace(fixed, place) && hasChosenName(fixed.get(place)));
        IntStream.concat(misplaced(fixed).stream(), renamed)
                .findFirst()
                .ifPresent(place -> warn(
                        "by position, so \"" + fixed.get(place).label() + "\" fills \"" + declared.get(place) + "\""));
    }

    private void warn(String matching) {
        binding.warnings()
                .add(new Warning(
                        Warning.UNKNOWN_NAME,
                        "the columns of the query go " + matching
                                + "; list the columns after the table to choose others"));
    }

    private boolean isInPlace(List<ColumnDescription> fixed, int place) {
        return find(fixed.get(place)).map(Column::name).equals(Optional.of(declared.get(place)));
    }

    private boolean hasChosenName(ColumnDescription column) {
        return areNames(List.of(column))
                && !VALUE_KEYWORD.matcher(column.label()).matches();
    }

    /** The first column that has the name of a declared column at another position. */
    private OptionalInt misplaced(List<ColumnDescription> fixed) {
        return IntStream.range(0, fixed.size())
                .filter(place -> find(fixed.get(place))
                        .map(column -> declared.indexOf(column.name()))
                        .filter(own -> own >= 0 && own != place)
                        .isPresent())
                .findFirst();
    }

    /** Whether no label is merely the text of an expression. */
    private boolean areNames(List<ColumnDescription> columns) {
        Set<String> aliases = new HashSet<>();
        if (query.body() instanceof Query.Select select) {
            for (Query.SelectItem item : select.items()) {
                if (item instanceof Query.Output output) {
                    output.alias().ifPresent(alias -> aliases.add(alias.text()));
                }
            }
        }
        return columns.stream()
                .allMatch(column -> column.attribute() != null
                        || aliases.contains(column.label())
                        || NAME.matcher(column.label()).matches());
    }

    private Optional<Column> find(ColumnDescription column) {
        return binding.names().find(table, new Identifier(column.label(), false, query.position()));
    }
}
