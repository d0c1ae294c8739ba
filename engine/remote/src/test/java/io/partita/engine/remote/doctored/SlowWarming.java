package io.partita.engine.remote.doctored;

import io.partita.engine.remote.doctored.DoctoredEndpoint.Request;
import java.util.function.Function;

/** While warm throughput rises, only its own status shows that. The table stays active, and cannot be dropped. */
public final class SlowWarming implements Behaviour {
    private static final int DESCRIPTIONS = 8;

    private int left;

    @Override
    public synchronized Answer answer(Request request, Function<Request, Answer> service) {
        if (request.is("UpdateTable") && request.body().contains("WarmThroughput")) {
            left = DESCRIPTIONS;
        } else if (left > 0 && request.is("DeleteTable")) {
            return Answer.error(400, "ResourceInUseException");
        } else if (left > 0 && request.is("DescribeTable")) {
            left--;
            return Answer.json(
                    service.apply(request).body().replace("\"Status\":\"ACTIVE\"", "\"Status\":\"UPDATING\""));
        }
        return service.apply(request);
    }
}
