package io.partita.session.wire;

import io.partita.engine.api.session.SessionFrame;
import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.session.Execution;
import io.partita.planner.model.session.SessionOptions;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.function.IntConsumer;

/**
 * The frames of one end of a session, which it has to write and read in their order. Their types are characters that PostgreSQL's protocol
 * does not use. A method that reads a frame fails with CORRUPTION if the frame is malformed or passes a bound. For one thread at a time.
 */
public final class Messages {
    public static final byte REQUEST = '?';
    public static final byte REPLY = '=';
    public static final byte PROGRESS = '%';

    /** These two stop the request under way, which still gets its reply. */
    public static final byte CANCEL = '!';

    public static final byte TIME_OUT = '@';

    /** The server sends it back at once, also while it works on a request. */
    public static final byte HEARTBEAT = '~';

    /** The server's last frame, with a reason. A request that has no reply before it was not executed. */
    public static final byte FAREWELL = '.';

    /** Raise this if the meaning of a message or the bytes of a leaf change. A change of a record changes the protocol by itself. */
    private static final int REVISION = 2;

    private static final RecordCodec<SessionRequest> REQUESTS = new RecordCodec<>(
            SessionRequest.class,
            false,
            SessionOptions.class,
            SessionRequest.Settings.class,
            SessionRequest.Mode.class,
            String.class);
    private static final RecordCodec<Reply> REPLIES =
            new RecordCodec<>(Reply.class, true, Payload.Columns.class, Reply.Effects.class, Reply.Standing.class);
    private static final RecordCodec<Execution.Progress> REPORTS = new RecordCodec<>(Execution.Progress.class, false);

    /** A driver gets a session only from a server that has the same messages. */
    public static final String PROTOCOL = "partita-session/" + REVISION + "-"
            + UUID.nameUUIDFromBytes(
                    (REQUESTS.shape() + REPLIES.shape() + REPORTS.shape()).getBytes(StandardCharsets.UTF_8));

    private final RecentParts ofRequests = REQUESTS.recentParts(2 << 10);
    private final RecentParts ofReplies = REPLIES.recentParts(8 << 10);

    public static SessionFrame signal(byte type) {
        return new SessionFrame(type, new byte[0]);
    }

    public static SessionFrame farewell(String reason) {
        return new SessionFrame(FAREWELL, reason.getBytes(StandardCharsets.UTF_8));
    }

    public static String reason(SessionFrame farewell) {
        return new String(farewell.body(), StandardCharsets.UTF_8);
    }

    /**
     * The frame of a request.
     *
     * @throws QueryException LIMIT_EXCEEDED if no server takes it
     */
    public SessionFrame of(SessionRequest request) {
        byte[] body = REQUESTS.write(request, ofRequests);
        if (body.length > SessionFrame.MAX_REQUEST_BYTES) {
            throw new QueryException(
                    QueryErrorCode.LIMIT_EXCEEDED,
                    "the statement and its parameters have " + body.length + " bytes, and a session takes "
                            + SessionFrame.MAX_REQUEST_BYTES
                            + "; send less at a time, or connect with execution=driver");
        }
        return new SessionFrame(REQUEST, body);
    }

    public SessionFrame of(Reply reply) {
        return new SessionFrame(REPLY, REPLIES.write(reply, ofReplies));
    }

    public static SessionFrame of(Execution.Progress progress) {
        return new SessionFrame(PROGRESS, REPORTS.write(progress, REPORTS.recentParts(0)));
    }

    /**
     * Reads a request.
     *
     * @param elements gets the size of each collection before it is made, and throws if there is no room for it
     */
    public SessionRequest request(SessionFrame frame, IntConsumer elements) {
        return REQUESTS.read(frame.body(), ofRequests, elements);
    }

    public Reply reply(SessionFrame frame) {
        Reply reply = REPLIES.read(frame.body(), ofReplies, count -> {});
        if (reply.payload() instanceof Payload.Failed) {
            // The server may not have read the request to its end.
            ofRequests.forget();
        }
        return reply;
    }

    public static Execution.Progress progress(SessionFrame frame) {
        return REPORTS.read(frame.body(), REPORTS.recentParts(0), count -> {});
    }
}
