package io.partita.jdbc.open;

import io.partita.engine.api.MirrorSource;
import io.partita.engine.api.StoreLocation;
import io.partita.engine.api.scope.Databases;
import io.partita.engine.cache.CacheOptions;
import io.partita.jdbc.error.SqlErrors;
import io.partita.jdbc.error.SqlState;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.RemovedSettings;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.values.session.WorkLimits;
import java.sql.SQLException;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Everything that can be set in a URL, in the properties of a connection, and on a data source. */
public enum ConnectionProperty {
    DIALECT(
            "dialect",
            "sql",
            "sql|partiql|postgresql",
            "Whose rules apply where SQL, DynamoDB's PartiQL and PostgreSQL differ, for instance about absent attributes and division."),
    /** It has no effect, and the driver does not list it. */
    EDITION(
            "edition",
            RemovedSettings.EDITION,
            RemovedSettings.EDITION,
            "Statements have one meaning, which release 0.6.0 calls edition 3."),
    UNKNOWN_NAMES(
            "unknownNames",
            "auto",
            "auto|error",
            "What happens to a name that no column and no item has: auto refuses it where it would do damage or is likely a mistake,"
                    + " error always does."),
    SCAN_POLICY(
            "scanPolicy",
            "reject",
            "reject|auto|warn|allow",
            "What happens to a statement that would read a whole table: it is refused above scanLimitUnits, runs with a"
                    + " warning, or runs; auto refuses only scans of document tables."),
    SCAN_LIMIT_UNITS(
            "scanLimitUnits",
            "10000",
            0,
            Long.MAX_VALUE,
            "Read units up to which the scans of a statement run although scans are rejected; 0 refuses every scan."),
    SCAN_PREVIEW_ITEMS(
            "scanPreviewItems",
            "10000",
            1,
            Integer.MAX_VALUE,
            "Items that a scan above scanLimitUnits may evaluate if LIMIT or setMaxRows bounds it."),
    SCAN_SEGMENTS(
            "scanSegments",
            "0",
            0,
            1_000,
            "Segments that an allowed scan reads in parallel; 0 chooses by the size of the table."),
    SCAN_UNITS_PER_SECOND(
            "scanUnitsPerSecond",
            "0",
            0,
            Long.MAX_VALUE,
            "Read units that a scan consumes in a second at most, so that it leaves some to others; 0 for as many as"
                    + " it can."),
    WRITE_UNITS_PER_SECOND(
            "writeUnitsPerSecond",
            "0",
            0,
            Integer.MAX_VALUE,
            "Write units that the statements, batches and imports of the connection consume in a second; 0 for as many as they can."),
    VIEWS_FILE(
            "viewsFile",
            "",
            Allowed.ANY_TEXT,
            "A file of CREATE VIEW statements, which the connection gets as temporary views."),
    MAX_READ_UNITS(
            "maxReadUnits",
            "0",
            0,
            Long.MAX_VALUE,
            "Read units that one statement may consume before it is stopped; 0 for no budget."),
    MAX_WRITE_UNITS(
            "maxWriteUnits",
            "0",
            0,
            Long.MAX_VALUE,
            "Write units that one statement or batch may consume before it is stopped; 0 for no budget."),
    CONSISTENT_READS(
            "consistentReads",
            "true",
            "false|true",
            "Whether tables and local indexes are read strongly consistently, at twice the read units."),
    HIDE_EXPIRED(
            "hideExpired",
            "false",
            "false|true",
            "Whether queries leave out rows whose time to live is over, although the store has not deleted them yet."),
    ATOMIC_STATEMENTS(
            "atomicStatements",
            "always",
            "always|true|false",
            "Whether a statement that writes several rows with autocommit is one transaction, or fails before its first write; true means always,"
                    + " and false writes row by row."),
    LIMITS(
            "limits",
            "store",
            "store|amazon",
            "Whose limits apply: amazon refuses transactions and table names that Amazon DynamoDB would refuse."),
    WRITE_LOCKS(
            "writeLocks",
            "false",
            "false|true",
            "Whether a write locks its row until its transaction ends, so that the next writer waits."),
    LOCK_TIMEOUT(
            "lockTimeout",
            "30",
            0,
            86_400,
            "Seconds for which a statement waits for the lock of a row, or is repeated after conflicts."),
    THROTTLE_TIMEOUT(
            "throttleTimeout",
            "300",
            0,
            86_400,
            "Seconds for which a scan, a batch or a write of several rows waits for capacity without progress."),
    SNAPSHOT_AGE(
            "snapshotAge",
            "3600",
            0,
            86_400,
            "Seconds for which a statement or transaction may read its snapshot; 0 reads the current state with each request."),
    MAX_INTERMEDIATE_BYTES(
            "maxIntermediateBytes",
            String.valueOf(SessionOptions.DEFAULT.maxIntermediateBytes()),
            1,
            Long.MAX_VALUE,
            "Bytes of rows that one statement may hold in memory, for instance to sort or join them."),
    MAX_SPILL_BYTES(
            "maxSpillBytes",
            String.valueOf(WorkLimits.DEFAULT.maxSpillBytes()),
            0,
            Long.MAX_VALUE,
            "Bytes of temporary files that one statement may use when its memory is full; 0 allows none."),
    MAX_RECURSION_DEPTH(
            "maxRecursionDepth",
            String.valueOf(WorkLimits.DEFAULT.maxRecursionDepth()),
            1,
            Integer.MAX_VALUE - 1,
            "Steps after which a recursive common table that still finds rows is stopped."),
    PUSH_DOWN(
            "pushDown",
            "true",
            "false|true",
            "Whether Partita's engine computes conditions, partial aggregates, first rows and distinct rows where the items are."),
    EXECUTION(
            "execution",
            "auto",
            "driver|auto|server",
            "Where the statements of jdbc:partita:// run: in the driver, in a session of the server if it gives one, or the same with an error at connect if it does not."),
    FETCH_SIZE(
            "fetchSize",
            "0",
            0,
            Integer.MAX_VALUE,
            "Rows to ask for in one page, unless the statement sets its own; 0 leaves it to the store."),
    QUERY_TIMEOUT(
            "queryTimeout",
            "0",
            0,
            Integer.MAX_VALUE,
            "Seconds after which a statement is stopped, unless it sets its own; 0 for never."),
    READ_ONLY("readOnly", "false", "false|true", "Whether statements that write are refused."),
    COMPLEX_TYPES(
            "complexTypes",
            "json",
            "json|native",
            "How getObject and metadata tell maps, lists and sets: as VARCHAR with JSON text, or as java.util.Map"
                    + " (OTHER) and java.sql.Array (ARRAY)."),
    NUMBER_TYPE(
            "numberType",
            "decimal",
            "decimal|numeric",
            "The JDBC type of exact numbers in metadata. Choose numeric for a tool that rounds text for a DECIMAL column."),
    DATABASE(
            "database",
            Databases.DEFAULT,
            Allowed.ANY_TEXT,
            "The database of the connection, which CREATE DATABASE has created."),
    TEMPLATE(
            "template",
            "",
            Allowed.ANY_TEXT,
            "The name of a database in memory, of which a new database in memory begins as a copy."),
    TABLE_PREFIX(
            "tablePrefix",
            "",
            Allowed.ANY_TEXT,
            "What the stored names of all tables of the connection begin with. It sees no other table."),
    ALLOW_DROP_ALL(
            "allowDropAll",
            "false",
            "false|true",
            "Whether Flyway's clean and Liquibase's dropAll may drop every table at Amazon without a tablePrefix."),
    ARCHIVE(
            "archive",
            "",
            Allowed.ANY_TEXT,
            "The directory for the backups of a database in a directory; without it, its folder archive."),
    STORAGE_CACHE_BYTES(
            "storageCacheBytes",
            "0",
            0,
            StoreLocation.Directory.MOST_CACHE_BYTES,
            "Bytes of memory in which a database in a directory caches its data; 0 takes the usual sizes."),
    MIRROR(
            "mirror",
            "",
            Allowed.SECRET,
            "The source of the mirrors of a database in this process, such as dynamodb://eu-central-1."),
    MIRROR_TABLES(
            "mirrorTables",
            "",
            Allowed.ANY_TEXT,
            "The tables of that source of which it keeps read-only copies, with commas between them."),
    MIRROR_MAX_LAG(
            "mirrorMaxLag",
            "" + MirrorSource.MAX_LAG_SECONDS,
            MirrorSource.LEAST_LAG_SECONDS,
            Integer.MAX_VALUE,
            "Seconds of age from which on a mirror answers no query."),
    MIRROR_READ_RATE(
            "mirrorReadRate",
            "0",
            0,
            Integer.MAX_VALUE,
            "Read units in a second for filling a mirror; 0 takes half of the provisioned units, and any number on demand."),
    THROTTLE(
            "throttle",
            "false",
            "false|true",
            "Whether a database in this process limits requests to the capacity of its tables, as Amazon DynamoDB does."),
    CACHE(
            "cache",
            "false",
            "false|true",
            "Whether queries read through a cache, which the connections of this JVM to the same database share."),
    CACHE_BYTES(
            "cacheBytes",
            String.valueOf(CacheOptions.DEFAULT.maxBytes()),
            1,
            Long.MAX_VALUE,
            "Bytes of heap that the cache takes at most."),
    CACHE_ITEM_SECONDS(
            "cacheItemSeconds", "300", 0, 86_400, "Seconds for which the cache keeps an item; 0 keeps none."),
    CACHE_QUERY_SECONDS(
            "cacheQuerySeconds",
            "300",
            0,
            86_400,
            "Seconds for which the cache keeps a page of a query or scan; 0 keeps none."),
    CACHE_STREAMS(
            "cacheStreams",
            "true",
            "false|true",
            "Whether the cache reads the streams of its tables, to learn of the writes of other clients."),
    TIME_ZONE(
            "timeZone",
            "",
            Allowed.ANY_TEXT,
            "The zone in which dates and times are read that name none, as Europe/Berlin; without it that of the JVM."),
    USER(
            "user",
            "",
            Allowed.ANY_TEXT,
            "The id of the access key at an endpoint, and the name that metadata tells; stores in this process know no"
                    + " users."),
    PASSWORD("password", "", Allowed.SECRET, "The secret of the access key at an endpoint."),
    SESSION_TOKEN(
            "sessionToken", "", Allowed.SECRET, "The token that belongs to a temporary access key at an endpoint."),
    PROFILE(
            "profile",
            "",
            Allowed.ANY_TEXT,
            "The profile of the shared AWS configuration that has credentials and region for an endpoint."),
    CREDENTIAL_CHAIN(
            "credentialChain",
            "auto",
            "auto|local|full",
            "Where to look for credentials without user or profile: local is system properties, environment and default"
                    + " profile; full is the whole chain of the AWS SDK; auto is full for dynamodb://, else nowhere."),
    ROLE_ARN("roleArn", "", Allowed.ANY_TEXT, "The role to take on at Amazon, with the credentials that are given."),
    ROLE_EXTERNAL_ID("roleExternalId", "", Allowed.ANY_TEXT, "The external id that the owner of the role demands."),
    ROLE_SESSION_NAME(
            "roleSessionName",
            "",
            Allowed.ANY_TEXT,
            "The name of the role's session in Amazon's logs. Without it, the name is partita."),
    MFA_CODE(
            "mfaCode",
            "",
            Allowed.SECRET,
            "The present code of the MFA device. The connections of one process share the session that it opens."),
    MFA_SERIAL("mfaSerial", "", Allowed.ANY_TEXT, "The MFA device, unless the profile names it as mfa_serial."),
    REGION("region", "", Allowed.ANY_TEXT, "The region in whose name requests to an endpoint are signed."),
    ENDPOINT(
            "endpoint",
            "",
            Allowed.ANY_TEXT,
            "Where to find the service of a region instead of where Amazon has it, for instance https://host:8443."),
    STREAMS_ENDPOINT(
            "streamsEndpoint", "", Allowed.ANY_TEXT, "Where to find the streams, if endpoint does not serve them."),
    SEARCH_ENDPOINT(
            "searchEndpoint", "", Allowed.ANY_TEXT, "Where to send vector searches, if endpoint does not serve them."),
    TLS("tls", "false", "false|true", "Whether an endpoint that is named by host and port is spoken to over TLS."),
    TRUST_STORE(
            "trustStore",
            "",
            Allowed.ANY_TEXT,
            "A file with the certificates that an endpoint is trusted by: PEM, PKCS12 or JKS."),
    TRUST_STORE_PASSWORD("trustStorePassword", "", Allowed.SECRET, "The password of the trust store, if it has one."),
    VERIFY_HOSTNAME(
            "verifyHostname", "true", "false|true", "Whether the certificate of an endpoint must name its host."),
    PROXY(
            "proxy",
            "",
            Allowed.SECRET,
            "The proxy on the way to an endpoint, http://host:port or http://user:password@host:port."),
    CONNECT_TIMEOUT("connectTimeout", "5", 1, 3_600, "Seconds to wait for a connection to an endpoint."),
    REQUEST_TIMEOUT(
            "requestTimeout",
            "60",
            1,
            3_600,
            "Seconds to wait for what an endpoint answers to a request, retries included."),
    ZONE(
            "zone",
            "",
            Allowed.ANY_TEXT,
            "The zone of this program, as the cluster names it: processes of this zone are asked first."),
    FIND_ROUTERS(
            "findRouters",
            "true",
            "true|false",
            "Whether processes of a cluster that the URL does not name are found by asking those that it names."),
    SILENCE_TIMEOUT(
            "silenceTimeout",
            "2",
            1,
            3_600,
            "Seconds without a heartbeat after which the driver stops waiting for a node."),
    MAX_CONNECTIONS(
            "maxConnections", "64", 1, 10_000, "Connections to an endpoint, and so requests at a time, at most."),
    RETRIES(
            "retries",
            "3",
            0,
            20,
            "How often a request to an endpoint is sent again if that changes nothing twice; fewer times while many"
                    + " fail.");

