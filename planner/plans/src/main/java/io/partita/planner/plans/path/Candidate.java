package io.partita.planner.plans.path;

/**
 * An access path that was considered, for EXPLAIN and for the message that refuses a scan.
 *
 * @param description one line: {@code IndexQuery by_country (country = ?)}
 * @param verdict why it was chosen or not: {@code chosen}, {@code no condition on partition key "id"},
 *     {@code 120 read units}
 * @param readUnits of one run of a path that was weighed and not chosen, and otherwise 0
 */
public record Candidate(String description, String verdict, double readUnits) {
    public Candidate(String description, String verdict) {
        this(description, verdict, 0);
    }
}
