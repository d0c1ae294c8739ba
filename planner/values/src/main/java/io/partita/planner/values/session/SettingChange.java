package io.partita.planner.values.session;

import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import java.time.ZoneId;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A checked value for a setting.
 *
 * @param value normalized, or null for the value with which the session began
 */
public record SettingChange(Setting setting, @Nullable String value) {
    /**
     * Checks what SET or a client's first message asks for.
     *
     * @throws QueryException if there is no such setting, or it does not take the value
     */
    public static SettingChange of(
            String name, @Nullable String value, SessionOptions options, Consumer<Execution.Warning> warnings) {
        RemovedSettings.refuse(name);
        Setting setting = Setting.named(name)
                .orElseThrow(() -> refusal(
                        QueryErrorCode.UNKNOWN_INDEX,
                        "there is no setting " + name
                                + "; SHOW ALL lists them. Properties are set in the URL of the connection",
                        options));
        if (setting.effect() == Setting.Effect.CONSTANT) {
            throw refusal(QueryErrorCode.INVALID_VALUE, name + " cannot be changed", options);
        } else if (value == null) {
            return new SettingChange(setting, null);
        } else if (setting.name().equals(Setting.EDITION)) {
            RemovedSettings.requireEdition(value);
        } else if (!setting.takes(value)) {
            throw setting.effect() == Setting.Effect.NONE
                    ? refusal(QueryErrorCode.NOT_SUPPORTED, setting.advice(), options)
                    : refusal(QueryErrorCode.INVALID_VALUE, name + " takes " + setting.advice(), options);
        }
        SearchSettings.warning(name, value)
                .ifPresent(text -> warnings.accept(new Execution.Warning(Execution.Warning.WITHOUT_EFFECT, text)));
        return new SettingChange(
                setting,
                setting.name().equals(Setting.TIME_ZONE)
                        ? SessionZones.read(value, options).getId()
                        : setting.normalized(value));
    }

    /** Refuses a value that would change results, and on which only PostgreSQL's port acts. */
    public void requireNoPort(SessionOptions options) {
        if (setting.name().equals(Setting.INTERVAL_STYLE) && !setting.holdsAnyway(value)) {
            throw refusal(
                    QueryErrorCode.INVALID_VALUE,
                    "intervalstyle takes " + value + " only on PostgreSQL's port; here, spell an interval with TO_CHAR",
                    options);
        }
    }

    /** The new value as SET_CONFIG answers it. */
    public String shown(SessionOptions options) {
        if (value == null) {
            return setting.initial();
        }
        return setting.name().equals(Setting.TIME_ZONE) ? SessionZones.text(ZoneId.of(value), options) : value;
    }

    /** The dialect sql keeps the code with which its releases refuse these. */
    private static QueryException refusal(QueryErrorCode code, String message, SessionOptions options) {
        return new QueryException(options.has(Meaning.POSTGRESQL_STATES) ? code : QueryErrorCode.SYNTAX, message);
    }
}
