package io.partita.planner.catalog.table;

import io.partita.engine.api.table.TableDefinition;
import io.partita.parser.syntax.Identifier;
import java.util.Arrays;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Whether definitions can name a table or view in another case. Queries and writes always can. */
public enum NameCase {
    /** The name was created without quotes. */
    INSENSITIVE,
    /** The name was created in quotes, or through the protocol. */
    SENSITIVE,
    /** An older driver created the name with SQL, and did not record whether it had quotes. */
    UNRECORDED;

    /** The table option that overrides the quotes. */
    public static final String OPTION = "name_case";

    public static final String TAG = "partita." + OPTION;

    /** The rule of a name that is created with this spelling. */
    public static NameCase of(Identifier name) {
        return name.quoted() ? SENSITIVE : INSENSITIVE;
    }

    public static NameCase of(TableDefinition table) {
        NameCase recorded = parse(table.tags().get(TAG));
        return recorded == UNRECORDED && !TableTraits.declaresKey(table) ? SENSITIVE : recorded;
    }

    public static NameCase parse(@Nullable String text) {
        return Arrays.stream(values())
                .filter(each -> each.text().equals(text))
                .findFirst()
                .orElse(UNRECORDED);
    }

    /** The stored form, which is also the value of the option. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
