package io.partita.engine.remote.doctored;

import io.partita.engine.remote.doctored.DoctoredEndpoint.Request;
import java.util.List;
import java.util.function.Function;

/** Amazon accepts a new replica at once. Only later descriptions show what becomes of it, and they may never list it. */
public final class ListedReplica implements Behaviour {
    private final List<String> states;
    private int descriptions;
    private boolean isAdded;

    /** @param states those of the replica in eu-west-1, one for each description; the last one stays, and an empty one is not listed */
    public ListedReplica(String... states) {
        this.states = List.of(states);
    }

    @Override
    public synchronized Answer answer(Request request, Function<Request, Answer> service) {
        if (request.is("UpdateTable") && request.body().contains("ReplicaUpdates")) {
            isAdded = request.body().contains("\"Create\"");
            return Answer.json("{}");
        }
        Answer answer = service.apply(request);
        if (!isAdded || !request.is("DescribeTable") || answer.status() != 200) {
            return answer;
        }
        String state = states.get(Math.min(descriptions++, states.size() - 1));
        String replicas = "\"Replicas\":[{\"RegionName\":\"eu-west-1\",\"ReplicaStatus\":\"" + state + "\"}],";
        return state.isEmpty()
                ? answer
                : Answer.json(answer.body().replace("\"TableStatus\"", replicas + "\"TableStatus\""));
    }
}