    private final String propertyName;
    private final String defaultValue;
    private final String choices;
    private final long min;
    private final long max;
    private final String description;

    /** Values between bars, or any text. */
    ConnectionProperty(String propertyName, String defaultValue, String choices, String description) {
        this.propertyName = propertyName;
        this.defaultValue = defaultValue;
        this.choices = choices;
        this.min = 0;
        this.max = 0;
        this.description = description;
    }

    /** Whole numbers, both bounds included. */
    ConnectionProperty(String propertyName, String defaultValue, long min, long max, String description) {
        this.propertyName = propertyName;
        this.defaultValue = defaultValue;
        this.choices = Allowed.ANY_NUMBER;
        this.min = min;
        this.max = max;
        this.description = description;
    }

    /** The properties that the driver lists. */
    public static List<ConnectionProperty> listed() {
        return Arrays.stream(values()).filter(property -> property != EDITION).toList();
    }

    /** As it stands in a URL. */
    public String propertyName() {
        return propertyName;
    }

    public String defaultValue() {
        return defaultValue;
    }

    /** The values that there are, or empty if any number or text will do. */
    public List<String> choices() {
        return isFree() ? List.of() : List.of(choices.split("[|]", -1));
    }

    private boolean isFree() {
        return isText() || choices.equals(Allowed.ANY_NUMBER);
    }

