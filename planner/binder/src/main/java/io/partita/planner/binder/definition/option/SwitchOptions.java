package io.partita.planner.binder.definition.option;

import io.partita.engine.api.backup.RecoveryWindow;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.table.StreamSettings;
import io.partita.engine.api.table.StreamView;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TimeToLive;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Statement.Option;
import io.partita.planner.binder.definition.sketch.Refusal;
import io.partita.planner.catalog.table.DefinitionText;
import io.partita.planner.catalog.table.NameMatch;
import io.partita.planner.catalog.table.TableTraits;
import io.partita.planner.plans.CapacityPlan;
import io.partita.planner.plans.TableSwitches;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The options {@code stream}, {@code ttl} and {@code pitr}. */
public final class SwitchOptions {
    private static final String STREAM = "stream";
    private static final String TTL = "ttl";
    private static final String PITR = "pitr";
    static final Set<String> NAMES = Set.of(STREAM, TTL, PITR);

    private SwitchOptions() {}

    /**
     * What some options of a table say about them.
     *
     * @param table as the statement leaves it
     */
    public static TableSwitches bind(List<Option> options, TableDefinition table) {
        Map<String, Expression> values = new HashMap<>();
        for (Option option : options) {
            String name = option.name().text().toLowerCase(Locale.ROOT);
            if (NAMES.contains(name) && values.put(name, option.value()) != null) {
                throw Refusal.twice("option", option.name());
            }
        }
        return new TableSwitches(
                values.containsKey(STREAM) ? StreamSettings.of(view(values.get(STREAM))) : null,
                values.containsKey(TTL) ? new TimeToLive(attribute(values.get(TTL), table), Instant.EPOCH) : null,
                values.containsKey(PITR) ? days(values.get(PITR)) : null,
                CapacityPlan.NONE);
    }

    private static int days(Expression value) {
        Identifier name = name(value);
        String text = value instanceof Expression.BooleanLiteral flag
                ? String.valueOf(flag.value())
                : value instanceof Expression.NumberLiteral number
                        ? number.value().toString()
                        : name == null ? "" : name.text().toLowerCase(Locale.ROOT);
        if (text.equals("true") || text.equals("on")) {
            return RecoveryWindow.MOST_DAYS;
        } else if (text.equals("false") || text.equals("off") || value instanceof Expression.NullLiteral) {
            return 0;
        } else if (text.matches("[1-9][0-9]?") && Integer.parseInt(text) <= RecoveryWindow.MOST_DAYS) {
            return Integer.parseInt(text);
        }
        throw Refusal.invalid(
                "pitr is true, false, or a number of days from 1 to " + RecoveryWindow.MOST_DAYS, value.position());
    }

    /** The name that a value is, with or without quotes, or null. */
    static @Nullable Identifier name(Expression value) {
        if (value instanceof Expression.StringLiteral text) {
            return new Identifier(text.value(), true, text.position());
        }
        return value instanceof Expression.PathExpression path && path.steps().isEmpty() ? path.root() : null;
    }

    private static @Nullable StreamView view(Expression value) {
        Identifier name = name(value);
        String text = value instanceof Expression.NullLiteral ? "off" : name == null ? "" : name.text();
        for (StreamView view : StreamView.values()) {
            if (text.equalsIgnoreCase(view.name()) || text.equalsIgnoreCase(DefinitionText.option(view))) {
                return view;
            }
        }
        if (!text.equalsIgnoreCase("off")) {
            throw Refusal.invalid("stream is 'new_and_old', 'new', 'old', 'keys' or 'off'", value.position());
        }
        return null;
    }

    private static @Nullable String attribute(Expression value, TableDefinition table) {
        Identifier name = name(value);
        if (value instanceof Expression.NullLiteral) {
            return null;
        } else if (name == null || name.text().isEmpty()) {
            throw Refusal.invalid("ttl is the name of a column, or NULL for none", value.position());
        }
        Map<String, AttributeType> types = new HashMap<>();
        table.columns().forEach(column -> types.put(column.name(), column.type()));
        table.key().attributes().forEach(key -> types.put(key.name(), key.type()));
        String found = NameMatch.of(name, types.keySet()).found();
        if (found == null && TableTraits.isSqlTable(table)) {
            throw new QueryException(
                    QueryErrorCode.UNKNOWN_COLUMN,
                    "table " + table.name() + " declares no column " + name.text() + "; declare it as BIGINT",
                    value.position());
        } else if (found != null && types.get(found) != AttributeType.N) {
            throw Refusal.invalid(
                    "no row would expire by " + found + ", because it is stored as a "
                            + types.get(found).words()
                            + "; ttl needs a number of seconds since 1970, such as a BIGINT column",
                    value.position());
        }
        return found == null ? name.text() : found;
    }
}
