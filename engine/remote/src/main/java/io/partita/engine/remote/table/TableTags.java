package io.partita.engine.remote.table;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.table.ColumnTags;
import io.partita.engine.remote.client.CallEffect;
import io.partita.engine.remote.client.Nodes;
import io.partita.engine.remote.error.ServiceErrors;
import io.partita.engine.remote.probe.EndpointProbe;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.ListTagsOfResourceResponse;
import software.amazon.awssdk.services.dynamodb.model.TableDescription;
import software.amazon.awssdk.services.dynamodb.model.Tag;

/**
 * The tags of tables. Amazon shows them seconds after they were written, takes ten reads of them in a second, and has a
 * permission of its own for reading them. Safe to share between threads.
 */
final class TableTags {
    /** No table has this name, so tags have a retry budget of their own. */
    private static final String RESOURCE = ":tags";

    /** With the default pauses, about half a minute. */
    private static final int LOOKS_FOR_A_CHANGE = 22;

    /** About five seconds. */
    private static final int LOOKS_FOR_AN_ANSWER = 10;

    private final Nodes nodes;
    private final EndpointProbe probe;
    private final Backoff backoff;
    private final WrittenTags written;

    TableTags(Nodes nodes, EndpointProbe probe, Backoff backoff, LongSupplier nanoTime) {
        this.nodes = nodes;
        this.probe = probe;
        this.backoff = backoff;
        this.written = new WrittenTags(nanoTime);
    }

    /** The tags of a table once they show whole columns, or null if the caller may not read them. */
    @Nullable
    Map<String, String> of(TableDescription table) {
        Map<String, String> tags = latest(table);
        return tags == null ? null : whole(table, tags);
    }

    /** The tags of a table after one read, or null if the caller may not read them. */
    @Nullable
    Map<String, String> latest(TableDescription table) {
        try {
            return written.latest(identity(table), shown(table.tableArn()));
        } catch (StoreException failure) {
            if (ServiceErrors.isDeniedByPolicy(failure)) {
                return null;
            }
            throw failure;
        }
    }

    /** These tags, or later ones if they show half of a change. */
    Map<String, String> whole(TableDescription table, Map<String, String> first) {
        Map<String, String> tags = first;
        for (int looks = 1; isHalfChanged(tags) && looks < LOOKS_FOR_AN_ANSWER && !probe.isPartita(); looks++) {
            backoff.pause(looks);
            tags = written.latest(identity(table), shown(table.tableArn()));
        }
        return tags;
    }

    /** Columns span several tags, which need not appear together. */
    private static boolean isHalfChanged(Map<String, String> tags) {
        try {
            return ColumnTags.in(tags).isEmpty() && !ColumnTags.without(tags).equals(tags);
        } catch (StoreException unreadable) {
            return true;
        }
    }

    private static String identity(TableDescription table) {
        return table.tableArn() + " " + table.tableId() + " " + table.creationDateTime();
    }

    /** The tags as the endpoint shows them. */
    Map<String, String> shown(String arn) {
        Map<String, String> tags = new HashMap<>();
        String next = null;
        do {
            String token = next;
            ListTagsOfResourceResponse page = call(
                    CallEffect.READ,
                    client -> client.listTagsOfResource(
                            request -> request.resourceArn(arn).nextToken(token)));
            for (Tag tag : page.tags()) {
                tags.put(tag.key(), tag.value());
            }
            next = page.nextToken();
        } while (next != null && !next.isEmpty());
        return tags;
    }

    /** Gives a new table its tags: there are endpoints that have tags but do not take them with the table. */
    void initialize(TableDescription table, Map<String, String> wanted) {
        for (int looks = 1; ; looks++) {
            try {
                Map<String, String> now = of(table);
                if (now != null) {
                    Map<String, String> all = new HashMap<>(now);
                    all.putAll(wanted);
                    replace(table, now, all);
                    remember(table, Map.of(), all);
                }
                return;
            } catch (StoreException failure) {
                // The tags may learn of a table after it has become active.
                if (failure.code() != ErrorCode.RESOURCE_NOT_FOUND || looks == LOOKS_FOR_AN_ANSWER) {
                    throw failure;
                }
            }
            backoff.pause(looks);
        }
    }

