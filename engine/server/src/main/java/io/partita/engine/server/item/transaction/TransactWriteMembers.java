package io.partita.engine.server.item.transaction;

import static io.partita.engine.server.item.request.ItemMembers.RETURN_COLLECTION_METRICS;
import static io.partita.engine.server.item.request.ItemMembers.RETURN_CONSUMED_CAPACITY;
import static io.partita.engine.server.item.transaction.TransactMembers.CLIENT_TOKEN;

import io.partita.engine.server.error.ServiceException;
import io.partita.engine.server.item.request.ItemMembers;
import io.partita.engine.server.wire.Attributes;
import io.partita.engine.server.wire.EntriesShape.Entry;
import io.partita.engine.server.wire.Location;
import io.partita.engine.server.wire.Member;
import io.partita.engine.server.wire.Parameters;
import io.partita.engine.server.wire.Structure;
import io.partita.engine.server.wire.Violations;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The members of TransactWriteItems. The service looks at them in stages, and the first that finds something wrong answers.
 *
 * @param request the whole request
 * @param writes its entries, in their order
 */
public record TransactWriteMembers(Parameters request, List<Asked> writes) {
    public static final Member<List<Entry>> ITEMS = TransactMembers.items(TransactAction.ENTRY);
    private static final Member<List<Entry>> BOUNDED_ITEMS = TransactMembers.bounded(ITEMS);

    public static final Structure REQUEST = Structure.of(
            "TransactWriteItemsInput", ITEMS, CLIENT_TOKEN, RETURN_CONSUMED_CAPACITY, RETURN_COLLECTION_METRICS);

    /**
     * What an entry asks for.
     *
     * @param parameters as those of the request that does the same alone
     */
    record Asked(TransactAction action, Parameters parameters) {
        /** @throws ServiceException VALIDATION if a value is none of the data model */
        private void checkValues() {
            parameters.require(action.item()).checked(Asked::words);
            Attributes values = parameters.get(ItemMembers.VALUES);
            if (values != null) {
                values.checked(Asked::words);
            }
        }

        /** The newer checks of the service name a number even if it is an empty text. */
        private static String words(String fault) {
            return fault.equals("The parameter cannot be converted to a numeric value") ? fault + ": " : fault;
        }
    }

    /**
     * Checks the members.
     *
     * @param request that was read and not checked
     * @throws ServiceException VALIDATION
     */
    static TransactWriteMembers checked(Parameters request) {
        List<Entry> entries = request.get(ITEMS, List.of());
        if (!request.isComplete() || !entries.stream().allMatch(TransactWriteMembers::isComplete)) {
            REQUEST.checked(request);
        }
        checkLengths(request, entries);
        if (entries.stream().anyMatch(entry -> entry.parameters() == null)) {
            throw ServiceException.validation("TransactItems can't be null");
        }
        List<List<Asked>> asked =
                entries.stream().map(TransactWriteMembers::asked).toList();
        checkNames(request, asked);
        if (asked.stream().anyMatch(each -> each.size() > 1)) {
            throw ServiceException.validation("TransactItems can only contain one of Check, Put, Update or Delete");
        }
        List<Asked> writes = asked.stream().map(each -> each.get(0)).toList();
        writes.forEach(Asked::checkValues);
        checkReturnedValues(request, writes);
        return new TransactWriteMembers(request, writes);
    }

    private static boolean isComplete(Entry entry) {
        return entry.parameters() != null
                && Stream.of(TransactAction.values()).allMatch(action -> {
                    Parameters parameters = entry.parameters().get(action.member());
                    return parameters == null || parameters.isComplete();
                });
    }

    private static void checkLengths(Parameters request, List<Entry> entries) {
        Violations violations = new Violations(request);
        violations.addUnquoted(CLIENT_TOKEN, request.get(CLIENT_TOKEN));
        violations.addUnquoted(BOUNDED_ITEMS, entries);
        violations.raise();
    }

    /** All that an entry asks for, which should be one thing. */
    private static List<Asked> asked(Entry entry) {
        List<Asked> asked = new ArrayList<>(1);
        for (TransactAction action : TransactAction.values()) {
            Parameters parameters =
                    entry.parameters() == null ? null : entry.parameters().get(action.member());
            if (parameters != null) {
                asked.add(new Asked(action, parameters.as(action.alone())));
            }
        }
        return asked;
    }

    /** The names of tables are only looked at if every entry has something to do. */
    private static void checkNames(Parameters request, List<List<Asked>> asked) {
        Violations violations = new Violations(request);
        if (asked.stream().anyMatch(List::isEmpty)) {
            violations.add(
                    "",
                    ITEMS.at(null),
                    "TransactWriteRequest should contain Delete or Put or Update or ConditionCheck");
        } else {
            for (int i = 0; i < asked.size(); i++) {
                for (Asked each : asked.get(i)) {
                    check(ItemMembers.TABLE_NAME, each, i, violations);
                }
            }
        }
        RETURN_CONSUMED_CAPACITY.check(request.get(RETURN_CONSUMED_CAPACITY), null, violations);
        RETURN_COLLECTION_METRICS.check(request.get(RETURN_COLLECTION_METRICS), null, violations);
        violations.raise();
    }

    /** Of these only the first is named. */
    private static void checkReturnedValues(Parameters request, List<Asked> writes) {
        for (int i = 0; i < writes.size(); i++) {
            Violations violations = new Violations(request);
            check(ItemMembers.RETURN_ON_FAILURE, writes.get(i), i, violations);
            violations.raise();
        }
    }

    private static <T> void check(Member<T> member, Asked asked, int entry, Violations violations) {
        Location action = asked.action().member().at(ITEMS.at(null).element(entry));
        member.check(asked.parameters().get(member), action, violations);
    }
}
