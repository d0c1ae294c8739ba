package io.partita.pgwire.query;

import io.partita.jdbc.DirectConnection;
import io.partita.pgwire.frame.ClientSocket;
import io.partita.pgwire.frame.Outbox;
import io.partita.pgwire.setting.ClientSettings;
import io.partita.planner.statements.PreparedQuery;
import io.partita.session.registry.SessionEntry;

/** The parts of one session that its statements work with. */
record ClientSession(
        ClientSocket socket,
        DirectConnection connection,
        ClientSettings settings,
        Activity activity,
        NamedObjects objects,
        TransactionBlock block,
        ResultShapes shapes,
        SessionEntry entry) {
    static ClientSession of(
            ClientSocket socket, DirectConnection connection, ClientSettings settings, SessionEntry entry) {
        Activity activity = new Activity(connection, settings, socket.out(), entry);
        NamedObjects objects = new NamedObjects();
        return new ClientSession(
                socket,
                connection,
                settings,
                activity,
                objects,
                new TransactionBlock(connection, settings, activity, objects),
                new ResultShapes(connection.types()),
                entry);
    }

    Outbox out() {
        return socket.out();
    }

    PreparedQuery prepare(String text) {
        return connection.prepare(text, settings::options);
    }
}
