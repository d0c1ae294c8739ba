package io.partita.planner.bind.definition;

import io.partita.engine.api.scope.Databases;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Statement;
import io.partita.planner.bind.context.Binding;
import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.plan.Plan;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Binds CREATE DATABASE. */
final class DatabaseBinder {
    /** For each option, the values that ask for what every database is. */
    private static final Map<String, String> GIVEN = Map.of(
            "encoding",
            "utf-?8|unicode",
            "template",
            "template[01]",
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
        create.options().forEach(option -> check(option, binding));
        return new Plan.CreatingDatabase(name, create.ifNotExists());
    }

    private static void check(Statement.Option option, Binding binding) {
        String name = option.name().text().toLowerCase(Locale.ROOT);
        String value = ((Expression.StringLiteral) option.value()).value().toLowerCase(Locale.ROOT);
        if (name.equals("owner")) {
            binding.warnWithoutEffect("OWNER", "policies decide what a user may do; see 'partita policy'");
        } else if (OF_LOCALE.contains(name)) {
            if (!value.matches("(c|posix|libc)(\\..*)?")) {
                binding.warnWithoutEffect(option.name().text(), "text is ordered by its bytes");
            }
        } else if (!GIVEN.containsKey(name) || !value.matches("default|" + GIVEN.get(name))) {
            throw new QueryException(
                    QueryErrorCode.NOT_SUPPORTED,
                    name + " = " + value
                            + " is not supported; a new database is empty and has the encoding UTF8, and 'partita copy' fills it from another one",
                    option.position());
        }
    }
}
