package io.partita.engine.remote.expression;

import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Update;
import io.partita.engine.api.item.AttributeValue;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;

/** Writes an update: its clauses in the order SET, REMOVE, ADD, DELETE, each with its actions in their order. */
final class UpdateText {
    /** An item of 400 KB has no list with this many elements. */
    private static final Path.Index ABSENT = new Path.Index(1_000_000);

    private final Placeholders placeholders;

    private UpdateText(Placeholders placeholders) {
        this.placeholders = placeholders;
    }

    /** @param actions at least one */
    static String of(List<Update.Action> actions, Placeholders placeholders) {
        UpdateText writer = new UpdateText(placeholders);
        StringJoiner sets = new StringJoiner(",", "SET ", "").setEmptyValue("");
        StringJoiner removes = new StringJoiner(",", "REMOVE ", "").setEmptyValue("");
        StringJoiner adds = new StringJoiner(",", "ADD ", "").setEmptyValue("");
        StringJoiner deletes = new StringJoiner(",", "DELETE ", "").setEmptyValue("");
        for (Update.Action action : actions) {
            String path = placeholders.path(action.path());
            if (action instanceof Update.SetTo set) {
                sets.add(path + "=" + writer.value(set.value(), set.path()));
            } else if (action instanceof Update.Remove) {
                removes.add(path);
            } else if (action instanceof Update.Add add) {
                adds.add(path + " " + placeholders.value(add.value()));
            } else if (action instanceof Update.Delete delete) {
                deletes.add(path + " " + placeholders.value(delete.value()));
            }
        }
        StringJoiner clauses = new StringJoiner(" ");
        for (StringJoiner clause : List.of(sets, removes, adds, deletes)) {
            if (clause.length() > 0) {
                clauses.add(clause.toString());
            }
        }
        return clauses.toString();
    }

    private String value(Update.Value value, Path target) {
        if (value instanceof Update.Constant constant) {
            return placeholders.value(constant.value());
        } else if (value instanceof Update.At at) {
            return placeholders.path(at.path());
        } else if (value instanceof Update.IfNotExists absent) {
            return "if_not_exists(" + placeholders.path(absent.path()) + "," + value(absent.otherwise(), target) + ")";
        } else if (value instanceof Update.ListAppend append) {
            return concatenation(append, target);
        } else if (value instanceof Update.Plus plus) {
            return operand(plus.left(), target) + "+" + operand(plus.right(), target);
        } else if (value instanceof Update.Minus minus) {
            return operand(minus.left(), target) + "-" + operand(minus.right(), target);
        }
        throw new IllegalStateException("a value without a text: " + value);
    }

    private String operand(Update.Value value, Path target) {
        boolean sum = value instanceof Update.Plus || value instanceof Update.Minus;
        return sum ? "(" + value(value, target) + ")" : value(value, target);
    }

    /**
     * The protocol refuses list_append as an operand of list_append. Constant lists that are next to each other become one.
     * A call that is still nested becomes the default of an if_not_exists whose path leads nowhere.
     */
    private String concatenation(Update.ListAppend append, Path target) {
        List<Update.Value> lists = new ArrayList<>();
        flatten(append, lists);
        String text = value(lists.get(0), target);
        for (int i = 1; i < lists.size(); i++) {
            if (i > 1) {
                text = "if_not_exists(" + placeholders.path(new Path(target.attribute(), List.of(ABSENT))) + "," + text
                        + ")";
            }
            text = "list_append(" + text + "," + value(lists.get(i), target) + ")";
        }
        return text;
    }

    private static void flatten(Update.Value value, List<Update.Value> lists) {
        if (value instanceof Update.ListAppend append) {
            flatten(append.left(), lists);
            flatten(append.right(), lists);
        } else if (value instanceof Update.Constant constant
                && constant.value() instanceof AttributeValue.ListValue list
                && !lists.isEmpty()
                && lists.get(lists.size() - 1) instanceof Update.Constant last
                && last.value() instanceof AttributeValue.ListValue before) {
            List<AttributeValue> elements = new ArrayList<>(before.elements());
            elements.addAll(list.elements());
            lists.set(lists.size() - 1, new Update.Constant(AttributeValue.of(elements)));
        } else {
            lists.add(value);
        }
    }
}