    private boolean isText() {
        return choices.equals(Allowed.ANY_TEXT) || isSecret();
    }

    /** One sentence for the person who sets it. */
    public String description() {
        return description;
    }

    /** Whether nobody may see the value: it is asked for and never told. */
    public boolean isSecret() {
        return choices.equals(Allowed.SECRET);
    }

    /** Whether it says how a store is reached, so that it cannot be changed once it is open. */
    public boolean reachesStore() {
        return this == ARCHIVE
                || this == STORAGE_CACHE_BYTES
                || this == EXECUTION
                || this == VIEWS_FILE
                || this == WRITE_UNITS_PER_SECOND
                || this == TABLE_PREFIX
                || this == TEMPLATE
                || this == DATABASE
                || EnumSet.range(MIRROR, CACHE_QUERY_SECONDS).contains(this)
                || EnumSet.range(USER, RETRIES).contains(this);
    }

    /**
     * The property of this name.
     *
     * @throws SQLException 22023 if there is none; the message names the nearest one
     */
    public static ConnectionProperty named(String name) throws SQLException {
        for (ConnectionProperty property : values()) {
            if (property.propertyName.equals(name)) {
                return property;
            }
        }
        refuse(() -> RemovedSettings.refuse(name));
        List<String> names = new ArrayList<>();
        for (ConnectionProperty property : listed()) {
            names.add(property.propertyName);
        }
        Optional<String> nearest = NearestName.to(name, names);
        throw SqlErrors.of(
                SqlState.INVALID_VALUE,
                "there is no connection property '" + name + "'"
                        + nearest.map(near -> "; did you mean '" + near + "'?").orElse("; there are " + names));
    }

