package io.partita.planner.catalog.system;

import io.partita.engine.api.activity.ActivityReport;
import io.partita.engine.api.activity.ActivityRequest;
import io.partita.engine.api.document.StoredMap;
import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.catalog.system.CatalogFunction.Call;
import io.partita.planner.catalog.system.CatalogFunction.Definition;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.SettingCall;
import io.partita.planner.values.session.SettingChange;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.ValueForm;
import java.lang.management.ManagementFactory;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** The functions that read or change sessions. */
final class SessionFunctions {
    /** Those that have effects. */
    static final Set<String> VOLATILE =
            Set.of("SET_CONFIG", "PG_CANCEL_BACKEND", "PG_TERMINATE_BACKEND", "PG_STAT_STATEMENTS_RESET");

    private SessionFunctions() {}

    static Stream<Definition> all() {
        return Stream.of(
                CatalogFunctions.of(
                        "PG_BLOCKING_PIDS(session NUMBER) LIST",
                        ValueForm.NONE.array(SqlType.INTEGER),
                        SessionFunctions::blockers),
                CatalogFunctions.of(
                        "PG_CANCEL_BACKEND(session NUMBER) BOOLEAN", call -> stop(ActivityRequest.Step.CANCEL, call)),
                CatalogFunctions.of(
                        "PG_TERMINATE_BACKEND(session NUMBER) BOOLEAN", call -> stop(ActivityRequest.Step.END, call)),
                CatalogFunctions.of("PG_STAT_STATEMENTS_RESET() STRING", call -> {
                    order(ActivityRequest.of(ActivityRequest.Step.RESET), call);
                    return "";
                }),
                CatalogFunctions.of(
                        "SET_CONFIG(name STRING, value STRING, isLocal BOOLEAN) STRING", SessionFunctions::set),
                CatalogFunctions.of(
                        "PG_POSTMASTER_START_TIME() TIMESTAMPTZ",
                        call -> Instant.ofEpochMilli(
                                ManagementFactory.getRuntimeMXBean().getStartTime())),
                // Transactions have no numbers, so the time of their start stands in.
                CatalogFunctions.of(
                        "TXID_CURRENT() BIGINT",
                        call -> ChronoUnit.MICROS.between(
                                Instant.EPOCH, call.objects().arguments().now())));
    }

    private static List<AttributeValue> blockers(Call call) {
        return call.objects()
                .activity(ActivityRequest.Step.SESSIONS)
                .filter(row -> row.number(ActivityReport.SESSION) == call.number(0))
                .flatMap(row -> row.list(ActivityReport.BLOCKERS).stream())
                .toList();
    }

    private static boolean stop(ActivityRequest.Step step, Call call) {
        long session = call.number(0);
        if (session == (int) session
                && !order(new ActivityRequest(step, (int) session, List.of(), null), call)
                        .isEmpty()) {
            return true;
        }
        call.objects()
                .execution()
                .warn(
                        new Execution.Warning(
                                Execution.Warning.UNSEEN_SESSIONS,
                                "no session " + session
                                        + " was found; SHOW SESSIONS lists them, and those of other users need dynamodb:EndSessions"));
        return false;
    }

    private static List<StoredMap> order(ActivityRequest request, Call call) {
        call.objects().execution().beforeEffect();
        return call.objects().catalog().activity(request, call.objects().execution());
    }

    private static String set(Call call) {
        Execution execution = call.objects().execution();
        SettingCall asked =
                new SettingCall(call.text(0).toLowerCase(Locale.ROOT), call.has(1) ? call.text(1) : null, call.flag(2));
        SettingChange change = SettingChange.of(asked.name(), asked.value(), execution.options(), execution::warn);
        execution.beforeEffect();
        execution.request(asked);
        return change.shown(execution.options());
    }
}
