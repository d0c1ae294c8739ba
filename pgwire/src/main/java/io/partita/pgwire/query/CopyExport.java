package io.partita.pgwire.query;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.partita.engine.api.item.AttributeValue;
import io.partita.jdbc.copy.CopyOutput;
import io.partita.pgwire.frame.Outbox;
import io.partita.pgwire.frame.ServerMessage;
import io.partita.pgwire.value.ResultField;
import io.partita.planner.execute.Outcome;
import io.partita.planner.execute.query.RowCursor;
import io.partita.planner.model.expression.Truth;
import io.partita.planner.model.plan.Plan;
import io.partita.planner.model.session.Execution;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** COPY TO STDOUT, with a message for each row. */
final class CopyExport {
    private CopyExport() {}

    /** Sends the rows, and returns their number. */
    static long send(ClientSession session, Plan.CopyingOut copy, Execution execution) throws SQLException {
        Outcome outcome = session.connection().execute(session.prepare(copy.query()), List.of(), execution);
        StringWriter line = new StringWriter();
        CopyOutput output = new CopyOutput(copy.format(), line);
        try (RowCursor rows = ((Outcome.Rows) outcome).cursor()) {
            List<ResultField> fields = session.shapes().of(rows.columns());
            List<String> names = fields.stream().map(ResultField::label).toList();
            CopyInput.announce(ServerMessage.COPY_OUT, names.size(), session.out());
            output.header(names);
            send(line, session.out());
            long count = 0;
            for (; rows.next(); count++) {
                List<@Nullable String> values = new ArrayList<>(fields.size());
                for (ResultField field : fields) {
                    AttributeValue value = rows.value(values.size());
                    values.add(Truth.isKnown(value) ? field.text(value, execution.timeZone()) : null);
                }
                output.row(names, values);
                send(line, session.out());
            }
            session.out().signal(ServerMessage.COPY_DONE);
            return count;
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    private static void send(StringWriter line, Outbox out) {
        if (!line.getBuffer().isEmpty()) {
            out.begin(ServerMessage.COPY_DATA)
                    .bytes(line.toString().getBytes(UTF_8))
                    .end();
            line.getBuffer().setLength(0);
        }
    }
}
