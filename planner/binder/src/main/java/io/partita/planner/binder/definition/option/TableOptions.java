package io.partita.planner.binder.definition.option;

import io.partita.engine.api.Capabilities;
import io.partita.engine.api.gate.GatedTables;
import io.partita.engine.api.table.PlacementOption;
import io.partita.parser.syntax.Expression.BooleanLiteral;
import io.partita.parser.syntax.Expression.StringLiteral;
import io.partita.parser.syntax.Statement.Option;
import io.partita.planner.binder.definition.sketch.Refusal;
import io.partita.planner.catalog.table.NameCase;
import io.partita.planner.catalog.table.Ordering;
import io.partita.planner.catalog.table.TableTraits;
import io.partita.planner.values.session.SessionOptions;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The options of WITH (…). */
public final class TableOptions {
    private static final List<Choice> CHOICES = List.of(
            new Choice("scan", TableTraits.SCAN_TAG, List.of("reject", "warn", "allow")),
            new Choice("columns", TableTraits.COLUMNS_TAG, List.of(TableTraits.OPEN, TableTraits.CLOSED)),
            new Choice("constraints", GatedTables.OPTION, List.of("sql", GatedTables.ALWAYS)),
            new Choice(TableTraits.WRITERS_OPTION, TableTraits.WRITERS_TAG, List.of("any", TableTraits.SQL)),
            new Choice(TableTraits.UNIQUE_INDEXES_OPTION, TableTraits.UNIQUE_INDEXES_TAG, List.of("true", "false")),
            new Choice(
                    PlacementOption.NAME,
                    PlacementOption.TAG,
                    Stream.of(PlacementOption.values())
                            .map(PlacementOption::text)
                            .toList()),
            new Choice(NameCase.OPTION, NameCase.TAG, List.of(NameCase.SENSITIVE.text(), NameCase.INSENSITIVE.text())));

    private TableOptions() {}

    /** The options that the schema record keeps: all but {@link OrderedOption}, {@link SwitchOptions} and {@link BillingOptions}. */
    public static Map<String, String> tags(List<Option> options, Capabilities store, SessionOptions session) {
        Map<String, String> tags = new HashMap<>();
        for (Option option : options) {
            String name = option.name().text().toLowerCase(Locale.ROOT);
            if (SwitchOptions.NAMES.contains(name)
                    || BillingOptions.NAMES.contains(name)
                    || name.equals(Ordering.OPTION)) {
                continue;
            }
            Choice choice = CHOICES.stream()
                    .filter(each -> each.name().equals(name))
                    .findFirst()
                    .orElseThrow(() -> Refusal.invalid(
                            "there is no table option " + name + "; there is "
                                    + CHOICES.stream().map(Choice::syntax).collect(Collectors.joining(", "))
                                    + ", ordered = true | false, stream = 'new_and_old' | 'new' | 'old' | 'keys' | 'off', ttl = column, pitr = true | false | days, and for capacity "
                                    + String.join(", ", BillingOptions.NAMES),
                            option.position()));
            if (name.equals("scan")) {
                session.requireAllowed(
                        SessionOptions.ScanPolicy.valueOf(choice.valueOf(option).toUpperCase(Locale.ROOT)),
                        option.position());
            }
            if (tags.put(choice.tag(), choice.valueOf(option)) != null) {
                throw Refusal.twice("option", option.name());
            } else if (GatedTables.ALWAYS.equals(tags.get(GatedTables.OPTION)) && !store.hasGate()) {
                throw Refusal.invalid(
                        "constraints = 'always' needs Partita's engine, because only that checks the writes of other clients; leave the option out, and find violations with CHECK TABLE",
                        option.position());
            } else if (name.equals(PlacementOption.NAME) && !store.hasGate()) {
                throw Refusal.invalid("placement needs Partita's engine; leave the option out", option.position());
            } else if (!TableTraits.indexesUniques(tags) && !store.hasGate()) {
                throw Refusal.invalid(
                        "unique_indexes = false needs Partita's engine, because only that writes guards for the rows of other clients; leave the option out",
                        option.position());
            }
        }
        return tags;
    }

    /** An option, the tag that stores it, and its possible values. */
    private record Choice(String name, String tag, List<String> values) {
        String syntax() {
            return name + " = '" + String.join("' | '", values) + "'";
        }

        String valueOf(Option option) {
            String value = option.value() instanceof StringLiteral literal
                    ? literal.value().toLowerCase(Locale.ROOT)
                    : option.value() instanceof BooleanLiteral truth ? String.valueOf(truth.value()) : "";
            if (values.contains(value)) {
                return value;
            }
            int last = values.size() - 1;
            throw Refusal.invalid(
                    name + " is '" + String.join("', '", values.subList(0, last)) + "' or '" + values.get(last) + "'",
                    option.value().position());
        }
    }
}
