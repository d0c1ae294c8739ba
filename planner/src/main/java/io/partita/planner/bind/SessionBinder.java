package io.partita.planner.bind;

import io.partita.parser.StatementParser;
import io.partita.parser.syntax.Statement;
import io.partita.planner.bind.bound.BoundStatement;
import io.partita.planner.bind.context.Binding;
import io.partita.planner.bind.context.BindingRefusals;
import io.partita.planner.bind.query.CatalogResults;
import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.plan.Plan;
import io.partita.planner.model.session.Meaning;
import io.partita.planner.model.session.Setting;
import io.partita.planner.model.session.SettingChange;
import org.jspecify.annotations.Nullable;

/** Binds the statements about settings and cursors. */
record SessionBinder(Binding binding) {
    /** Returns null for any other statement. */
    @Nullable
    BoundStatement bind(Statement statement) {
        if (statement instanceof Statement.SetSettings set) {
            return new BoundStatement.Planned(set(set));
        } else if (statement instanceof Statement.ShowSetting show
                && !show.name().orElse("").startsWith(Setting.PROPERTY)) {
            String query = show.name()
                    .map(this::queryOf)
                    .orElse(
                            "SELECT name AS \"name\", setting AS \"setting\", short_desc AS \"description\" FROM pg_catalog.pg_settings");
            return CatalogResults.bind(
                    ((Statement.QueryStatement) StatementParser.parse(query)).query(), binding.fixed());
        }
        boolean isOfPort = statement instanceof Statement.ShowSetting
                || statement instanceof Statement.SetFromParameter
                || statement instanceof Statement.DeclareCursor
                || statement instanceof Statement.FetchCursor
                || statement instanceof Statement.Discard;
        return isOfPort ? new BoundStatement.Planned(new Plan.OfPort(statement)) : null;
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

    private String queryOf(String name) {
        if (Setting.listed().noneMatch(setting -> setting.name().equalsIgnoreCase(name))) {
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
