package io.partita.engine.server.policy;

import com.fasterxml.jackson.core.JsonToken;
import io.partita.engine.server.policy.PolicyJson.Word;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Whom a statement of a resource policy is about.
 *
 * @param names {@code *}, accounts, and the ARNs of users
 * @param isNegated whether it is about all others
 */
record Principals(Set<String> names, boolean isNegated) {
    private static final Pattern NAME =
            Pattern.compile("([0-9]{12})|arn:aws:iam::([0-9]{12}):(root|user/[\\w+=,.@-]+)");

    /**
     * Reads the element at which the parser stands.
     *
     * @param scope whose account the principals must be of, or null if it may be any
     */
    static Principals read(PolicyJson json, Word element, @Nullable PolicyScope scope) {
        List<Word> words = new ArrayList<>();
        if (json.current() == JsonToken.START_OBJECT) {
            for (Word kind = json.nextName(); kind != null; kind = json.nextName()) {
                if (!kind.text().equals("AWS")) {
                    throw kind.error("this server has no principals of the kind '" + kind.text()
                            + "'; name its users under \"AWS\"");
                }
                words.addAll(json.texts("AWS"));
            }
        } else if (json.text(element.text()).text().equals("*")) {
            words.add(json.word());
        }
        if (words.isEmpty()) {
            throw element.error(element.text() + " must be \"*\" or {\"AWS\": ...}");
        }
        return new Principals(
                words.stream().map(word -> name(word, scope)).collect(Collectors.toSet()),
                element.text().equals("NotPrincipal"));
    }

    private static String name(Word word, @Nullable PolicyScope scope) {
        Matcher parts = NAME.matcher(word.text());
        if (word.text().equals("*")) {
            return "*";
        } else if (!parts.matches()) {
            throw word.error("'" + word.text()
                    + "' is no principal of this server; write *, an account, or arn:aws:iam::ACCOUNT:user/NAME");
        }
        String account = Objects.requireNonNullElse(parts.group(1), parts.group(2));
        if (scope != null && !account.equals(scope.account())) {
            throw word.error(
                    "the account of this server is " + scope.account() + ", so '" + word.text() + "' never matches");
        }
        return parts.group(3) == null || parts.group(3).equals("root") ? account : word.text();
    }

    /** As at Amazon, allowing the account leaves the decision to the policies of its users, and denying it denies them all. */
    boolean include(Principal principal, Effect effect) {
        boolean isNamed = names.contains("*") || names.contains(principal.arn());
        return isNegated ? !isNamed : isNamed || (effect == Effect.DENY && names.contains(principal.account()));
    }
}
