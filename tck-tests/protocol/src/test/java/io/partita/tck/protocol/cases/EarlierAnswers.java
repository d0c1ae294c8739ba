package io.partita.tck.protocol.cases;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Texts that a server makes up and a later case needs. {@code ${StreamArn}} is the first such member of the last answer that had any, and
 * {@code ${ShardId 2}} is the second.
 */
final class EarlierAnswers {
    private static final Pattern REFERENCE = Pattern.compile("\\$\\{([A-Z]\\w+)(?: ([1-9]))?}");
    private static final Pattern MEMBER = Pattern.compile("\"([A-Z]\\w+)\":\"([^\"\\\\]*+)\"");

    private static final Pattern MADE_UP =
            Pattern.compile("/(backup|export|import)/<any>|\"(NextToken|RevisionId)\":\"<any>");

    private final Map<String, List<String>> members = new HashMap<>();

    /** Whether a case refers to an earlier answer, or gets one that a later case may refer to. */
    static boolean areNeededBy(Case each) {
        return REFERENCE.matcher(each.request() + each.answer()).find()
                || MADE_UP.matcher(each.answer()).find();
    }

    void note(String answer) {
        Map<String, List<String>> found = new HashMap<>();
        MEMBER.matcher(answer)
                .results()
                .forEach(member -> found.computeIfAbsent(member.group(1), name -> new ArrayList<>())
                        .add(member.group(2)));
        members.putAll(found);
    }

    Case filled(Case each) {
        return new Case(
                each.name(),
                each.place(),
                each.operation(),
                each.bends(),
                filled(each.request()),
                filled(each.answer()));
    }

    private String filled(String text) {
        return REFERENCE
                .matcher(text)
                .replaceAll(reference -> Matcher.quoteReplacement(
                        Objects.requireNonNull(members.get(reference.group(1)), reference.group())
                                .get(reference.group(2) == null ? 0 : Integer.parseInt(reference.group(2)) - 1)));
    }
}
