package io.partita.planner.binder;

import io.partita.parser.StatementParser;
import io.partita.parser.SyntaxException;
import io.partita.parser.syntax.Statement;
import io.partita.planner.binder.bound.BoundStatement;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.binder.context.Literals;
import io.partita.planner.binder.query.CatalogResults;
import io.partita.planner.plans.Plan;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.session.RemovedSettings;
import io.partita.planner.values.session.Setting;
import io.partita.planner.values.session.SettingChange;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Binds the statements about settings and cursors, and DO. */
record SessionBinder(Binding binding) {
    /** The listings of SHOW that are queries of the catalog. */
    private static final Map<String, String> LISTINGS = Map.of(
            "databases", "SELECT datname AS database_name FROM pg_catalog.pg_database ORDER BY 1",
            "sessions", """
            SELECT pid AS session_id, node, usename AS user_name, datname AS database_name, application_name AS application, client_addr AS client,
                state, state_change AS since, xact_start AS transaction_start, blocked_by, awaited, query AS statement
            FROM pg_catalog.pg_stat_activity ORDER BY backend_start, pid""",
            "locks",
                    "SELECT pid AS session_id, node, datname AS database_name, object, mode, granted FROM pg_catalog.pg_locks ORDER BY granted, pid, object",
            "statements", """
            SELECT query AS statement, usename AS user_name, datname AS database_name, SUM(calls) AS calls, SUM(failures) AS failures,
                ROUND(CAST(SUM(total_exec_time) AS DECIMAL), 3) AS total_ms, MAX(max_exec_time) AS max_ms, SUM("rows") AS "rows", SUM(items_read) AS items_read,
                SUM(read_units) AS read_units, SUM(write_units) AS write_units
            FROM pg_catalog.pg_stat_statements GROUP BY query, usename, datname ORDER BY total_ms DESC""");

    /** Returns null for any other statement. */
    @Nullable
    BoundStatement bind(Statement statement) {
        if (statement instanceof Statement.SetSettings set) {
            return new BoundStatement.Planned(set(set));
        } else if (statement instanceof Statement.Do block) {
            return new BoundStatement.Planned(block(block));
        } else if (statement instanceof Statement.ShowSetting show
                && show.name()
                        .filter(name -> name.startsWith(Setting.PROPERTY) && inForce(name) == null)
                        .isEmpty()) {
            String query = show.name()
                    .map(this::queryOf)
                    .orElse(
                            "SELECT name AS \"name\", setting AS \"setting\", short_desc AS \"description\" FROM pg_catalog.pg_settings");
            return CatalogResults.bind(
                    ((Statement.QueryStatement) StatementParser.parse(query)).query(),
                    new Binding(query, binding.catalog(), binding.options(), binding.parameters(), Literals.FIXED));
        }
        boolean isOfPort = statement instanceof Statement.ShowSetting
                || statement instanceof Statement.DeclareCursor
                || statement instanceof Statement.FetchCursor
                || statement instanceof Statement.Discard;
        return isOfPort ? new BoundStatement.Planned(new Plan.OfPort(statement)) : null;
    }

    private Plan block(Statement.Do block) {
        try {
            return new Plan.RunningBlock(StatementParser.parseBlock(block));
        } catch (SyntaxException malformed) {
            throw QueryException.of(
                    malformed.isUnsupported() ? QueryErrorCode.NOT_SUPPORTED : QueryErrorCode.SYNTAX,
                    malformed.getMessage(),
                    malformed);
        }
    }

    private Plan set(Statement.SetSettings set) {
        try {
            return new Plan.ChangingSettings(
                    set.values().stream()
                            .map(each -> SettingChange.of(
                                    each.name(), each.value().orElse(null), binding.options(), binding.warnings()::add))
                            .toList(),
                    set.isLocal(),
                    binding.text()
                            .substring(
                                    set.position().offset(),
                                    set.position().offset() + set.position().length()));
        } catch (QueryException refused) {
            throw BindingRefusals.at(refused, set.position());
        }
    }

    /** Returns null for any setting but these two, under which a plan is cached. */
    private @Nullable String inForce(String name) {
        return switch (name) {
            case "edition", Setting.EDITION -> RemovedSettings.EDITION;
            case "dialect", Setting.PROPERTY + "dialect" ->
                binding.options().dialect().name().toLowerCase(Locale.ROOT);
            default -> null;
        };
    }

    private String queryOf(String name) {
        if (inForce(name) != null) {
            return "SELECT '" + inForce(name) + "' AS \"" + name + "\"";
        } else if (LISTINGS.containsKey(name)) {
            return LISTINGS.get(name);
        } else if (!Setting.isOfProgram(name)
                && Setting.listed().noneMatch(setting -> setting.name().equalsIgnoreCase(name))) {
            throw new QueryException(
                    QueryErrorCode.UNKNOWN_INDEX, "there is no setting " + name + "; SHOW ALL lists them");
        }
        boolean isZone = name.equalsIgnoreCase(Setting.TIME_ZONE);
        String value = isZone && !binding.has(Meaning.POSTGRESQL_TIMES)
                ? "CURRENT_TIMEZONE()"
                : "CURRENT_SETTING('" + name + "')";
        return "SELECT " + value + " AS \"" + (isZone ? Setting.TIME_ZONE : name) + "\"";
    }
}
