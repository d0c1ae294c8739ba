package io.partita.engine.server.policy;

import com.fasterxml.jackson.core.JsonLocation;
import io.partita.engine.server.policy.PolicyJson.Word;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads one statement of a policy. */
final class PolicyStatementReader {
    private static final List<String> ELEMENTS =
            List.of("Sid", "Effect", "Action", "NotAction", "Resource", "NotResource", "Condition");

    private final PolicyJson json;
    private final Set<String> identifiers;
    private final @Nullable StatementReview review;
    private final @Nullable PolicyScope scope;
    private final boolean isOfResource;
    private @Nullable Word principalElement;
    private @Nullable Principals principals;
    private @Nullable Effect effect;
    private @Nullable Word actionElement;
    private @Nullable Word resourceElement;
    private final Set<Action> actions = EnumSet.noneOf(Action.class);
    private final Set<Action> namedActions = EnumSet.noneOf(Action.class);
    private final List<PolicyText> resources = new ArrayList<>();
    private final List<PolicyConditionReader.Located> conditions = new ArrayList<>();

    /**
     * A reader of the statement at which the parser stands.
     *
     * @param identifiers of the statements before, to which that of this one is added
     * @param scope where the statement must be able to apply, or null if it may be anywhere
     */
    PolicyStatementReader(PolicyJson json, Set<String> identifiers, @Nullable PolicyScope scope, boolean isOfResource) {
        this.scope = scope;
        this.isOfResource = isOfResource;
        this.json = json;
        this.identifiers = identifiers;
        this.review = scope == null ? null : new StatementReview(scope);
    }

    PolicyStatement read() {
        json.beginObject("a statement");
        Word start = json.word();
        JsonLocation location = start.location();
        Word name = json.nextName();
        while (name != null) {
            readElement(name);
            name = json.nextName();
        }
        Word statement = new Word("", location);
        if (effect == null) {
            throw statement.error("the statement has no Effect; write \"Effect\": \"Allow\" or \"Deny\"");
        } else if (actionElement == null) {
            throw statement.error(
                    "the statement has no Action; write \"Action\": \"dynamodb:GetItem\", or \"dynamodb:*\"");
        } else if (resourceElement == null) {
            throw statement.error("the statement has no Resource; write"
                    + " \"Resource\": \"arn:aws:dynamodb:*:*:table/NAME\", or \"*\"");
        }
        if (isOfResource && principals == null) {
            throw statement.error(
                    "the statement has no Principal; write \"Principal\": {\"AWS\": \"arn:aws:iam::ACCOUNT:user/NAME\"}, or \"*\"");
        } else if (principals != null && principals.isNegated() && effect == Effect.ALLOW) {
            throw statement.error("NotPrincipal goes only with \"Effect\": \"Deny\"");
        }
        boolean isNotAction = actionElement.text().equals("NotAction");
        boolean isNotResource = resourceElement.text().equals("NotResource");
        Set<Action> applied = isNotAction ? EnumSet.complementOf(EnumSet.copyOf(actions)) : actions;
        checkConditions(effect, applied, isNotAction ? Set.of() : namedActions);
        if (review != null && effect == Effect.DENY && !isNotResource) {
            review.checkDenied(resourceElement, resources, applied);
        }
        return new PolicyStatement(
                effect,
                applied,
                resources,
                isNotResource,
                conditions.stream()
                        .map(PolicyConditionReader.Located::condition)
                        .toList(),
                principals);
    }

    private void checkConditions(Effect of, Set<Action> applied, Set<Action> named) {
        if (review != null) {
            conditions.forEach(each -> review.checkCondition(each.key(), each.condition(), of, applied, named));
        }
    }

    private void readElement(Word name) {
        switch (name.text()) {
            case "Sid" -> readIdentifier();
            case "Effect" -> effect = effect(json.text("Effect"));
            case "Action", "NotAction" -> {
                actionElement = only(name, actionElement);
                json.texts(name.text()).forEach(this::addActions);
            }
            case "Resource", "NotResource" -> {
                resourceElement = only(name, resourceElement);
                json.texts(name.text()).forEach(this::addResource);
            }
            case "Condition" -> conditions.addAll(new PolicyConditionReader(json).read());
            case "Principal", "NotPrincipal" -> {
                if (!isOfResource) {
                    throw name.error("a policy of a user cannot have " + name.text()
                            + ": remove it, and attach the policy to the user");
                }
                principalElement = only(name, principalElement);
                principals = Principals.read(json, name, scope);
            }
            default -> throw name.error("unknown element '" + name.text() + "'" + Spelling.hint(name.text(), ELEMENTS));
        }
    }

    private void readIdentifier() {
        Word identifier = json.text("Sid");
        if (!identifier.text().matches("[A-Za-z0-9]*")) {
            throw identifier.error("the Sid '" + identifier.text() + "' may have only letters and digits");
        } else if (!identifier.text().isEmpty() && !identifiers.add(identifier.text())) {
            throw identifier.error("two statements have the Sid '" + identifier.text() + "'; give each its own");
        }
    }

    private static Effect effect(Word word) {
        return switch (word.text()) {
            case "Allow" -> Effect.ALLOW;
            case "Deny" -> Effect.DENY;
            default -> throw word.error("Effect must be \"Allow\" or \"Deny\", not '" + word.text() + "'");
        };
    }

    private static Word only(Word name, @Nullable Word before) {
        if (before != null) {
            throw name.error("the statement has both " + before.text() + " and " + name.text() + "; keep one of them");
        }
        return name;
    }

    private void addActions(Word word) {
        WildcardPattern pattern = WildcardPattern.of(word.text()).inLowerCase();
        List<Action> matching = Stream.of(Action.values())
                .filter(action -> pattern.matches(Action.folded(action.text())))
                .toList();
        if (matching.isEmpty()) {
            List<String> names = Stream.of(Action.values()).map(Action::text).toList();
            throw word.error("there is no action '" + word.text() + "'" + Spelling.hint(word.text(), names)
                    + (word.text().startsWith("dynamodb:") ? "" : "; only actions of DynamoDB are possible"));
        }
        actions.addAll(matching);
        if (pattern.isLiteral()) {
            namedActions.addAll(matching);
        }
    }

    private void addResource(Word word) {
        try {
            PolicyText text = PolicyText.parse(word.text());
            WildcardPattern pattern = text.pattern("anybody");
            ResourcePattern.of(pattern);
            if (review != null) {
                review.checkResource(word, pattern);
            }
            resources.add(text);
        } catch (IllegalArgumentException notAResource) {
            throw word.error(String.valueOf(notAResource.getMessage()));
        }
    }
}
