package io.partita.engine.server.table;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.stream.StreamId;
import io.partita.engine.api.stream.StreamTags;
import io.partita.engine.api.table.ColumnTags;
import io.partita.engine.api.table.SchemaAttempts;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.table.TableSchema;
import io.partita.engine.server.call.Resources;
import io.partita.engine.server.error.ErrorType;
import io.partita.engine.server.error.ServiceException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The tags of tables and streams. Those of a table include a view of the schema record, through which drivers of releases 0.1.0 and 0.2.0 read and
 * change it.
 */
final class Tags {
    private static final int MAX_TAGS = 50;
    private static final Pattern RESOURCE =
            Pattern.compile("arn:aws:dynamodb:.+:\\d+:table/([^/]+)(?:/stream/([^/]+))?");

    private static final Pattern TEXT = Pattern.compile("[\\p{L}\\p{Z}\\p{N}+=._:/@-]*");

    private final ItemStore store;
    private final Resources resources;

    Tags(ItemStore store, Resources resources) {
        this.store = store;
        this.resources = resources;
    }

    /** @param stream null if the resource is the table itself */
    private record Subject(TableDescription table, @Nullable StreamId stream) {
        Map<String, String> tags() {
            return stream == null
                    ? shown(table.definition())
                    : StreamTags.of(stream, table.definition().tags());
        }
    }

    /** @throws ServiceException VALIDATION if it is no table or stream, RESOURCE_NOT_FOUND if it is not one of ours */
    private Subject subject(String resource) {
        Matcher parts = check(resource);
        String table = parts.group(1);
        StreamId stream = parts.group(2) == null ? null : new StreamId(table, parts.group(2));
        // Permissions were checked for this text, so it has to be the very ARN of the subject.
        boolean isOurs = stream == null
                ? resource.equals(resources.table(table))
                : resource.equals(resources.stream(stream))
                        && store.streams().list(table).contains(stream);
        if (!isOurs) {
            throw notFound(resource);
        }
        return new Subject(describe(table, resource), stream);
    }

    /** @throws ServiceException VALIDATION if it is not the ARN of a table or stream */
    static Matcher check(String resource) {
        Matcher parts = RESOURCE.matcher(resource);
        if (!parts.matches()) {
            throw ServiceException.validation("Invalid TableArn: Invalid ResourceArn provided as input " + resource);
        }
        return parts;
    }

    static ServiceException notFound(String resource) {
        return new ServiceException(
                ErrorType.RESOURCE_NOT_FOUND, "Requested resource not found: ResourcArn: " + resource + " not found");
    }

    /** All tags, with those that show the declared columns if they fit. */
    Map<String, String> of(String resource) {
        return subject(resource).tags();
    }

    private static Map<String, String> shown(TableDefinition table) {
        Map<String, String> own = StreamTags.without(table.tags());
        return ColumnTags.fit(table.columns(), own) ? ColumnTags.with(table.columns(), own) : own;
    }

    /** Changes of other tags have no version, so this server makes them one after the other. */
    synchronized void change(String resource, UnaryOperator<Map<String, String>> change) {
        SchemaAttempts.repeat(() -> {
            Subject subject = subject(resource);
            TableDefinition table = subject.table().definition();
            Map<String, String> before = subject.tags();
            Map<String, String> after = change.apply(new LinkedHashMap<>(before));
            checkCount(after);
            return store.updateTable(new TableUpdate.Alter(
                    table.name(),
                    table.name(),
                    subject.stream() == null ? schema(table, before, after) : table.schema(),
                    stored(subject, after),
                    subject.table().schemaStatus().version()));
        });
    }

    /** What the table stores when the subject has these tags. The tags of expired streams are left out. */
    private Map<String, String> stored(Subject subject, Map<String, String> tags) {
        Map<String, String> old = subject.table().definition().tags();
        Map<String, String> stored = TableSchema.otherTags(subject.stream() == null ? tags : StreamTags.without(old));
        if (subject.stream() != null || StreamTags.areAmong(old)) {
            for (StreamId stream : store.streams().list(subject.table().name())) {
                stored.putAll(
                        StreamTags.stored(stream, stream.equals(subject.stream()) ? tags : StreamTags.of(stream, old)));
            }
        }
        return stored;
    }

    private static TableSchema schema(TableDefinition table, Map<String, String> before, Map<String, String> after) {
        TableSchema schema = table.schema();
        Map<String, String> old = columnTags(before);
        Map<String, String> wanted = columnTags(after);
        if (wanted.equals(old)) {
            return schema.redeclared(schema.columns(), TableSchema.optionsIn(after));
        } else if (old.isEmpty() && !schema.columns().isEmpty()) {
            throw ServiceException.validation("The columns of table " + table.name()
                    + " do not fit into tags; alter it with a driver of release 0.3.0 or later");
        }
        // A driver of release 0.2.0 removes surplus tags before it rewrites the others. Tools remove all tags
        // that they do not manage. Neither means to remove declarations, and no driver removes that of a key.
        boolean isRemoval = old.entrySet().containsAll(wanted.entrySet());
        boolean declaresKey =
                schema.columns().stream().anyMatch(column -> table.key().contains(column.name()));
        return isRemoval && (declaresKey || !wanted.isEmpty())
                ? schema
                : schema.redeclared(ColumnTags.in(after), TableSchema.optionsIn(after));
    }

    private static Map<String, String> columnTags(Map<String, String> tags) {
        Map<String, String> ofColumns = new LinkedHashMap<>(tags);
        ofColumns.keySet().removeIf(key -> !key.startsWith(ColumnTags.PREFIX));
        return ofColumns;
    }

    /** @throws ServiceException VALIDATION if the service takes no such tag. Drivers of all releases write their own values as they like */
    static void check(String key, String value) {
        if (key.regionMatches(true, 0, "aws:", 0, 4)) {
            throw ServiceException.validation(Declaration.INVALID + "The prefix aws: of a tag key is reserved");
        } else if (!TEXT.matcher(key).matches() || !(TEXT.matcher(value).matches() || key.startsWith("partita"))) {
            throw ServiceException.validation(Declaration.INVALID
                    + "The key and the value of a tag may have letters, digits, spaces and + - = . _ : / @; the tag "
                    + key + " has others");
        }
    }

    /** @throws ServiceException VALIDATION if a table cannot have so many */
    static void checkCount(Map<String, String> tags) {
        if (StreamTags.without(tags).size() > MAX_TAGS) {
            throw ServiceException.validation(Declaration.INVALID + "Too many tags: a table has at most " + MAX_TAGS);
        }
    }

    private TableDescription describe(String table, String resource) {
        try {
            return store.describeTable(table);
        } catch (StoreException failure) {
            throw failure.code() == ErrorCode.RESOURCE_NOT_FOUND ? notFound(resource) : failure;
        }
    }
}
