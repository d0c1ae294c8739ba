package io.partita.engine.server.transfer;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.backup.Job;
import io.partita.engine.api.backup.Labels;
import io.partita.engine.api.digest.Digests;
import io.partita.engine.api.objects.Buckets;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.server.backup.SourceTables;
import io.partita.engine.server.call.Answer;
import io.partita.engine.server.call.Call;
import io.partita.engine.server.error.ServiceException;
import io.partita.engine.server.wire.Constraint;
import io.partita.engine.server.wire.Member;
import io.partita.engine.server.wire.Parameters;
import io.partita.engine.server.wire.Shapes;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Starts, finds and lists the jobs of exports or of imports. */
record TransferJobs(
        Transfer transfer, ItemStore store, SourceTables sources, Buckets buckets, InstantSource clock, Labels labels) {
    static final Member<String> TABLE_ARN = SourceTables.table("TableArn");
    static final Member<String> NEXT_TOKEN = Member.of("NextToken", Shapes.TEXT);

    private static final int MOST_LISTED = 25;
    private static final Duration TOKEN_LIFE = Duration.ofHours(8);
    private static final String DIGEST = "digest";
    private static final Pattern ARN = Pattern.compile(
            "arn:[a-z-]+:dynamodb:[^:]+:[0-9]{12}:table/[a-zA-Z0-9_.-]+/(export|import)/([0-9]{14}-[0-9a-zA-Z]{8})");

    /** A token of ListImports has at least 112 hexadecimal digits, in groups of 16. */
    private static final String TOKEN_PADDING = "0".repeat(66);

    private static final Pattern TOKEN = Pattern.compile(TOKEN_PADDING + "([0-9a-f]{46})");

    static Member<Long> limit(String name) {
        return Member.of(name, Shapes.INTEGER).with(Constraint.atLeast(1)).with(Constraint.atMost(MOST_LISTED));
    }

    String arn(Job job) {
        return transfer.arn(sources.resources(), job);
    }

    Instant now() {
        return clock.instant();
    }

    /** The job that an earlier request with the same token has started, or null. */
    @Nullable
    Job repeated(Parameters request) {
        String token = request.get(Transfer.TOKEN);
        Job earlier = token == null
                ? null
                : store.archive().jobs(transfer.kind).stream()
                        .filter(job -> token.equals(job.request().get(Transfer.TOKEN.name())))
                        .filter(job -> job.end() == null
                                || job.end().time().plus(TOKEN_LIFE).isAfter(now()))
                        .findFirst()
                        .orElse(null);
        if (earlier != null && !earlier.text(DIGEST).equals(digest(request))) {
            throw new ServiceException(
                    transfer.conflict,
                    transfer.word + " conflict: Duplicate request detected with conflicting parameters");
        }
        return earlier;
    }

    private static String digest(Parameters request) {
        return HexFormat.of()
                .formatHex(Digests.sha256().digest(request.toString().getBytes(StandardCharsets.UTF_8)));
    }

    /** Starts a job, and returns it as it was at its start: the service always answers so. */
    Job start(Parameters request, Map<String, String> parts, @Nullable TableDefinition target, long bytes) {
        checkTerms(parts);
        Transfer.copy(request, List.of(Transfer.TOKEN), parts);
        parts.put(DIGEST, digest(request));
        Instant now = now();
        Job job = new Job(transfer.kind, labels.next(now), now, parts, target);
        Job unused = store.archive().start(job, bytes);
        return job;
    }

    /** A folder belongs to the server's account, and encrypts nothing. */
    private void checkTerms(Map<String, String> parts) {
        if (buckets.takesTerms()) {
            return;
        } else if (parts.containsKey(Transfer.ENCRYPTION.name()) || parts.containsKey(Transfer.ENCRYPTION_KEY.name())) {
            throw ServiceException.validation(
                    "S3SseAlgorithm and S3SseKmsKeyId are not supported by this endpoint, whose buckets are folders");
        } else if (!parts.getOrDefault(
                        Transfer.OWNER.name(), sources.resources().account())
                .equals(sources.resources().account())) {
            throw ServiceException.validation(
                    "S3BucketOwner: the buckets of this endpoint are folders, which belong to account "
                            + sources.resources().account());
        }
    }

    Job find(Call call, String arn) {
        Matcher parts = ARN.matcher(arn);
        if (!parts.matches() || !parts.group(1).equalsIgnoreCase(transfer.word)) {
            throw ServiceException.validation("Invalid " + transfer.word + " ARN");
        }
        call.permission().require("Describe" + transfer.word, arn);
        Job job = store.archive().job(transfer.kind, parts.group(2));
        if (job == null || !arn(job).equals(arn)) {
            throw new ServiceException(transfer.notFound, transfer.word + " not found: " + arn);
        }
        return job;
    }

    /** Answers a page of jobs, the newest first. */
    Answer list(Call call, Parameters request, Member<Long> size, String member, Function<Job, Answer> summary) {
        String table = request.has(TABLE_ARN) ? sources.name(request.require(TABLE_ARN)) : null;
        String before = request.has(NEXT_TOKEN) ? idOf(request.require(NEXT_TOKEN)) : null;
        int limit = request.get(size, (long) MOST_LISTED).intValue();
        call.permission()
                .require("List" + transfer.word + "s", sources.resources().table(table == null ? "*" : table));
        List<Job> rest = store.archive().jobs(transfer.kind).stream()
                .filter(job -> table == null || job.text(Transfer.TABLE).equals(table))
                .filter(job -> before == null || job.id().compareTo(before) < 0)
                .sorted(Comparator.comparing(Job::id).reversed())
                .toList();
        return json -> {
            json.writeStartObject();
            json.writeArrayFieldStart(member);
            for (Job job : rest.subList(0, Math.min(limit, rest.size()))) {
                json.writeStartObject();
                summary.apply(job).write(json);
                json.writeEndObject();
            }
            json.writeEndArray();
            if (rest.size() > limit) {
                json.writeStringField(
                        NEXT_TOKEN.name(),
                        TOKEN_PADDING
                                + HexFormat.of()
                                        .formatHex(rest.get(limit - 1).id().getBytes(StandardCharsets.US_ASCII)));
            }
            json.writeEndObject();
        };
    }

    private static String idOf(String token) {
        Matcher parts = TOKEN.matcher(token);
        if (!parts.matches()) {
            throw ServiceException.validation("Invalid NextToken");
        }
        return new String(HexFormat.of().parseHex(parts.group(1)), StandardCharsets.US_ASCII);
    }
}
