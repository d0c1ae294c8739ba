package io.partita.planner.values.session;

import io.partita.engine.api.request.SearchRequest;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The settings of pgvector. Their names have the form of a program's own, so SET takes any value, and only warns. */
public final class SearchSettings {
    public static final String CANDIDATES = "hnsw.ef_search";

    private static final String CANDIDATES_ADVICE =
            CANDIDATES + " is a number from 1 to " + SearchRequest.MAX_CANDIDATES + "; set another value, or RESET it";

    private static final Pattern NUMBER = Pattern.compile("0{0,3}[1-9]\\d{0,3}");

    private SearchSettings() {}

    /** How many candidates the settings of a connection ask for, or 0 if they leave it to the store. */
    public static int candidates(Map<String, String> settings) {
        String text = settings.getOrDefault(CANDIDATES, "");
        if (!text.isEmpty() && !isCandidates(text)) {
            throw new QueryException(QueryErrorCode.INVALID_VALUE, CANDIDATES_ADVICE);
        }
        return text.isEmpty() ? 0 : Integer.parseInt(text);
    }

    private static boolean isCandidates(String text) {
        return NUMBER.matcher(text).matches() && Integer.parseInt(text) <= SearchRequest.MAX_CANDIDATES;
    }

    /** What to say to a connection that sets a value. */
    static Optional<String> warning(String name, String value) {
        if (name.equals(CANDIDATES)) {
            return isCandidates(value) ? Optional.empty() : Optional.of(CANDIDATES_ADVICE);
        }
        return name.startsWith("hnsw.") || name.startsWith("ivfflat.")
                ? Optional.of(name + " has no effect on searches; their only setting is " + CANDIDATES)
                : Optional.empty();
    }
}
