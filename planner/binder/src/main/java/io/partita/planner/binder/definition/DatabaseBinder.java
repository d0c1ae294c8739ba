package io.partita.planner.binder.definition;

import io.partita.engine.api.DatabaseSettings;
import io.partita.engine.api.scope.Databases;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Statement;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.definition.sketch.Refusal;
import io.partita.planner.plans.Plan;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.RemovedSettings;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.values.session.SessionZones;
import io.partita.planner.values.session.Setting;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Binds CREATE DATABASE and ALTER DATABASE. */
final class DatabaseBinder {
    /** For each option, the values that ask for what every database is. */
    private static final Map<String, String> GIVEN = Map.of(
            "encoding",
            "utf-?8|unicode",
            "connection",
            "-1",
            "allow_connections",
            "true",
            "is_template",
            "false",
            "tablespace",
            "pg_default");

    private static final Set<String> OF_LOCALE = Set.of("locale", "lc_collate", "lc_ctype", "locale_provider");

    private DatabaseBinder() {}

    static Plan create(Statement.CreateDatabase create, Binding binding) {
        String name = create.database().folded().text();
        if (!Databases.isName(name)) {
            throw Refusal.invalid(Databases.NAME_RULE, create.database().position());
        }
        String template = null;
        for (Statement.Option option : create.options()) {
            if (!option.name().text().equalsIgnoreCase("template")) {
                check(option, binding);
            } else if (!valueOf(option).matches("(?i)default|template[01]")) {
                template = valueOf(option);
            }
        }
        return new Plan.CreatingDatabase(name, create.ifNotExists(), template);
    }

    static Plan alter(Statement.AlterDatabase alter, Binding binding) {
        alter.setting().map(Statement.SettingValue::name).ifPresent(RemovedSettings::refuse);
        Optional<Statement.SettingValue> edition =
                alter.setting().filter(setting -> isCalled(setting.name(), "edition"));
        edition.flatMap(Statement.SettingValue::value).ifPresent(RemovedSettings::requireEdition);
        List<String> names = alter.setting()
                .map(setting -> edition.isPresent() ? List.<String>of() : List.of(property(setting.name(), alter)))
                .orElse(DatabaseSettings.NAMES);
        return new Plan.AlteringDatabase(
                alter.database().orElseGet(() -> binding.catalog().databases().current()),
                alter.database().isEmpty(),
                names,
                alter.setting()
                        .filter(setting -> edition.isEmpty())
                        .flatMap(Statement.SettingValue::value)
                        .map(value -> checked(names.get(0), value, binding))
                        .orElse(null));
    }

    private static boolean isCalled(String setting, String name) {
        String plain = setting.replace("_", "");
        return plain.equalsIgnoreCase(name) || plain.equalsIgnoreCase(Setting.PROPERTY + name);
    }

    private static String property(String setting, Statement.AlterDatabase alter) {
        return DatabaseSettings.NAMES.stream()
                .filter(name -> isCalled(setting, name))
                .findFirst()
                .orElseThrow(() -> new QueryException(
                        QueryErrorCode.NOT_SUPPORTED,
                        "a database stores only dialect and timezone; give " + setting + " to each connection",
                        alter.position()));
    }

    private static String checked(String property, String value, Binding binding) {
        if (property.equals(DatabaseSettings.TIME_ZONE)) {
            return SessionZones.read(value, binding.options()).getId();
        }
        List<String> choices = Stream.of(SessionOptions.Dialect.values())
                .map(dialect -> dialect.name().toLowerCase(Locale.ROOT))
                .toList();
        return choices.stream()
                .filter(value.strip()::equalsIgnoreCase)
                .findFirst()
                .orElseThrow(() -> new QueryException(
                        QueryErrorCode.INVALID_VALUE,
                        "there is no " + property + " '" + value + "'; use " + String.join(" or ", choices)));
    }

    private static String valueOf(Statement.Option option) {
        return ((Expression.StringLiteral) option.value()).value();
    }

    private static void check(Statement.Option option, Binding binding) {
        String name = option.name().text().toLowerCase(Locale.ROOT);
        String value = valueOf(option).toLowerCase(Locale.ROOT);
        if (name.equals("owner")) {
            binding.warnWithoutEffect("OWNER", "policies decide what a user may do; see 'partita policy'");
        } else if (OF_LOCALE.contains(name)) {
            if (!value.matches("(c|posix|libc)(\\..*)?")) {
                binding.warnWithoutEffect(option.name().text(), "text is ordered by its bytes");
            }
        } else if (!GIVEN.containsKey(name) || !value.matches("default|" + GIVEN.get(name))) {
            throw new QueryException(
                    QueryErrorCode.NOT_SUPPORTED,
                    name + " = " + value + " is not supported; leave the option out",
                    option.position());
        }
    }
}
