package io.partita.session.wire;

import io.partita.engine.api.session.SessionFrame;
import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.session.Execution;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.function.IntConsumer;

/**
 * The frames of a session. Their types are characters that PostgreSQL's protocol does not use. A method that reads a frame fails
 * with CORRUPTION if the frame is malformed or passes a bound.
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
    private static final int REVISION = 1;

    private static final RecordCodec<SessionRequest> REQUESTS = new RecordCodec<>(SessionRequest.class, false);
    private static final RecordCodec<Reply> REPLIES = new RecordCodec<>(Reply.class, true);
    private static final RecordCodec<Execution.Progress> REPORTS = new RecordCodec<>(Execution.Progress.class, false);

    /** A driver gets a session only from a server that has the same messages. */
    public static final String PROTOCOL = "partita-session/" + REVISION + "-"
            + UUID.nameUUIDFromBytes(
                    (REQUESTS.shape() + REPLIES.shape() + REPORTS.shape()).getBytes(StandardCharsets.UTF_8));

    private Messages() {}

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
    public static SessionFrame of(SessionRequest request) {
        byte[] body = REQUESTS.write(request);
        if (body.length > SessionFrame.MAX_REQUEST_BYTES) {
            throw new QueryException(
                    QueryErrorCode.LIMIT_EXCEEDED,
                    "the statement and its parameters have " + body.length + " bytes, and a session takes "
                            + SessionFrame.MAX_REQUEST_BYTES
                            + "; send less at a time, or connect with execution=driver");
        }
        return new SessionFrame(REQUEST, body);
    }

    public static SessionFrame of(Reply reply) {
        return new SessionFrame(REPLY, REPLIES.write(reply));
    }

    public static SessionFrame of(Execution.Progress progress) {
        return new SessionFrame(PROGRESS, REPORTS.write(progress));
    }

    /**
     * Reads a request.
     *
     * @param elements gets the size of each collection before it is made, and throws if there is no room for it
     */
    public static SessionRequest request(SessionFrame frame, IntConsumer elements) {
        return REQUESTS.read(frame.body(), elements);
    }

    public static Reply reply(SessionFrame frame) {
        return REPLIES.read(frame.body(), count -> {});
    }

    public static Execution.Progress progress(SessionFrame frame) {
        return REPORTS.read(frame.body(), count -> {});
    }
}
