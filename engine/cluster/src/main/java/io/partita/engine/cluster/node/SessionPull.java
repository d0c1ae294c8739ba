package io.partita.engine.cluster.node;

import java.util.Map;
import java.util.Optional;

/**
 * Finds the member that should lead a replica set with colocated tables: the one whose clients make most of its requests. It looks every two
 * seconds, and changes its mind only when several looks agree. For one term of one leader, and for one thread.
 */
final class SessionPull {

    /** Fewer requests between two looks are not worth a change of leader. */
    private static final long FEWEST_REQUESTS = 50;

    private static final int AGREEING_LOOKS = 3;

    /** A new leader stays for so many looks, which bounds how often leaders can change. */
    private static final int FIRST_LOOKS = 8;

    private Optional<String> favourite = Optional.empty();
    private Optional<String> candidate = Optional.empty();
    private int agreeing;
    private int looks;

    /**
     * Returns who should lead.
     *
     * @param requests of the members that are up, by id
     * @param usual who leads until a member has had most of them
     */
    String look(Map<String, Long> requests, String present, String usual) {
        long all = requests.values().stream().mapToLong(Long::longValue).sum();
        Optional<String> most = requests.keySet().stream()
                .filter(member -> 3 * requests.get(member) >= 2 * all)
                .findFirst();
        agreeing = all < FEWEST_REQUESTS ? 0 : most.equals(candidate) ? Math.min(AGREEING_LOOKS, agreeing + 1) : 1;
        candidate = most;
        if (agreeing == AGREEING_LOOKS && candidate.isPresent()) {
            favourite = candidate;
        }
        looks = Math.min(FIRST_LOOKS, looks + 1);
        return !requests.containsKey(present)
                ? usual
                : looks < FIRST_LOOKS
                        ? present
                        : favourite.filter(requests::containsKey).orElse(usual);
    }
}
