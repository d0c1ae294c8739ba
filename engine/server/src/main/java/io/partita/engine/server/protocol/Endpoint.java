package io.partita.engine.server.protocol;

import com.fasterxml.jackson.core.JsonParser;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.Pending;
import io.partita.engine.api.answer.CompactAnswer;
import io.partita.engine.api.answer.EncodedPage;
import io.partita.engine.api.backup.RestoreGroup;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.reduction.Reduction;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.Snapshot;
import io.partita.engine.api.table.CatalogWatch;
import io.partita.engine.api.table.Fence;
import io.partita.engine.server.call.Answer;
import io.partita.engine.server.call.Call;
import io.partita.engine.server.call.Operation;
import io.partita.engine.server.call.Resources;
import io.partita.engine.server.error.ErrorType;
import io.partita.engine.server.error.ServiceException;
import io.partita.engine.server.http.HttpCall;
import io.partita.engine.server.http.HttpReply;
import io.partita.engine.server.http.HttpService;
import io.partita.engine.server.protocol.Authentication.Caller;
import io.partita.engine.server.protocol.Observer.Exchange;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Answers the requests of the protocol. What is looked at first, when several things are wrong, is as with the service:
 * the method and the type of the content, whether it is JSON, the operation, who calls, and then what is asked.
 *
 * <p>Source: <a href="https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/Programming.LowLevelAPI.html">DynamoDB
 * low-level API</a>.
 */
public final class Endpoint implements HttpService {
    /** With what the targets of Application Auto Scaling begin. */
    public static final String SCALING_VERSION = "AnyScaleFrontendService";

    static final String ROUTERS = "/routers";
    private static final String SNAPSHOT_HEADER = "X-Partita-Snapshot";
    private static final String CLUSTER_HEADER = "X-Partita-Cluster";
    private static final String PLAIN_JSON = "application/json";
    private static final String SCALING_JSON = "application/x-amz-json-1.1";

    /** For every operation: SDKs write a character as up to twelve bytes, so one item alone can take 2.4 MB. */
    private static final int MAX_BODY_BYTES = 16 << 20;

    /** What is read in about the time that it takes to have another thread do it. */
    private static final int BRIEF_BYTES = 8 << 10;

    private final Map<String, Operation> operations;
    private final Authentication authentication;
    private final FenceCheck fences;
    private final CatalogWatch catalog;
    private final Observer observer;
    private final String greeting;
    private final Resources resources;
    private final Supplier<List<RouterAddress>> routers;

    /** The asynchronous operations that have succeeded in a worker. Loading their classes in the event loop would delay its heartbeats. */
    private final Set<Operation> loaded = ConcurrentHashMap.newKeySet();

    /**
     * An endpoint of these operations.
     *
     * @param targets the versions of the protocol, each with its operations
     * @param resources {@code GET /} names their region
     * @param routers who else answers clients of the same cluster, this process first; empty if there is no cluster.
     *     Must not wait for anything
     */
    public Endpoint(
            Map<String, List<Operation>> targets,
            Authentication authentication,
            ItemStore store,
            Observer observer,
            Resources resources,
            Supplier<List<RouterAddress>> routers) {
        this.operations = new HashMap<>();
        targets.forEach((version, those) ->
                those.forEach(operation -> operations.put(version + "." + operation.name(), operation)));
        this.authentication = authentication;
        this.fences = new FenceCheck(store);
        this.catalog = store.catalogWatch();
        this.observer = observer;
        // Tools look for these very words, the space at their end included.
        this.greeting = "healthy: dynamodb." + resources.region() + ".amazonaws.com ";
        this.resources = resources;
        this.routers = routers;
    }

    @Override
    public int maxBodyBytes(HttpCall head) {
        return MAX_BODY_BYTES;
    }

    private @Nullable Operation operation(HttpCall call) {
        String target = call.header("X-Amz-Target");
        return target == null ? null : operations.get(target);
    }

    @Override
    public HttpReply tooLarge(HttpCall head) {
        return Replies.text(413, Replies.CONTENT_TYPE, "");
    }

