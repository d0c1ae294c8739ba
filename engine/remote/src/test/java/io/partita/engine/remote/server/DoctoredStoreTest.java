package io.partita.engine.remote.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.contract.ItemStoreContract;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.remote.difference.KnownDifferences;
import io.partita.engine.remote.doctored.Answer;
import io.partita.engine.remote.doctored.DoctoredEndpoint;
import io.partita.engine.remote.doctored.DoctoredEndpoint.Request;
import io.partita.tck.fixtures.Seeds;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * The contract of a store, behind a gateway that strikes requests as a seed says. Reads and refused writes have to
 * recover by themselves. Any other struck write has to be reported as unknown and must not be sent again; the call is
 * then repeated with the answers that the server really gave, so that the contract goes on.
 *
 * <p>{@code -Dpartita.seed=N} replays a run; {@code -Ddoctored.faults=N} sets the most faults of each test.
 */
@ExtendWith(KnownDifferences.class)
@Tag("ci")
final class DoctoredStoreTest extends ItemStoreContract {
    private static final long SEED = Seeds.orElse(1);
    private static final int FAULTS = Integer.getInteger("doctored.faults", 1);
    private static final List<Fault> KINDS = List.of(Fault.values());
    private static final Set<String> WRITES =
            Set.of("PutItem", "UpdateItem", "DeleteItem", "BatchWriteItem", "WriteItems", "TransactWriteItems");
    private static final Set<String> READS =
            Set.of("GetItem", "BatchGetItem", "Query", "Scan", "TransactGetItems", "CountItems");

    private final DoctoredEndpoint endpoint = new DoctoredEndpoint();
    private final ItemStore client = endpoint.client(2);
    private final Map<Fault, Integer> strikes = new ConcurrentSkipListMap<>();
    private Random random = new Random(SEED);
    private int faultsLeft;

    @Override
    protected ItemStore open() {
        return (ItemStore) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {ItemStore.class},
                (self, method, arguments) -> call(method, arguments));
    }

    @BeforeEach
    synchronized void seed(TestInfo test) {
        random = new Random(31 * SEED + test.getDisplayName().hashCode());
        faultsLeft = FAULTS;
    }

    @AfterAll
    void stop() throws IOException {
        System.out.println("partita.seed=" + SEED + " struck " + strikes);
        endpoint.close();
        assertThat(strikes).isNotEmpty();
    }

    private synchronized Object call(Method method, Object[] arguments) throws Throwable {
        Call call = new Call(faultsLeft > 0 && random.nextInt(3) == 0 ? KINDS.get(random.nextInt(KINDS.size())) : null);
        endpoint.doctor(call::answer);
        Object result = attempt(method, arguments);
        String where = "partita.seed=" + SEED + ", " + call.fault + " in " + method.getName();
        faultsLeft -= call.struck ? 1 : 0;
        if (method.getName().equals("transactWrite") && ((TransactWriteRequest) arguments[0]).token() != null) {
            assertThat(!isUnknown(result) || call.hidden != null).as(where).isTrue();
        } else {
            assertThat(isUnknown(result)).as("reported as unknown: " + where).isEqualTo(call.hidden != null);
            assertThat(call.sentAgain).as("sent again: " + where).isFalse();
        }
        if (call.hidden != null) {
            for (Supplier<Answer> delivery : call.late) {
                Answer unused = delivery.get();
            }
            endpoint.doctor(call::replay);
            result = attempt(method, arguments);
        }
        if (result instanceof Throwable failure) {
            throw failure;
        }
        return result;
    }

    private Object attempt(Method method, Object[] arguments) throws IllegalAccessException {
        try {
            return method.invoke(client, arguments);
        } catch (InvocationTargetException failure) {
            return failure.getCause();
        }
    }

    private static boolean isUnknown(Object result) {
        if (result instanceof List<?> outcomes) {
            return outcomes.stream()
                    .anyMatch(each -> each instanceof WriteOutcome.Failed failed && isUnknown(failed.failure()));
        }
        return result instanceof StoreException failure && failure.code() == ErrorCode.UNKNOWN_OUTCOME;
    }

    /** The requests of one call; the fault strikes the first that it can. */
    private final class Call {
        private final @Nullable Fault fault;
        private final Map<String, Queue<Answer>> given = new HashMap<>();
        private final List<Supplier<Answer>> late = new CopyOnWriteArrayList<>();
        private volatile boolean struck;
        private volatile boolean sentAgain;
        private volatile @Nullable Request hidden;

        Call(@Nullable Fault fault) {
            this.fault = fault;
        }

        synchronized Answer answer(Request request) {
            sentAgain = sentAgain || request.equals(hidden);
            boolean writes = WRITES.contains(request.operation());
            boolean fits = writes
                    ? fault != Fault.DOUBLED || request.is("TransactWriteItems")
                    : READS.contains(request.operation()) && fault != Fault.HTML_403;
            if (fault == null || struck || !fits) {
                return deliver(request);
            }
            struck = true;
            strikes.merge(fault, 1, Integer::sum);
            hidden = writes && fault.hidesOutcome() ? request : null;
            return fault.strike(() -> deliver(request), late);
        }

        private synchronized Answer deliver(Request request) {
            Answer answer = endpoint.forward(request);
            answers(request).add(answer);
            return answer;
        }

        synchronized Answer replay(Request request) {
            Answer answer = answers(request).poll();
            return answer == null ? endpoint.forward(request) : answer;
        }

        /** The SDK gives each transaction without a token a new one. */
        private Queue<Answer> answers(Request request) {
            return given.computeIfAbsent(
                    request.target() + request.body().replaceAll("\"ClientRequestToken\":\"[^\"]*\"", ""),
                    absent -> new ArrayDeque<>());
        }
    }
}
