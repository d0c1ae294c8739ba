package io.partita.engine.server.item.page;

import static io.partita.engine.server.item.request.ItemMembers.ATTRIBUTES_TO_GET;
import static io.partita.engine.server.item.request.ItemMembers.CONDITIONAL_OPERATOR;
import static io.partita.engine.server.item.request.ItemMembers.CONSISTENT;
import static io.partita.engine.server.item.request.ItemMembers.FILTER;
import static io.partita.engine.server.item.request.ItemMembers.INDEX_NAME;
import static io.partita.engine.server.item.request.ItemMembers.LIMIT;
import static io.partita.engine.server.item.request.ItemMembers.NAMES;
import static io.partita.engine.server.item.request.ItemMembers.PROJECTION;
import static io.partita.engine.server.item.request.ItemMembers.RETURN_CONSUMED_CAPACITY;
import static io.partita.engine.server.item.request.ItemMembers.SCAN_FILTER;
import static io.partita.engine.server.item.request.ItemMembers.SEGMENT;
import static io.partita.engine.server.item.request.ItemMembers.SELECT;
import static io.partita.engine.server.item.request.ItemMembers.START_KEY;
import static io.partita.engine.server.item.request.ItemMembers.TABLE_NAME;
import static io.partita.engine.server.item.request.ItemMembers.TOTAL_SEGMENTS;
import static io.partita.engine.server.item.request.ItemMembers.VALUES;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.OrderedRange;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.OrderEncoding;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.validation.KeyPaths;
import io.partita.engine.api.validation.SearchValidation;
import io.partita.engine.server.call.Answer;
import io.partita.engine.server.call.Call;
import io.partita.engine.server.call.Operation;
import io.partita.engine.server.error.ServiceException;
import io.partita.engine.server.item.request.AuthorizedTables;
import io.partita.engine.server.item.request.ExpressionParameters;
import io.partita.engine.server.item.request.ScanAccess;
import io.partita.engine.server.wire.Attributes;
import io.partita.engine.server.wire.AttributesShape;
import io.partita.engine.server.wire.Member;
import io.partita.engine.server.wire.Parameters;
import io.partita.engine.server.wire.Structure;
import java.io.IOException;
import java.util.List;

/** Reads one page of a table or index, or of a segment of it. As Partita's own ReadRange, it reads a range of an ordered key. */
public final class ScanOperation implements Operation {
    public static final Structure REQUEST = Structure.of(
            "ScanInput",
            SELECT,
            INDEX_NAME,
            TOTAL_SEGMENTS,
            RETURN_CONSUMED_CAPACITY,
            TABLE_NAME,
            CONDITIONAL_OPERATOR,
            SCAN_FILTER,
            SEGMENT,
            LIMIT,
            ATTRIBUTES_TO_GET,
            START_KEY,
            CONSISTENT,
            FILTER,
            PROJECTION,
            VALUES,
            NAMES);

    private static final Member<Attributes> RANGE =
            Member.of(OrderEncoding.RANGE_MEMBER, AttributesShape.MEMBER).required();

    public static final Structure RANGE_REQUEST = REQUEST.with("ReadRangeInput", RANGE);

    /** The operations that this class answers. */
    public enum Form {
        /** Scan as the protocol has it. */
        PUBLIC,
        /** Partita's own Scan, which allows ConsistentRead on a global index. */
        OWN,
        /** The same with a range. It has a name of its own, because the protocol's Scan has no such member. */
        RANGE
    }

    private final ItemStore store;
    private final AuthorizedTables tables;
    private final Form form;

    public ScanOperation(ItemStore store, AuthorizedTables tables, Form form) {
        this.form = form;
        this.store = store;
        this.tables = tables;
    }

    @Override
    public String name() {
        return form == Form.RANGE ? "ReadRange" : "Scan";
    }

    @Override
    public boolean readsSnapshots() {
        return true;
    }

    @Override
    public Answer answer(Call call) throws IOException {
        CheckedPage<ScanRequest> page = check(call);
        return page.answer(
                store.scan(page.read().withOptions(page.read().options().reducedBy(call.reduction()))));
    }

    /** Checks a request, and asks the caller's policy about it. */
    public CheckedPage<ScanRequest> check(Call call) throws IOException {
        Parameters request = call.read(form == Form.RANGE ? RANGE_REQUEST : REQUEST);
        OrderedRange range = form == Form.RANGE
                ? OrderEncoding.decodeRange(request.require(RANGE).checked())
                : null;
        ExpressionParameters expressions = ExpressionParameters.of(
                request, List.of(PROJECTION, FILTER), List.of(ATTRIBUTES_TO_GET, SCAN_FILTER, CONDITIONAL_OPERATOR));
        Projection olderProjection = expressions.older().projection();
        Condition olderFilter = expressions.older().filter(SCAN_FILTER);
        Item startKey = StartKeys.of(request);
        checkSegment(request);
        Condition filter = expressions.filter(olderFilter);
        Projection projection = expressions.projection(olderProjection);
        expressions.finish();
        Selection selection = Selection.of(request, projection, text -> text);
        String index = request.get(INDEX_NAME);
        ScanAccess access = new ScanAccess(index, range);
        TableDefinition table = tables.open(
                call,
                access,
                request.require(TABLE_NAME),
                (definition, facts) -> access.leadingKey(definition, facts)
                        .attributes(expressions.attributes(access.attributes(definition)))
                        .select(request)
                        .returnValues(request)
                        .returnConsumedCapacity(request));
        SearchValidation.checkIsNoVectorIndex(table, index, "Scan");
        KeySchema schema = QueryOperation.schema(table, index);
        if (index == null) {
            StartKeys.checkOfTableScan(StartKeys.ofToday(startKey, call), schema);
        } else if (range == null) {
            // The store checks the start of a range. A cache node does not know which attributes may be NULL.
            StartKeys.check(StartKeys.ofToday(startKey, call), table, schema);
        }
        KeyPaths.check(table, projection, filter);
        if (form == Form.PUBLIC) {
            Selection.refuseConsistentIndex(request, table);
        }
        ReadOptions options = selection
                .options(request, request.get(LIMIT, 0L), filter, startKey)
                .in(call.snapshot());
        ScanRequest scan = new ScanRequest(
                table.name(),
                index,
                request.get(SEGMENT, 0L).intValue(),
                request.get(TOTAL_SEGMENTS, 1L).intValue(),
                options,
                range);
        return new CheckedPage<>(request, table, scan, PageAnswer.Items.of(selection, call));
    }

    private static void checkSegment(Parameters request) {
        Long segment = request.get(SEGMENT);
        Long total = request.get(TOTAL_SEGMENTS);
        if (segment != null && total == null) {
            throw ServiceException.validation("The TotalSegments parameter is required but was not present in the"
                    + " request when Segment parameter is present");
        } else if (segment == null && total != null) {
            throw ServiceException.validation(
                    "The Segment parameter is required but was not present in the request when"
                            + " parameter TotalSegments is present");
        } else if (segment != null && segment >= total) {
            throw ServiceException.validation("The Segment parameter is zero-based and must be less than parameter"
                    + " TotalSegments: Segment: " + segment + " is not less than TotalSegments: " + total);
        }
    }
}
