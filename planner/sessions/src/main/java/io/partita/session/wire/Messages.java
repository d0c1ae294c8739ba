package io.partita.session.wire;

import io.partita.engine.api.session.SessionFrame;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import java.nio.charset.StandardCharsets;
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

    private final Protocol protocol;
    private final RecentParts ofRequests;
    private final RecentParts ofReplies;

    public Messages(Protocol protocol) {
        this.protocol = protocol;
        this.ofRequests = protocol.requests.recentParts(2 << 10);
        this.ofReplies = protocol.replies.recentParts(8 << 10);
    }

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
     * @throws QueryException LIMIT_EXCEEDED if no server takes it, and NOT_SUPPORTED if it needs a later revision
     */
    public SessionFrame of(SessionRequest request) {

        byte[] body = protocol.requests.write(request, ofRequests);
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
        return new SessionFrame(REPLY, protocol.replies.write(reply, ofReplies));
    }

    /** Any thread may report progress. */
    public SessionFrame of(Execution.Progress progress) {
        return new SessionFrame(PROGRESS, protocol.reports.write(progress, protocol.reports.recentParts(0)));
    }

    /**
     * Reads a request.
     *
     * @param elements gets the size of each collection before it is made, and throws if there is no room for it
     */
    public SessionRequest request(SessionFrame frame, IntConsumer elements) {
        return protocol.requests.read(frame.body(), ofRequests, elements);
    }

    public Reply reply(SessionFrame frame) {
        Reply reply = protocol.replies.read(frame.body(), ofReplies, count -> {});
        if (reply.payload() instanceof Payload.Failed) {
            // The server may not have read the request to its end.
            ofRequests.forget();
        }
        return reply;
    }

    public Execution.Progress progress(SessionFrame frame) {
        return protocol.reports.read(frame.body(), protocol.reports.recentParts(0), count -> {});
    }
}
