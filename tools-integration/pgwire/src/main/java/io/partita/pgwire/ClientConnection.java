package io.partita.pgwire;

import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.session.CurrentUser;
import io.partita.jdbc.DirectConnection;
import io.partita.jdbc.error.SqlErrors;
import io.partita.pgwire.frame.ClientSocket;
import io.partita.pgwire.frame.ConnectionEnd;
import io.partita.pgwire.frame.ErrorResponse;
import io.partita.pgwire.frame.ServerMessage;
import io.partita.pgwire.frame.WireError;
import io.partita.pgwire.query.QueryLoop;
import io.partita.pgwire.setting.ClientSettings;
import io.partita.pgwire.signin.Entrance;
import io.partita.pgwire.signin.Startup;
import io.partita.planner.values.error.QueryException;
import io.partita.session.registry.SessionEntry;
import io.partita.session.service.Sessions;
import io.partita.session.service.WatchedSession;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The life of one connection: the start, the session, and the last words. One thread runs it; any thread may call the other methods. */
final class ClientConnection implements WatchedSession {
    private static final System.Logger LOG = System.getLogger(ClientConnection.class.getName());
    private static final Duration LAST_WORDS = Duration.ofSeconds(1);

    private final ClientSocket socket;
    private final PostgresqlListener.Options options;
    private final Startup.CancelRequest key;
    private volatile BooleanSupplier isKeyValid = () -> true;
    private volatile @Nullable QueryLoop loop;
    private volatile @Nullable SQLException reasonToEnd;
    private volatile boolean isDraining;

    ClientConnection(ClientSocket socket, PostgresqlListener.Options options, Startup.CancelRequest key) {
        this.socket = socket;
        this.options = options;
        this.key = key;
    }

    /** Serves the client until the connection ends. The caller closes the socket. */
    void run(Runnable signedIn, Consumer<Startup.CancelRequest> cancels) {
        try {
            socket.configure();
            Startup startup = Startup.read(socket, options.encryption());
            if (startup instanceof Startup.Login login) {
                serve(login, signedIn);
            } else {
                cancels.accept((Startup.CancelRequest) startup);
            }
        } catch (SQLException | IOException failure) {
            sayWhy(failure);
        } catch (ConnectionEnd end) {
            sayWhy(end.getCause());
        } catch (StoreException | QueryException failure) {
            sayWhy(SqlErrors.of(failure));
        } catch (RuntimeException defect) {
            LOG.log(System.Logger.Level.ERROR, "A session of PostgreSQL's protocol failed", defect);
            sayWhy(SqlErrors.of(defect));
        }
    }

    private void serve(Startup.Login login, Runnable signedIn) throws SQLException {
        Sessions sessions = options.entrance().sessions();
        try {
            Entrance.SignedIn client = options.entrance().signIn(socket, login, this, signedIn);
            try (SessionEntry entry = sessions.registry().enter(key.process(), client.origin(), this);
                    DirectConnection connection = client.connection();
                    QueryLoop queries = new QueryLoop(
                            socket,
                            connection,
                            new ClientSettings(
                                    connection,
                                    options.costs(),
                                    asked -> sessions.granted(asked)
                                            .withUser(client.origin().user())),
                            entry)) {

                isKeyValid = client.isValid();
                loop = queries;
                socket.allowLongMessages();
                socket.out().begin(ServerMessage.AUTHENTICATION).int32(0).end();
                socket.out()
                        .begin(ServerMessage.BACKEND_KEY)
                        .int32(key.process())
                        .int32(key.key())
                        .end();
                queries.start(key.process(), login.database(), login.settings());
                do {
                    look();
                } while (queries.answerNext());
            }
        } finally {
            CurrentUser.set(null);
            sessions.leave(this);
        }
    }

    private void sayWhy(@Nullable Throwable cause) {
        if ((reasonToEnd == null ? cause : reasonToEnd) instanceof SQLException reason) {
            if (WireError.WRONG_PASSWORD.state().equals(reason.getSQLState())) {
                LOG.log(
                        System.Logger.Level.INFO,
                        "A client at {0} gave a wrong user or password ({1})",
                        socket.peer().getAddress().getHostAddress(),
                        reason.getSQLState());
            }
            try {
                ErrorResponse.fatal(reason).send(socket.out());
                socket.out().flush();
                socket.linger(LAST_WORDS);
            } catch (ConnectionEnd gone) {
                // The client no longer listens.
            }
        }
    }

    void cancel(Startup.CancelRequest request) {
        if (request.equals(key)) {
            cancel();
        }
    }

    @Override
    public void cancel() {
        QueryLoop queries = loop;
        if (queries != null) {
            queries.cancel();
        }
    }

    @Override
    public List<Map<String, Object>> cursors() {
        return Objects.requireNonNull(loop).cursors();
    }

    @Override
    public List<Map<String, Object>> preparedStatements() {
        return Objects.requireNonNull(loop).preparedStatements();
    }

    /** Ends the connection of a client that has stalled, or has left during a long statement. */
    void watchSocket(Executor probes) {
        QueryLoop queries = loop;
        if (socket.hasStalled(reasonToEnd == null ? options.limits().stallTime() : LAST_WORDS)) {
            disconnected();
        } else if (queries != null && queries.isSlow()) {
            probes.execute(() -> {
                if (socket.hasLeft()) {
                    disconnected();
                }
            });
        }
    }

    /** Ends the session as soon as it has no transaction. */
    void drain() {
        isDraining = true;
        look();
    }

    @Override
    public void look() {
        QueryLoop queries = loop;
        if (reasonToEnd != null) {
            end(reasonToEnd);
        } else if (!isKeyValid.getAsBoolean()) {
            end(WireError.NOT_ADMITTED.of(
                    "the access key was revoked or has expired, or the server can no longer confirm it"));
        } else if (isDraining && (queries == null || queries.isIdle())) {
            end(WireError.SHUTDOWN.of("the server stops; connect again"));
        }
    }

    @Override
    public long heldBytes() {
        QueryLoop queries = loop;
        return socket.heldBytes() + (queries == null ? 0 : queries.heldBytes());
    }

    @Override
    public long spilledBytes() {
        QueryLoop queries = loop;
        return queries == null ? 0 : queries.spilledBytes();
    }

    @Override
    public void end(QueryException reason) {
        end(SqlErrors.of(reason));
    }

    void end(SQLException reason) {
        reasonToEnd = reason;
        QueryLoop queries = loop;
        if (queries != null) {
            queries.stop();
        }
        socket.stopReading();
    }

    @Override
    public void disconnected() {
        // The thread of the connection may be about to send an earlier reason.
        end(Objects.requireNonNullElse(reasonToEnd, WireError.SHUTDOWN.of("the connection was closed")));
        socket.close();
    }
}