    /**
     * The value in the one form that it has.
     *
     * @throws SQLException 22023 if the property has no such value; the message names those that it has
     */
    public String checked(String value) throws SQLException {
        if (this == TIME_ZONE) {
            return zone(value.strip());
        } else if (this == EDITION) {
            refuse(() -> RemovedSettings.requireEdition(value));
        } else if (isText()) {
            return value;
        }
        String stripped = value.strip().toLowerCase(Locale.ROOT);
        if (choices.equals(Allowed.ANY_NUMBER) ? isInRange(stripped) : choices().contains(stripped)) {
            return this == ATOMIC_STATEMENTS && stripped.equals("true") ? "always" : stripped;
        }
        refuse(() -> RemovedSettings.refuseValue(propertyName + "=" + stripped));
        throw SqlErrors.of(
                SqlState.INVALID_VALUE,
                "'" + value + "' is no value of the connection property " + propertyName + "; use "
                        + (choices.equals(Allowed.ANY_NUMBER) ? range() : String.join(" or ", choices())));
    }

    private static void refuse(Runnable check) throws SQLException {
        try {
            check.run();
        } catch (QueryException removed) {
            throw SqlErrors.of(removed);
        }
    }

    private static String zone(String value) throws SQLException {
        try {
            return value.isEmpty() ? value : ZoneId.of(value).getId();
        } catch (DateTimeException unknown) {
            throw SqlErrors.of(
                    SqlState.INVALID_VALUE,
                    "'" + value + "' is no value of the connection property timeZone; use the name of a zone, such as"
                            + " Europe/Berlin or UTC, or an offset, such as +05:30",
                    unknown);
        }
    }

    private boolean isInRange(String text) {
        // At most 18 digits, so that the number is a long.
        return text.matches("[0-9]{1,18}") && Long.parseLong(text) >= min && Long.parseLong(text) <= max;
    }

    private String range() {
        return max == Integer.MAX_VALUE || max == Long.MAX_VALUE
                ? "a whole number from " + min
                : "a whole number from " + min + " to " + max;
    }

    /** What a property without choices takes; constants of the enum itself cannot be named in its constructors. */
    private static final class Allowed {
        static final String ANY_TEXT = "any text";
        static final String SECRET = "any secret text";
        static final String ANY_NUMBER = "any number";
    }
}
