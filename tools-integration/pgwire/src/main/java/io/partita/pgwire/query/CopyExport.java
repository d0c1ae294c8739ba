package io.partita.pgwire.query;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.partita.engine.api.item.AttributeValue;
import io.partita.jdbc.copy.CopyOutput;
import io.partita.pgwire.frame.Outbox;
import io.partita.pgwire.frame.ServerMessage;
import io.partita.pgwire.value.CopiedColumn;
import io.partita.pgwire.value.ResultField;
import io.partita.planner.plans.CopyFormat;
import io.partita.planner.plans.Plan;
import io.partita.planner.queries.HiddenAttributes;
import io.partita.planner.queries.RowCursor;
import io.partita.planner.statements.execute.Outcome;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.session.Execution;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** COPY TO STDOUT, with a message for each row. */
record CopyExport(RowCursor rows, List<ResultField> fields, Execution execution, Outbox out) {

    /** Sends the rows, and returns their number. */
    static long send(ClientSession session, Plan.CopyingOut copy, Execution execution) throws SQLException {
        Outcome outcome = session.connection().execute(session.prepare(copy.query()), List.of(), execution);
        try (RowCursor rows = ((Outcome.Rows) outcome).cursor()) {
            List<ResultField> fields = session.shapes().of(rows.columns());
            CopyInput.announce(ServerMessage.COPY_OUT, copy.format(), fields.size(), session.out());
            CopyExport export = new CopyExport(rows, fields, execution, session.out());
            long count = copy.format().isBinary()
                    ? export.binary(session.shapes().ofCopy(rows.columns()))
                    : export.lines(copy.format());
            HiddenAttributes.requireNone(execution);
            session.out().signal(ServerMessage.COPY_DONE);
            return count;
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    /** Clients rely on the header sharing a message with the first row. */
    private long binary(List<CopiedColumn> columns) throws SQLException {
        for (long count = 0; ; count++) {
            boolean hasRow = rows.next();
            out.begin(ServerMessage.COPY_DATA);
            if (count == 0) {
                BinaryCopy.header(out);
            }
            if (!hasRow) {
                out.int16(BinaryCopy.END).end();
                return count;
            }
            out.int16(fields.size());
            for (int i = 0; i < fields.size(); i++) {
                out.value(columns.get(i).bytes(rows.value(i), execution.timeZone()));
            }
            out.end();
        }
    }

    private long lines(CopyFormat format) throws IOException, SQLException {
        StringWriter line = new StringWriter();
        CopyOutput output = new CopyOutput(format, line);
        List<String> names = fields.stream().map(ResultField::label).toList();
        output.header(names);
        flush(line);
        long count = 0;
        for (; rows.next(); count++) {
            List<@Nullable String> values = new ArrayList<>(fields.size());
            for (ResultField field : fields) {
                AttributeValue value = field.styled(rows.value(values.size()), execution);
                values.add(Truth.isKnown(value) ? field.text(value, execution.timeZone()) : null);
            }
            output.row(names, values);
            flush(line);
        }
        return count;
    }

    private void flush(StringWriter line) {
        if (!line.getBuffer().isEmpty()) {
            out.begin(ServerMessage.COPY_DATA)
                    .bytes(line.toString().getBytes(UTF_8))
                    .end();
            line.getBuffer().setLength(0);
        }
    }
}