    @Override
    public HttpReply overloaded() {
        return Replies.of(
                RequestId.next(),
                Replies.CONTENT_TYPE,
                new ServiceException(
                        ErrorType.SERVICE_UNAVAILABLE, "The server has as many requests as it can hold: try again"),
                resources);
    }

    @Override
    public Pending<@Nullable HttpReply> begin(HttpCall call) {
        if (call.method().equals("GET")) {
            // Those who ask whether this process lives have to be told although all workers may be waiting.
            return Pending.of(answer(call));
        }
        Operation operation = operation(call);
        return operation != null
                        && loaded.contains(operation)
                        && call.body().length <= BRIEF_BYTES
                        && isProper(call)
                        && call.header(Fence.HEADER) == null
                ? new Request(call).begin(operation)
                : Pending.of(null);
    }

    @Override
    public HttpReply answer(HttpCall call) {
        if (call.method().equals("GET")) {
            String path = call.target().replaceFirst("\\?.*", "");
            if (path.equals("/") || call.target().equals(ROUTERS)) {
                return path.equals(ROUTERS) ? routers() : Replies.text(200, "text/plain", greeting);
            }
        }
        return isProper(call)
                ? new Request(call).reply()
                : Replies.text(404, "text/plain", "<UnknownOperationException/>\n");
    }

    private static boolean isProper(HttpCall call) {
        return call.method().equals("POST") && (call.body().length == 0 || isJson(call));
    }

    /** A line for each: its zone, and where it answers. Nobody is asked who they are: it is no secret where to ask. */
    private HttpReply routers() {
        List<RouterAddress> all = routers.get();
        return Replies.text(
                        200, "text/plain", all.stream().map(RouterAddress::line).collect(Collectors.joining()))
                .withHeaders(all.stream()
                        .map(RouterAddress::cluster)
                        .filter(id -> !id.isEmpty())
                        .limit(1)
                        .map(id -> Map.entry(CLUSTER_HEADER, id))
                        .toList());
    }

    private static String mediaType(@Nullable String contentType) {
        if (contentType == null) {
            return "";
        }
        int semicolon = contentType.indexOf(';');
        return (semicolon < 0 ? contentType : contentType.substring(0, semicolon)).trim();
    }

    private static boolean isJson(HttpCall call) {
        String type = mediaType(call.header("Content-Type"));
        return type.equals(Replies.CONTENT_TYPE)
                || type.equals(PLAIN_JSON)
                || (type.equals(SCALING_JSON) && isOfScaling(call));
    }

    /** Whether a request is one of Partita's driver, which says so after the name of its SDK. */
    public static boolean isOfDriver(HttpCall call) {
        String client = call.header("User-Agent");
        return client != null && client.endsWith(" partita");
    }

    /** Whether a request is one to Application Auto Scaling, which has a content type and a name in signatures of its own. */
    public static boolean isOfScaling(HttpCall call) {
        String target = call.header("X-Amz-Target");
        return target != null && target.startsWith(SCALING_VERSION);
    }

    /** One request on its way. */
    private final class Request {
        private final HttpCall call;
        private final String id = RequestId.next();
        private final long began = System.nanoTime();
        private String operationName = "";
        private String callerName = "";

        private Request(HttpCall call) {
            this.call = call;
        }

        private HttpReply reply() {
            return reply(this::answer);
        }

        /** Without keeping the thread waiting; ends with null if that cannot be. */
        private Pending<@Nullable HttpReply> begin(Operation operation) {
            Pending<Answer> begun;
            try {
                begun = ask(operation, false, operation::begin);
            } catch (IOException | RuntimeException failure) {
                return Pending.of(replyAtOnce(() -> {
                    throw failure;
                }));
            }
            return new Pending<>() {
                @Override
                public void onEnd(Runnable listener) {
                    begun.onEnd(listener);
                }

                @Override
                public @Nullable HttpReply get() {
                    return replyAtOnce(begun::get);
                }
            };
        }

