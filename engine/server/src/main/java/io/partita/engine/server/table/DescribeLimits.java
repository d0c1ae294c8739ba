package io.partita.engine.server.table;

import io.partita.engine.api.capacity.ServiceQuotas;
import io.partita.engine.server.call.Answer;
import io.partita.engine.server.call.Call;
import io.partita.engine.server.call.Operation;
import io.partita.engine.server.call.Resources;
import io.partita.engine.server.wire.Structure;
import java.io.IOException;

/** How much throughput may be provisioned: as much as the service gives at first. A server that throttles enforces it. */
final class DescribeLimits implements Operation {

    private static final Structure REQUEST = Structure.of("DescribeLimitsInput");

    private final Resources resources;

    DescribeLimits(Resources resources) {
        this.resources = resources;
    }

    @Override
    public String name() {
        return "DescribeLimits";
    }

    @Override
    public Answer answer(Call call) throws IOException {
        call.read(REQUEST);
        call.permission().require(name(), resources.all());
        return json -> {
            json.writeStartObject();
            json.writeNumberField("AccountMaxReadCapacityUnits", ServiceQuotas.ACCOUNT_UNITS);
            json.writeNumberField("AccountMaxWriteCapacityUnits", ServiceQuotas.ACCOUNT_UNITS);
            json.writeNumberField("TableMaxReadCapacityUnits", ServiceQuotas.TABLE_UNITS);
            json.writeNumberField("TableMaxWriteCapacityUnits", ServiceQuotas.TABLE_UNITS);
            json.writeEndObject();
        };
    }
}
