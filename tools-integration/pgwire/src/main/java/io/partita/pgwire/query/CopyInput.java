package io.partita.pgwire.query;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.partita.jdbc.copy.CopyLoad;
import io.partita.jdbc.copy.CopyReader;
import io.partita.jdbc.copy.CopyRows;
import io.partita.pgwire.frame.ClientMessage;
import io.partita.pgwire.frame.ClientSocket;
import io.partita.pgwire.frame.Outbox;
import io.partita.pgwire.frame.ServerMessage;
import io.partita.pgwire.frame.WireError;
import io.partita.pgwire.value.ParameterValues;
import io.partita.planner.catalog.table.Column;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.CopyFormat;
import io.partita.planner.plans.Plan;
import io.partita.planner.statements.PreparedQuery;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.SqlType;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The data of COPY FROM STDIN, as it arrives in messages. */
final class CopyInput extends InputStream {
    private final ClientSocket socket;
    private final Execution execution;
    private ByteArrayInputStream part = new ByteArrayInputStream(new byte[0]);
    private boolean isDone;
    private @Nullable SQLException failure;

    private CopyInput(ClientSocket socket, Execution execution) {
        this.socket = socket;
        this.execution = execution;
    }

    /** Asks the client for the rows, loads them, and returns their number. */
    static long load(ClientSession session, PreparedQuery copy, Execution execution) throws SQLException {
        CopyLoad load = session.connection().load(copy, execution);
        Plan.CopyingIn plan = (Plan.CopyingIn) copy.lastPlan();
        CopyInput input = new CopyInput(session.socket(), execution);
        CopyRows rows = input.rows(plan, session.shapes());
        announce(ServerMessage.COPY_IN, plan.format(), plan.columns().size(), session.out());
        session.out().flush();
        try {
            return load.run(rows, () -> {
                // The client can still fail the COPY after a line that marks the end of the data.
                while (!input.isDone) {
                    input.receive();
                }
            });
        } catch (SQLException refused) {
            throw Objects.requireNonNullElse(input.failure, refused);
        }
    }

    private CopyRows rows(Plan.CopyingIn plan, ResultShapes shapes) throws SQLException {
        if (!plan.format().isBinary()) {
            return new CopyReader(new InputStreamReader(this, UTF_8.newDecoder()), plan.format(), plan.columns());
        }
        SqlTable table = plan.table();
        List<ColumnDescription> columns = plan.columns().stream()
                .map(name -> new ColumnDescription(
                                name, table.column(name).map(Column::type).orElse(SqlType.ANY), table.name(), name)
                        .withForm(table.form(name))
                        .withOrigin(table.origin()))
                .toList();
        return new BinaryCopy(
                this, shapes.ofCopy(columns), new ParameterValues(Arguments.of(List.of(), Instant.EPOCH, execution)));
    }

    /** Sends CopyInResponse or CopyOutResponse. */
    static void announce(ServerMessage direction, CopyFormat format, int columns, Outbox out) {
        char code = format.isBinary() ? '\1' : '\0';
        out.begin(direction).letter(code).int16(columns);
        for (int i = 0; i < columns; i++) {
            out.int16(code);
        }
        out.end();
    }

    @Override
    public int read() throws IOException {
        return filled().read();
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        return length == 0 ? 0 : filled().read(target, offset, length);
    }

    private InputStream filled() throws IOException {
        try {
            while (part.available() == 0 && !isDone) {
                receive();
            }
            return part;
        } catch (SQLException refused) {
            failure = refused;
            throw new IOException(refused);
        }
    }

    private void receive() throws SQLException {
        ClientMessage message = socket.receive();
        execution.checkRunning();
        switch (message.type()) {
            case 'd' -> part = new ByteArrayInputStream(message.rest());
            case 'c' -> isDone = true;
            case 'f' -> throw WireError.CANCELLED.of("COPY from stdin failed: " + message.text());
            case 'H', 'S' -> {
                // A client sends Flush or Sync before it knows that the statement is a COPY.
            }
            default -> throw ClientSocket.violation("a message of type " + (int) message.type() + " came during COPY");
        }
        // The rows wait in a temporary file or in a draft.
        long most = Math.max(
                execution.options().work().maxSpillBytes(), execution.options().maxIntermediateBytes());
        if (execution.spill(message.size()) > most) {
            throw WireError.LIMIT_EXCEEDED.of("COPY takes at most " + most + " bytes (maxSpillBytes); split the file");
        }
    }
}
