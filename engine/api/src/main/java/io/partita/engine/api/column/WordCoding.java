package io.partita.engine.api.column;

import io.partita.engine.api.item.AttributeValue;
import java.util.List;

/** A few values of any type, its words. A code is the place of a word among them. */
public class WordCoding implements Coding {

    /** The coding of predicates. */
    public static final WordCoding TRUTH = new WordCoding(List.of(AttributeValue.of(false), AttributeValue.of(true)));

    final List<AttributeValue> words;

    WordCoding(List<AttributeValue> words) {
        this.words = words;
    }

    final int size() {
        return words.size();
    }

    @Override
    public final AttributeValue value(long code) {
        return words.get((int) code);
    }

    @Override
    public long code(AttributeValue value) {
        int place = words.indexOf(value);
        return place < 0 ? ValueVector.OTHER : place;
    }
}
