package io.partita.pgwire.query;

import io.partita.pgwire.frame.ClientMessage;
import io.partita.pgwire.frame.WireError;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Which values are binary. No code means text for all, and one code holds for all. */
record FormatCodes(List<Boolean> binary) {
    static final FormatCodes TEXT = new FormatCodes(List.of());

    static FormatCodes read(ClientMessage message) throws SQLException {
        List<Boolean> binary = new ArrayList<>();
        for (int left = message.int16(); left > 0; left--) {
            int code = message.int16();
            if (code > 1) {
                throw WireError.PROTOCOL_VIOLATION.of("there is no format " + code);
            }
            binary.add(code == 1);
        }
        return new FormatCodes(binary);
    }

    void requireFor(int values) throws SQLException {
        if (binary.size() > 1 && binary.size() != values) {
            throw WireError.PROTOCOL_VIOLATION.of("Bind has " + binary.size() + " formats for " + values + " values");
        }
    }

    boolean isBinary(int index) {
        return !binary.isEmpty() && binary.get(binary.size() == 1 ? 0 : index);
    }
}
