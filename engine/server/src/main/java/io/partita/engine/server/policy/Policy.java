package io.partita.engine.server.policy;

import io.partita.engine.api.scope.Databases;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A policy that was read and checked. Immutable. */
public final class Policy {
    /** Longer texts are refused: three times what a managed policy of AWS may have, white space included. */
    public static final int LONGEST_TEXT = 20_480;

    private static final String ANY_USER = "${" + ConditionKey.USER_NAME.text() + "}";

    private final String text;
    private final List<PolicyStatement> statements;

    private Policy(String text, List<PolicyStatement> statements) {
        this.text = text;
        this.statements = List.copyOf(statements);
    }

    /**
     * Reads a policy.
     *
     * @throws PolicyException if it is none, or has an element, action, operator, key or variable that there is not
     */
    public static Policy parse(String text) {
        return new Policy(text, PolicyReader.read(text, null, false));
    }

    /**
     * Reads a policy for a server.
     *
     * @throws PolicyException as {@link #parse(String)}, and if it says something that can never apply there
     */
    public static Policy parse(String text, PolicyScope scope) {
        return new Policy(text, PolicyReader.read(text, scope, false));
    }

    /**
     * Reads the policy of a table or stream, whose statements name principals.
     *
     * @param scope of the server on which it must have an effect, or null if it may be any
     * @throws PolicyException as {@link #parse(String, PolicyScope)}
     */
    public static Policy parseOfResource(String text, @Nullable PolicyScope scope) {
        return new Policy(text, PolicyReader.read(text, scope, true));
    }

    /** Whether each statement is about one of these resources, for some user. */
    public boolean isOnlyAbout(List<String> resources) {
        return statements.stream()
                .map(statement -> statement.bind("anybody"))
                .allMatch(statement -> resources.stream().anyMatch(statement::isAbout));
    }

    /** Returns the ranges in its conditions that contain an address. */
    public Stream<String> networksOf(String address) {
        return statements.stream()
                .flatMap(statement -> statement.conditions().stream())
                .filter(condition -> condition.operator().isAboutAddresses())
                .flatMap(condition -> condition.values().stream()
                        .filter(range -> condition.operator().fits(range, "").test(address)))
                .map(range -> range.literal(""));
    }

    /** The allowed resources that look as if they meant Partita's own tables, but also cover the tables of all further databases. */
    public List<String> resourcesThatOpenDatabases() {
        return statements.stream()
                .filter(statement -> statement.effect() == Effect.ALLOW && !statement.isNotResource())
                .flatMap(statement ->
                        statement.resources().stream().filter(resource -> opensDatabases(statement, resource)))
                .map(resource -> resource.literal(ANY_USER))
                .distinct()
                .toList();
    }

    /** Tries a table and a database whose names no policy spells out, under the table prefix of the resource. */
    private boolean opensDatabases(PolicyStatement allowing, PolicyText resource) {
        String text = resource.literal(ANY_USER);
        String start = text.substring(0, Math.max(text.lastIndexOf("partita"), text.indexOf('/') + 1));
        String foreign = start + Databases.prefixOf("~") + "~";
        WildcardPattern pattern = resource.pattern(ANY_USER);
        return !text.contains("partita_db")
                && pattern.matches(foreign)
                && !pattern.matches(start + "~")
                && statements.stream()
                        .noneMatch(other -> other.effect() == Effect.DENY
                                && other.conditions().isEmpty()
                                && other.actions().containsAll(allowing.actions())
                                && other.bind("anybody").isAbout(foreign));
    }

    /** As it was written. */
    public String text() {
        return text;
    }

    List<PolicyStatement> statements() {
        return statements;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Policy policy && text.equals(policy.text);
    }

    @Override
    public int hashCode() {
        return text.hashCode();
    }

    @Override
    public String toString() {
        return text;
    }
}
