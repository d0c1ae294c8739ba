package io.partita.planner.values.function.text;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.request.SearchRequest;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.function.declaration.Inputs;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.PostgresqlSettings;
import io.partita.planner.values.session.SearchSettings;
import io.partita.planner.values.session.Setting;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Objects;

/** The results of VERSION() and CURRENT_SETTING(). */
public final class ServerFacts {
    private static final String BUILD = read();

    static final AttributeValue VERSION = AttributeValue.of(BUILD);

    /** Programs read PostgreSQL's release from its first two words. */
    public static final AttributeValue POSTGRESQL_VERSION =
            AttributeValue.of(PostgresqlSettings.PRODUCT + " " + PostgresqlSettings.VERSION + " (" + BUILD + ")");

    private ServerFacts() {}

    static AttributeValue setting(Inputs in) {
        String name = in.text(0).toLowerCase(Locale.ROOT);
        Execution execution = in.arguments().execution();
        if (execution != null && Setting.isOfProgram(name)) {
            String value = execution.settingCalls().stream()
                    .filter(call -> call.name().equals(name))
                    .map(call -> Objects.requireNonNullElse(call.value(), ""))
                    .reduce((earlier, later) -> later)
                    .orElse(execution.settings().get(name));
            if (name.equals(SearchSettings.CANDIDATES) && (value == null || value.isEmpty())) {
                return AttributeValue.of(String.valueOf(SearchRequest.USUAL_CANDIDATES));
            } else if (value != null) {
                return AttributeValue.of(value);
            }
        }
        for (Setting setting : Setting.listed().toList()) {
            if (setting.name().equalsIgnoreCase(in.text(0))) {
                return AttributeValue.of(setting.valueIn(in.arguments().execution()));
            }
        }
        if (in.has(1) && Truth.isTrue(in.value(1))) {
            return AttributeValue.nullValue();
        }
        throw new QueryException(
                QueryErrorCode.UNKNOWN_INDEX, "there is no setting " + in.text(0) + "; SHOW ALL lists them");
    }

    static AttributeValue backend(Inputs in) {
        Execution execution = in.arguments().execution();
        return AttributeValue.of(execution == null ? 0 : execution.session().number());
    }

    /** The build writes the version into a resource. */
    private static String read() {
        try (InputStream resource = ServerFacts.class.getResourceAsStream("version.txt")) {
            return new String(resource.readAllBytes(), StandardCharsets.UTF_8).strip();
        } catch (IOException unreadable) {
            throw new UncheckedIOException("the resource version.txt of the planner cannot be read", unreadable);
        }
    }
}
