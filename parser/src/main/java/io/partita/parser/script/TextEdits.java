package io.partita.parser.script;

import io.partita.parser.syntax.Position;
import java.util.Comparator;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Changes to a text, which refer to its original positions and do not overlap. A repeated change counts once. */
public final class TextEdits {
    private final String text;
    private final NavigableMap<Range, String> edits =
            new TreeMap<>(Comparator.comparingInt(Range::begin).thenComparingInt(Range::end));

    private record Range(int begin, int end) {}

    public TextEdits(String text) {
        this.text = text;
    }

    public static int end(Position position) {
        return position.offset() + position.length();
    }

    public String original() {
        return text;
    }

    public String original(Position position) {
        return text.substring(position.offset(), end(position));
    }

    public void replace(int begin, int end, String replacement) {
        edits.put(new Range(begin, end), replacement);
    }

    public void replace(Position position, String replacement) {
        replace(position.offset(), end(position), replacement);
    }

    public void append(Position position, String addition) {
        replace(end(position), end(position), addition);
    }

    public boolean touch(Position position) {
        Range first = edits.ceilingKey(new Range(position.offset(), 0));
        return first != null && first.begin() < end(position);
    }

    /** The changed text. A quoted name needs no spaces around it, and the word in its place may. */
    public String apply() {
        StringBuilder changed = new StringBuilder(text);
        edits.descendingMap().forEach((range, replacement) -> {
            changed.replace(range.begin(), range.end(), replacement);
            separate(changed, range.begin() + replacement.length());
            separate(changed, range.begin());
        });
        return changed.toString();
    }

    private static void separate(StringBuilder text, int at) {
        if (at > 0 && at < text.length() && isOfName(text.charAt(at - 1)) && isOfName(text.charAt(at))) {
            text.insert(at, ' ');
        }
    }

    private static boolean isOfName(char sign) {
        return sign == '"' || Character.isJavaIdentifierPart(sign);
    }
}