        /** Null if the answer has to be waited for. */
        private @Nullable HttpReply replyAtOnce(Answering answering) {
            Answering told;
            try {
                Answer answer = answering.answer();
                told = () -> answer;
            } catch (Exception failure) {
                if (failure instanceof StoreException refusal && refusal.code() == ErrorCode.UNAVAILABLE) {
                    return null;
                }
                told = () -> {
                    throw failure;
                };
            }
            return reply(told);
        }

        /** An answer, or why there is none. */
        private interface Answering {
            Answer answer() throws Exception;
        }

        private HttpReply reply(Answering answering) {
            try {
                Answer answer = answering.answer();
                observe(null);
                Page compact = CompactAnswer.MEDIA_TYPE.equals(call.header("Accept")) ? answer.compact() : null;
                HttpReply reply =
                        compact == null ? Replies.of(id, contentType(), answer) : Replies.compact(id, compact);
                return isOfDriver(call)
                        ? reply.withHeaders(List.of(Map.entry(CatalogWatch.HEADER, Long.toString(catalog.version()))))
                        : reply;
            } catch (ServiceException failure) {
                return failed(failure);
            } catch (StoreException failure) {
                return failed(ServiceException.of(failure));
            } catch (IOException noJson) {
                return failed(ServiceException.serialization(null));
            } catch (Exception defect) {
                System.getLogger(Endpoint.class.getName())
                        .log(System.Logger.Level.ERROR, "request " + id + " (" + operationName + ") failed", defect);
                return failed(ServiceException.internal());
            }
        }

        private Answer answer() throws IOException {
            Operation operation = operation(call);
            if (operation == null) {
                throw beforeReading(new ServiceException(ErrorType.UNKNOWN_OPERATION, null));
            }
            Answer answer = ask(operation, true, operation::answer);
            if (operation.isAsynchronous()) {
                loaded.add(operation);
            }
            return answer;
        }

        /** What an operation makes of a call. */
        private interface Asking<T> {
            T of(Call call) throws IOException;
        }

        private <T> T ask(Operation operation, boolean mayWait, Asking<T> asking) throws IOException {
            operationName = operation.name();
            Caller caller = authenticated();
            callerName = caller.name();
            String fence = call.header(Fence.HEADER);
            if (fence != null) {
                fences.require(fence);
            }
            try (JsonParser json = JsonFormat.parser(call.body())) {
                Call asked = new Call(
                        json,
                        caller.permission(),
                        mayWait,
                        new Call.Client(
                                call.header("Host"),
                                isOfDriver(call),
                                EncodedPage.FORM.equals(call.header(EncodedPage.HEADER)),
                                call.header(Reduction.HEADER),
                                call.header(RestoreGroup.HEADER)),
                        resources);
                String snapshot = call.header(SNAPSHOT_HEADER);
                if (snapshot != null && !operation.readsSnapshots()) {
                    throw ServiceException.validation(
                            operationName + " cannot use a snapshot; leave out the header " + SNAPSHOT_HEADER);
                }
                return asking.of(snapshot == null ? asked : asked.in(new Snapshot(snapshot)));
            }
        }

        private Caller authenticated() throws IOException {
            try {
                return authentication.authenticate(call);
            } catch (ServiceException refused) {
                throw beforeReading(refused);
            }
        }

        /** That a request is no JSON is said before what was found out without reading it. */
        private ServiceException beforeReading(ServiceException failure) throws IOException {
            try (JsonParser json = JsonFormat.parser(call.body())) {
                while (json.nextToken() != null) {
                    // Only whether it can be read to its end.
                }
            }
            return failure;
        }

        private HttpReply failed(ServiceException failure) {
            observe(failure);
            return Replies.of(id, contentType(), failure, resources);
        }

        /** The answer has the content type of the request. */
        private String contentType() {
            String type = mediaType(call.header("Content-Type"));
            return type.equals(PLAIN_JSON) || type.equals(SCALING_JSON) ? type : Replies.CONTENT_TYPE;
        }

        private void observe(@Nullable ServiceException failure) {
            if (observer != Observer.NONE) {
                observer.answered(new Exchange(
                        id,
                        call.peer(),
                        operationName,
                        callerName,
                        call.body().length,
                        System.nanoTime() - began,
                        failure));
            }
        }
    }
}
