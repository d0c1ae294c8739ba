package io.partita.tck.sql.history;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * What two clients were told when a statement of the first overlapped with statements of the second.
 *
 * @param ofOthers the answers to the statements meanwhile, and then to those afterwards
 */
record History(String ofPaused, List<String> ofOthers) {

    /** The history in which the paused statement runs alone, before the other statement of this position. */
    static <S> History serial(S paused, List<S> others, int position, Function<S, String> database) {
        List<String> answers = new ArrayList<>();
        others.subList(0, position).forEach(statement -> answers.add(database.apply(statement)));
        String ofPaused = database.apply(paused);
        others.subList(position, others.size()).forEach(statement -> answers.add(database.apply(statement)));
        return new History(ofPaused, answers);
    }

    /** @param mayBeUnknown whether the paused client may be told that its outcome is unknown, as a late write at Amazon is */
    boolean agreesWith(History serial, boolean mayBeUnknown) {
        return ofOthers.equals(serial.ofOthers)
                && (ofPaused.equals(serial.ofPaused) || (mayBeUnknown && ofPaused.equals("!08007")));
    }
}
