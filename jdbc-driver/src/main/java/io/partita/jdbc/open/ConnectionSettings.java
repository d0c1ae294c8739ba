package io.partita.jdbc.open;

import io.partita.engine.api.scope.Databases;
import io.partita.engine.cache.CacheOptions;
import io.partita.jdbc.value.TypeMapping;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.values.session.SessionOptions.Dialect;
import io.partita.planner.values.session.SessionOptions.ScanPolicy;
import io.partita.planner.values.session.ThrottleOptions;
import io.partita.planner.values.session.TransactionOptions;
import io.partita.planner.values.session.WorkLimits;
import java.sql.SQLException;
import java.time.Duration;
import java.time.ZoneId;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** A checked value for every connection property. Immutable. */
public final class ConnectionSettings {
    /** The defaults of a dialect with {@link Meaning#STRICT_STATEMENTS}. */
    private static final Map<ConnectionProperty, String> STRICT =
            Map.of(ConnectionProperty.CONSISTENT_READS, "true", ConnectionProperty.WRITE_LOCKS, "true");

    public static final ConnectionSettings DEFAULT =
            new ConnectionSettings(new EnumMap<>(ConnectionProperty.class), () -> false);

    private final Dialect dialect;

    /** Only those that were set. */
    private final Map<ConnectionProperty, String> values;

    private final TypeMapping typeMapping;
    private final @Nullable ZoneId timeZone;
    private final long queryTimeout;

    private final BooleanSupplier isOnEngine;

    private ConnectionSettings(Map<ConnectionProperty, String> values, BooleanSupplier isOnEngine) {
        this.isOnEngine = isOnEngine;
        this.values = values;
        this.dialect = Dialect.valueOf(
                values.getOrDefault(ConnectionProperty.DIALECT, ConnectionProperty.DIALECT.defaultValue())
                        .toUpperCase(Locale.ROOT));
        this.typeMapping = new TypeMapping(
                text(ConnectionProperty.COMPLEX_TYPES).equals("native"),
                text(ConnectionProperty.NUMBER_TYPE).equals("numeric"),
                dialect);
        String zone = text(ConnectionProperty.TIME_ZONE);
        this.timeZone = zone.isEmpty() ? null : ZoneId.of(zone);
        this.queryTimeout = number(ConnectionProperty.QUERY_TIMEOUT);
    }

    public Dialect dialect() {
        return dialect;
    }

    /**
     * These settings with another value.
     *
     * @throws SQLException 22023 if the property has no such value
     */
    public ConnectionSettings with(ConnectionProperty property, String value) throws SQLException {
        Map<ConnectionProperty, String> changed = new EnumMap<>(values);
        changed.put(property, property.checked(value));
        return new ConnectionSettings(changed, isOnEngine);
    }

    /** These settings for a store, which is asked whether it is Partita's engine only if a default depends on that. */
    public ConnectionSettings on(BooleanSupplier isEngine) {
        return new ConnectionSettings(values, isEngine);
    }

    public String text(ConnectionProperty property) {
        String value = values.get(property);
        return value == null ? defaultOf(property) : value;
    }

    /** A cache serves no strong reads. Those cost twice the units, so the limit of scans doubles where they are only the default. */
    private String defaultOf(ConnectionProperty property) {
        boolean isStrict = dialect.has(Meaning.STRICT_STATEMENTS);
        if (isStrict && STRICT.containsKey(property)) {
            return STRICT.get(property);
        }
        return switch (property) {
            case WRITE_LOCKS -> String.valueOf(hasEngineDefaults());
            case CONSISTENT_READS -> String.valueOf(!is(ConnectionProperty.CACHE) && dialect.isSql());
            case SCAN_POLICY ->
                !isSet(ConnectionProperty.SCAN_LIMIT_UNITS) && hasEngineDefaults() ? "auto" : property.defaultValue();
            case SCAN_LIMIT_UNITS ->
                !isStrict && !isSet(ConnectionProperty.CONSISTENT_READS) && is(ConnectionProperty.CONSISTENT_READS)
                        ? String.valueOf(2 * Long.parseLong(property.defaultValue()))
                        : property.defaultValue();
            default -> property.defaultValue();
        };
    }

    private boolean hasEngineDefaults() {
        return dialect.isSql() && !text(ConnectionProperty.LIMITS).equals("amazon") && isOnEngine.getAsBoolean();
    }

    /** Whether a property was given a value, which may be its default. */
    public boolean isSet(ConnectionProperty property) {
        return values.containsKey(property);
    }

    /** The value of a property whose values are numbers. */
    public long number(ConnectionProperty property) {
        return Long.parseLong(text(property));
    }

