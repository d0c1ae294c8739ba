package io.partita.engine.server.table;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.stream.StreamId;
import io.partita.engine.api.stream.StreamTags;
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

/** The tags of tables and streams. They show no part of the schema record, except as {@link DeclarationTags}. */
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
    private record Subject(TableDescription table, @Nullable StreamId stream) {}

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

    Map<String, String> of(String resource) {
        return of(subject(resource));
    }

    private Map<String, String> of(Subject subject) {
        TableDefinition table = subject.table().definition();
        if (subject.stream() != null) {
            return StreamTags.of(subject.stream(), table.tags());
        }
        return store.capabilities().hasEngine()
                ? TableSchema.otherTags(StreamTags.without(table.tags()))
                : DeclarationTags.of(table);
    }

    /** Changes of other tags have no version, so this server makes them one after the other. */
    synchronized void change(String resource, UnaryOperator<Map<String, String>> change) {
        SchemaAttempts.repeat(() -> {
            Subject subject = subject(resource);
            TableDefinition table = subject.table().definition();
            Map<String, String> before = of(subject);
            Map<String, String> after = change.apply(new LinkedHashMap<>(before));
            checkCount(after);
            TableSchema schema = table.schema();
            if (subject.stream() == null && !store.capabilities().hasEngine()) {
                schema = DeclarationTags.changed(table, before, after);
            } else if (subject.stream() == null) {
                checkOwn(table, after);
            }
            return store.updateTable(new TableUpdate.Alter(
                    table.name(),
                    table.name(),
                    schema,
                    stored(subject, after),
                    subject.table().schemaStatus().version()));
        });
    }

    /** The options of a table count among its tags, as they do in {@link AlterSchema}. */
    private static void checkOwn(TableDefinition table, Map<String, String> tags) {
        if (!TableSchema.otherTags(tags).equals(tags)) {
            throw ServiceException.validation(
                    Declaration.INVALID
                            + "The prefixes partita: and partita. of a tag key are reserved for declarations; change those with ALTER TABLE");
        }
        checkCount(table.with(table.schema(), tags).tags());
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
