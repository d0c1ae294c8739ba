package io.partita.engine.server.wire;

import io.partita.engine.server.error.ServiceException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The constraints that a request breaks, of which the service names up to ten at once. For one request and one thread. */
public final class Violations {
    private static final int MAX_NAMED = 10;
    private static final int MAX_SHOWN = 1000;
    private static final int MAX_CLOSING = 100;

    private final boolean showsValues;
    private @Nullable List<String> texts;
    private final boolean isOfDriver;

    /** @param request says who has sent it, because some constraints are laxer for the driver */
    public Violations(Parameters request) {
        this(request, true);
    }

    /** @param showsValues false for the service of streams, which never repeats a value */
    Violations(Parameters request, boolean showsValues) {
        this.isOfDriver = request.isOfDriver();
        this.showsValues = showsValues;
    }

    boolean isOfDriver() {
        return isOfDriver;
    }

    boolean isFull() {
        return texts != null && texts.size() >= MAX_NAMED;
    }

    /**
     * Adds that a value breaks a constraint.
     *
     * @param value null if it is missing
     */
    public void add(@Nullable Object value, Location location, String constraint) {
        String shown = value == null ? " null" : " '" + text(value) + "'";
        say(showsValues ? "Value" + shown : "Value", location.toString(), constraint);
    }

    /**
     * Adds the constraints that the value of a member of the request breaks by itself, and none of what lies within it. The
     * newer checks of the service do not repeat the value, and write the member as requests do.
     */
    public <T> void addUnquoted(Member<T> member, @Nullable T value) {
        if (value != null) {
            member.broken(value).forEach(constraint -> say("Value", member.name(), constraint.text()));
        }
    }

    private void say(String value, String location, String constraint) {
        if (texts == null) {
            texts = new ArrayList<>();
        }
        if (!isFull()) {
            texts.add(sentence(value, location, constraint));
        }
    }

    private static String sentence(String value, String location, String constraint) {
        return value + " at '" + location + "' failed to satisfy constraint: " + constraint;
    }

    /** The whole text for one constraint in the newer checks of the service, which do not repeat the value. */
    public static String unquoted(String location, Constraint<?> constraint) {
        return "1 validation error detected: " + sentence("Value", location, constraint.text());
    }

    /** A request may be large, and its refusal need not be. A shortened list or map keeps its closing brackets. */
    private static String text(Object value) {
        String text = value.toString();
        if (text.length() <= MAX_SHOWN) {
            return text;
        }
        int closing = text.length();
        int earliest = Math.max(MAX_SHOWN, text.length() - MAX_CLOSING);
        while (closing > earliest && ")]}".indexOf(text.charAt(closing - 1)) >= 0) {
            closing--;
        }
        return text.substring(0, MAX_SHOWN) + "..." + text.substring(closing);
    }

    /**
     * Refuses the request if it breaks any.
     *
     * @throws ServiceException VALIDATION
     */
    public void raise() {
        if (texts != null) {
            String count = texts.size() + " validation error" + (texts.size() > 1 ? "s" : "") + " detected: ";
            throw ServiceException.validation(count + String.join("; ", texts));
        }
    }
}
