package io.partita.session.wire;

import io.partita.engine.api.DatabaseSettings;
import io.partita.planner.model.session.Execution;
import io.partita.planner.model.session.SessionOptions;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * One revision of the messages. A server accepts every revision, and a driver asks for one after the other, so a session
 * has the newest revision that both know. Safe to share between threads.
 */
public final class Protocol {
    /** Release 0.4.0 accepts only this name. */
    private static final String FIRST_NAME = "partita-session/2-8f026b5d-3614-38d7-876e-c3025f757909";

    public static final List<Protocol> NEWEST_FIRST = IntStream.iterate(
                    Revisions.LAYOUT.newest(), revision -> revision >= Revisions.FIRST, revision -> revision - 1)
            .mapToObj(Protocol::new)
            .toList();

    final RecordCodec<SessionRequest> requests;
    final RecordCodec<Reply> replies;
    final RecordCodec<Execution.Progress> reports;
    private final String name;
    private final int revision;

    private Protocol(int revision) {
        this.revision = revision;
        name = revision == Revisions.FIRST ? FIRST_NAME : "partita-session/" + revision;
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

    /** The revision of release 0.5.0, whose drivers and servers run drafts without forks. */
    public static Protocol withJournals() {
        return named("partita-session/3").orElseThrow();
    }

    public static Optional<Protocol> named(String name) {
        return NEWEST_FIRST.stream().filter(each -> each.name.equals(name)).findFirst();
    }

    int newestEdition() {
        return revision < Revisions.THIRD_EDITION
                ? DatabaseSettings.OF_OLDER_SERVER.newestEdition()
                : DatabaseSettings.NEWEST_EDITION;
    }

    boolean isFirst() {
        return name.equals(FIRST_NAME);
    }

    /** The value of the header Upgrade. */
    public String name() {
        return name;
    }
}