    /** The value of a property whose values are true and false. */
    public boolean is(ConnectionProperty property) {
        return Boolean.parseBoolean(text(property));
    }

    /** In seconds, or 0 for none. */
    public long queryTimeout() {
        return queryTimeout;
    }

    /** What the stored names of the tables begin with, by the properties tablePrefix and database. */
    public String prefix() {
        return text(ConnectionProperty.TABLE_PREFIX) + Databases.prefixOf(text(ConnectionProperty.DATABASE));
    }

    public TypeMapping typeMapping() {
        return typeMapping;
    }

    /** The zone of the session: the one that was set, or else the one that this JVM has now. */
    public ZoneId timeZone() {
        return timeZone == null ? ZoneId.systemDefault() : timeZone;
    }

    /** The bounds of the cache, or null if there is none. */
    public @Nullable CacheOptions cache() {
        return is(ConnectionProperty.CACHE) ? cacheBounds() : null;
    }

    CacheOptions cacheBounds() {
        return new CacheOptions(
                number(ConnectionProperty.CACHE_BYTES),
                Duration.ofSeconds(number(ConnectionProperty.CACHE_ITEM_SECONDS)),
                Duration.ofSeconds(number(ConnectionProperty.CACHE_QUERY_SECONDS)),
                is(ConnectionProperty.CACHE_STREAMS));
    }

    /** What the query layer is told, in UTC. */
    public SessionOptions options() {
        return new SessionOptions(
                dialect,
                ScanPolicy.valueOf(text(ConnectionProperty.SCAN_POLICY).toUpperCase(Locale.ROOT)),
                number(ConnectionProperty.SCAN_LIMIT_UNITS),
                (int) number(ConnectionProperty.SCAN_PREVIEW_ITEMS),
                (int) number(ConnectionProperty.SCAN_SEGMENTS),
                number(ConnectionProperty.SCAN_UNITS_PER_SECOND),
                number(ConnectionProperty.MAX_READ_UNITS),
                is(ConnectionProperty.CONSISTENT_READS),
                number(ConnectionProperty.MAX_INTERMEDIATE_BYTES),
                text(ConnectionProperty.USER),
                SessionOptions.UnknownNames.valueOf(
                        text(ConnectionProperty.UNKNOWN_NAMES).toUpperCase(Locale.ROOT)),
                new TransactionOptions(
                        text(ConnectionProperty.LIMITS).equals("amazon"),
                        TransactionOptions.AtomicStatements.valueOf(
                                text(ConnectionProperty.ATOMIC_STATEMENTS).toUpperCase(Locale.ROOT)),
                        Duration.ofSeconds(number(ConnectionProperty.LOCK_TIMEOUT)),
                        Duration.ofSeconds(number(ConnectionProperty.SNAPSHOT_AGE)),
                        is(ConnectionProperty.WRITE_LOCKS)),
                is(ConnectionProperty.HIDE_EXPIRED),
                new ThrottleOptions(
                        is(ConnectionProperty.THROTTLE) ? retryPauses() : Duration.ZERO,
                        Duration.ofSeconds(number(ConnectionProperty.THROTTLE_TIMEOUT))),
                new WorkLimits(
                        number(ConnectionProperty.MAX_SPILL_BYTES),
                        (int) number(ConnectionProperty.MAX_RECURSION_DEPTH),
                        false,
                        0,
                        number(ConnectionProperty.MAX_WRITE_UNITS)),
                is(ConnectionProperty.PUSH_DOWN),
                true,
                false,
                List.of(),
                "");
    }

    /** About as long as the retries of a throttled request to an endpoint take. */
    private Duration retryPauses() {
        return Duration.ofMillis(Math.min(
                300 * ((1L << number(ConnectionProperty.RETRIES)) - 1),
                1000 * number(ConnectionProperty.REQUEST_TIMEOUT)));
    }

    /** A property that is set, and says more than how an endpoint is reached; or null. */
    public @Nullable ConnectionProperty beyondTheEndpoint() {
        Set<ConnectionProperty> ofConnections =
                EnumSet.range(ConnectionProperty.CACHE, ConnectionProperty.CACHE_QUERY_SECONDS);
        ofConnections.addAll(EnumSet.range(ConnectionProperty.MIRROR, ConnectionProperty.MIRROR_READ_RATE));
        Collections.addAll(
                ofConnections,
                ConnectionProperty.TABLE_PREFIX,
                ConnectionProperty.TEMPLATE,
                ConnectionProperty.DATABASE,
                ConnectionProperty.CACHE_STREAMS);
        return ConnectionProperty.listed().stream()
                .filter(property -> (!property.reachesStore() || ofConnections.contains(property))
                        && !text(property).equals(DEFAULT.text(property)))
                .findFirst()
                .orElse(null);
    }
}
