package io.partita.session.wire;

import io.partita.engine.api.OldestPeer;
import io.partita.engine.api.session.SessionFrame;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/**
 * Refuses the drivers whose revision is older than all of {@link Revisions}. Such a driver hides a refused handshake from its user, and
 * runs the statements itself. So it gets a session, whose only reply is a failure in the bytes of that revision.
 */
public final class OutdatedDrivers {
    private static final String REFUSAL = "this driver is older than release " + OldestPeer.RELEASE
            + ", and the server works with no such driver; upgrade the driver to " + OldestPeer.RELEASE + " or later";

    /** A reply with NOT_SUPPORTED, up to its message. */
    private static final String BEFORE_MESSAGE = "010501010201";

    /** The rest of that reply, by the name of the revision. */
    private static final Map<String, String> AFTER_MESSAGE = Map.of(
            "partita-session/2-8f026b5d-3614-38d7-876e-c3025f757909",
            "0100000000000101000001010101010000010001000000000001000101000101000001070101000001",
            "partita-session/3",
            "0100000000000101000000010101010100000100010000000000010001010001010000010001070101000001");

    private OutdatedDrivers() {}

    /** Whether a value of the header Upgrade names such a revision. */
    public static boolean speak(String protocol) {
        return AFTER_MESSAGE.containsKey(protocol);
    }

    /** All frames of the session, in a protocol that they {@link #speak}. */
    public static List<SessionFrame> refusal(String protocol) {
        MessageWriter reply = new MessageWriter(new RecentParts(0, 0));
        write(reply, BEFORE_MESSAGE);
        reply.text(REFUSAL);
        write(reply, AFTER_MESSAGE.get(protocol));
        return List.of(new SessionFrame(Messages.REPLY, reply.bytes.toByteArray()), Messages.farewell(REFUSAL));
    }

    private static void write(MessageWriter reply, String digits) {
        for (byte each : HexFormat.of().parseHex(digits)) {
            reply.bytes.writeByte(each);
        }
    }
}
