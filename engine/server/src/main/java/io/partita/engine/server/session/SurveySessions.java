package io.partita.engine.server.session;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.activity.ActivityReport;
import io.partita.engine.api.activity.ActivityRequest;
import io.partita.engine.api.activity.ActivitySource;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.lock.LockRequest;
import io.partita.engine.server.call.Answer;
import io.partita.engine.server.call.Call;
import io.partita.engine.server.call.Operation;
import io.partita.engine.server.call.Permission;
import io.partita.engine.server.call.Resources;
import io.partita.engine.server.error.ServiceException;
import io.partita.engine.server.item.extension.LockRights;
import io.partita.engine.server.policy.Access;
import io.partita.engine.server.policy.Action;
import io.partita.engine.server.policy.Permissions;
import io.partita.engine.server.wire.Attributes;
import io.partita.engine.server.wire.AttributesShape;
import io.partita.engine.server.wire.Member;
import io.partita.engine.server.wire.Structure;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Answers an {@link ActivityRequest}. A user reaches only her own sessions, unless a policy allows more. */
public record SurveySessions(ItemStore store, Resources resources, ActivitySource sessions) implements Operation {
    private static final Member<Attributes> KEY =
            Member.of("Key", AttributesShape.MEMBER).notNull();
    private static final Structure REQUEST = Structure.of("SurveySessionsInput", KEY);

    @Override
    public String name() {
        return "SurveySessions";
    }

    @Override
    public Answer answer(Call call) throws IOException {
        ActivityRequest request =
                decode(call.read(REQUEST).require(KEY).checked().get("request"));
        Permission permission = call.permission();
        Permissions user = permission.ofUser();
        if (user == null
                || permission.allows(Access.of(
                        request.step().isOrder() ? Action.END_SESSIONS : Action.MONITOR_SESSIONS, resources.all()))) {
            return Answer.of(sessions.survey(request.limitedTo(null)).encode());
        }
        // A user learns that a lock is taken only if she could find that out by trying it.
        boolean mayLock = new LockRights(store, resources, permission)
                .refused(new LockRequest(LockRequest.Step.TRY, name(), request.locks(), List.of()))
                .isEmpty();
        return Answer.of(
                (mayLock ? sessions.survey(request.limitedTo(user.principal().userName())) : ActivityReport.EMPTY)
                        .encode());
    }

    private static ActivityRequest decode(@Nullable AttributeValue request) {
        try {
            return ActivityRequest.decode(
                    request instanceof AttributeValue.BinaryValue binary ? binary.bytes() : new byte[0]);
        } catch (StoreException malformed) {
            throw ServiceException.validation(String.valueOf(malformed.getMessage()));
        }
    }
}
