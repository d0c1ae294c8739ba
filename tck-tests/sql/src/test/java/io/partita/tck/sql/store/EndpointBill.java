package io.partita.tck.sql.store;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.remote.doctored.AmazonImitation;
import io.partita.engine.remote.doctored.Answer;
import io.partita.engine.remote.doctored.DoctoredEndpoint.Request;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Set;

/** Counts the units of all requests at an imitation of Amazon, also of those that do not ask for them. */
public final class EndpointBill {
    private static final Set<String> READS = Set.of("GetItem", "BatchGetItem", "Query", "Scan", "TransactGetItems");
    private static final Set<String> WRITES =
            Set.of("PutItem", "UpdateItem", "DeleteItem", "BatchWriteItem", "TransactWriteItems");
    private static final ObjectMapper JSON = new ObjectMapper();

    private DoubleSummaryStatistics reads = new DoubleSummaryStatistics();
    private DoubleSummaryStatistics writes = new DoubleSummaryStatistics();
    private int failedConditions;
    private double unasked;
    private int schemaReads;
    private double everWritten;

    public EndpointBill(AmazonImitation amazon) {
        amazon.with((request, service) -> {
            boolean isRead = READS.contains(request.operation());
            if ((!isRead && !WRITES.contains(request.operation())) || isSweep(request)) {
                return service.apply(request);
            }
            boolean asks = request.body().matches("(?s).*\"ReturnConsumedCapacity\":\"(TOTAL|INDEXES)\".*");
            Answer answer = service.apply(
                    asks
                            ? request
                            : new Request(
                                    request.target(),
                                    request.headers(),
                                    "{\"ReturnConsumedCapacity\":\"TOTAL\","
                                            + request.body().substring(1)));
            count(answer, isRead, asks);
            countSchemaRead(request);
            return answer;
        });
    }

    /** A connection looks for expired locks once in a minute, whatever its statements do. It reads whole items. */
    private static boolean isSweep(Request request) {
        return request.operation().equals("Scan")
                && request.body().contains(SystemTable.ROW_LOCKS.tableName())
                && !request.body().matches("(?s).*\"(Select|ProjectionExpression)\".*");
    }

    private synchronized void countSchemaRead(Request request) {
        schemaReads += request.operation().equals("GetItem") && request.body().contains("partita_schemas") ? 1 : 0;
    }

    private synchronized void count(Answer answer, boolean isRead, boolean wasAskedFor) {
        try {
            JsonNode body = JSON.readTree(answer.body());
            JsonNode consumed = body.path("ConsumedCapacity");
            double units = 0;
            for (JsonNode table : consumed.isArray() ? consumed : List.of(consumed)) {
                units += table.path("CapacityUnits").asDouble();
            }
            (isRead ? reads : writes).accept(units);
            everWritten += isRead ? 0 : units;
            failedConditions += body.path("__type").asText().endsWith("ConditionalCheckFailedException") ? 1 : 0;
            unasked += wasAskedFor ? 0 : units;
        } catch (IOException malformed) {
            throw new UncheckedIOException(malformed);
        }
    }

    public synchronized void reset() {
        reads = new DoubleSummaryStatistics();
        writes = new DoubleSummaryStatistics();
        failedConditions = 0;
        unasked = 0;
        schemaReads = 0;
    }

    public synchronized double readUnits() {
        return reads.getSum();
    }

    /** A write whose condition fails counts one unit here, the least that Amazon charges for it. */
    public synchronized double writeUnits() {
        return writes.getSum() + failedConditions;
    }

    @Override
    public synchronized String toString() {
        return readUnits() + " read and " + writeUnits() + " written, " + unasked + " of them unasked";
    }

    /** The units that Amazon would not have told the client. */
    public synchronized double unaskedUnits() {
        return unasked;
    }

    /** The read units that may be those of no statement: after 200 written items, a connection describes a table again in the background. */
    public synchronized double upkeepUnits() {
        return everWritten < 200 ? 0 : schemaReads;
    }

    public synchronized double largestRead() {
        return reads.getMax();
    }

    public synchronized double largestWrite() {
        return Math.max(0, writes.getMax());
    }
}
