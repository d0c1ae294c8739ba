package io.partita.session.wire;

import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.SessionOptions;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * One revision of the messages. A server accepts each of {@link Revisions}, and a driver asks for one after the other, so a session
 * has the newest revision that both know. Safe to share between threads.
 */
public final class Protocol {

    public static final List<Protocol> NEWEST_FIRST = IntStream.iterate(
                    Revisions.LAYOUT.newest(), revision -> revision >= Revisions.OLDEST, revision -> revision - 1)
            .mapToObj(Protocol::new)
            .toList();

    final RecordCodec<SessionRequest> requests;
    final RecordCodec<Reply> replies;
    final RecordCodec<Execution.Progress> reports;
    private final String name;

    private Protocol(int revision) {

        name = "partita-session/" + revision;
        requests = new RecordCodec<>(
                Revisions.LAYOUT,
                revision,
                SessionRequest.class,
                RecordCodec.Kind.REQUEST,
                SessionOptions.class,
                SessionRequest.Settings.class,
                SessionRequest.Mode.class,
                String.class);
        replies = new RecordCodec<>(
                Revisions.LAYOUT,
                revision,
                Reply.class,
                RecordCodec.Kind.REPLY,
                Payload.Columns.class,
                Reply.Effects.class,
                Reply.Standing.class);
        reports = new RecordCodec<>(Revisions.LAYOUT, revision, Execution.Progress.class, RecordCodec.Kind.REPORT);
    }

    public static Protocol newest() {
        return NEWEST_FIRST.get(0);
    }

    public static Optional<Protocol> named(String name) {
        return NEWEST_FIRST.stream().filter(each -> each.name.equals(name)).findFirst();
    }

    /** The value of the header Upgrade. */
    public String name() {
        return name;
    }
}