    /**
     * Makes these all the tags of the table. Returns when the endpoint shows them, so that the next change, by whichever
     * client, builds on them.
     */
    void replace(TableDescription table, Map<String, String> now, Map<String, String> wanted) {
        String arn = table.tableArn();
        List<String> gone =
                now.keySet().stream().filter(key -> !wanted.containsKey(key)).toList();
        Map<String, String> changed = new HashMap<>(wanted);
        changed.entrySet().removeIf(tag -> tag.getValue().equals(now.get(tag.getKey())));
        // Columns are one text in several tags. It stays readable if surplus tags are emptied with the first request.
        Map<String, String> first = new HashMap<>(changed);
        gone.stream().filter(key -> key.startsWith(ColumnTags.PREFIX)).forEach(key -> first.put(key, ""));
        List<Function<DynamoDbClient, ?>> steps = new ArrayList<>();
        if (!first.isEmpty()) {
            steps.add(client ->
                    client.tagResource(request -> request.resourceArn(arn).tags(TableRequests.wire(first))));
        }
        if (!gone.isEmpty()) {
            steps.add(client ->
                    client.untagResource(request -> request.resourceArn(arn).tagKeys(gone)));
        }
        if (steps.isEmpty()) {
            return;
        }
        call(CallEffect.WRITE, steps.get(0));
        AcceptedChange.finish(table.tableName(), () -> {
            steps.stream().skip(1).forEach(step -> call(CallEffect.WRITE, step));
            remember(table, now, wanted);
            awaitShown(arn, changed, gone);
            return wanted;
        });
    }

    /**
     * Replaces some tags without waiting for them to appear. One request writes all that are wanted, so that the tags of
     * two clients do not mix.
     */
    void overwrite(TableDescription table, Map<String, String> now, Map<String, String> wanted) {
        String arn = table.tableArn();
        List<String> gone =
                now.keySet().stream().filter(key -> !wanted.containsKey(key)).toList();
        Map<String, String> all = new HashMap<>(wanted);
        gone.forEach(key -> all.put(key, ""));
        try {
            if (!all.isEmpty()) {
                call(
                        CallEffect.WRITE,
                        client -> client.tagResource(
                                request -> request.resourceArn(arn).tags(TableRequests.wire(all))));
            }
            if (!gone.isEmpty()) {
                call(
                        CallEffect.WRITE,
                        client -> client.untagResource(
                                request -> request.resourceArn(arn).tagKeys(gone)));
            }
        } catch (StoreException failure) {
            // A cache node before Amazon refuses tags that another client has lengthened meanwhile. The caller retries.
            if (failure.code() != ErrorCode.CORRUPTION) {
                throw failure;
            }
        }
    }

    private void remember(TableDescription table, Map<String, String> before, Map<String, String> after) {
        if (!probe.isPartita()) {
            written.wrote(identity(table), before, after);
        }
    }

    private void awaitShown(String arn, Map<String, String> changed, List<String> gone) {
        for (int looks = 1; !probe.isPartita(); looks++) {
            Map<String, String> shown = shown(arn);
            if (shown.entrySet().containsAll(changed.entrySet())
                    && gone.stream().noneMatch(shown::containsKey)) {
                return;
            } else if (looks == LOOKS_FOR_A_CHANGE) {
                throw new StoreException(
                        ErrorCode.UNKNOWN_OUTCOME, "its new tags do not appear, or another client has replaced them");
            }
            backoff.pause(looks);
        }
    }

    /** Outlasts the limit on requests for tags, which a whole account shares, and a change that is under way. */
    private <T> T call(CallEffect effect, Function<DynamoDbClient, T> call) {
        for (int looks = 1; ; looks++) {
            try {
                return nodes.call(effect, RESOURCE, call);
            } catch (StoreException failure) {
                boolean passes = failure.code() == ErrorCode.THROTTLED
                        || failure.code() == ErrorCode.LIMIT_EXCEEDED
                        || failure.code() == ErrorCode.RESOURCE_IN_USE;
                if (!passes || looks == LOOKS_FOR_AN_ANSWER) {
                    throw failure;
                }
            }
            backoff.pause(looks);
        }
    }
}
