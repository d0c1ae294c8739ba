package io.partita.session.wire;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The order in which messages number or carry the members of each type: the components of a record, the constants of an
 * enum, and the cases of a sealed type. The bytes follow this order, so the declarations are free to change theirs.
 *
 * @param newest the highest revision of any member
 */
record Layout(int newest, Map<Class<?>, List<Member>> types) {
    /**
     * A component, constant or case.
     *
     * @param since the first revision that has it
     * @param substitute the value that earlier revisions imply for a component, or the constant that they get in place
     *     of this one. They cannot carry a case, or a constant without a substitute
     */
    record Member(
            String name,
            int since,
            @Nullable Object substitute,
            @Nullable Form form) {
        /** Its name in the declaration of its type. */
        String declared() {
            return form == null ? name : form.component();
        }
    }

    /**
     * How messages carry a component whose declaration has changed since their release.
     *
     * @param type of the value in a message
     */
    record Form(String component, Class<?> type, UnaryOperator<Object> sent, UnaryOperator<Object> received) {}

    static Layout from(int revision) {
        return new Layout(revision, Map.of());
    }

    /** Adds a type to the newest revision. White space separates the names of its members. */
    Layout with(Class<?> type, String names) {
        return appending(
                newest,
                type,
                Stream.of(names.split("\\s+", -1))
                        .filter(name -> !name.isEmpty())
                        .map(name -> new Member(name, newest, null, null))
                        .toList());
    }

    /** Adds a member to a type that earlier revisions have. */
    Layout adding(int revision, Class<?> type, String name, @Nullable Object substitute) {
        return appending(revision, type, List.of(new Member(name, revision, substitute, null)));
    }

    /** Gives a released component the form by which a record has it now. */
    Layout converting(Class<?> type, String name, Form form) {
        Map<Class<?>, List<Member>> converted = new LinkedHashMap<>(types);
        converted.put(
                type,
                types.get(type).stream()
                        .map(member -> member.name().equals(name)
                                ? new Member(name, member.since(), member.substitute(), form)
                                : member)
                        .toList());
        return new Layout(newest, converted);
    }

    private Layout appending(int revision, Class<?> type, List<Member> added) {
        List<Member> members = new ArrayList<>(types.getOrDefault(type, List.of()));
        members.addAll(added);
        Map<Class<?>, List<Member>> extended = new LinkedHashMap<>(types);
        extended.put(type, members);
        return new Layout(Math.max(newest, revision), extended);
    }

    /**
     * Returns the members of a type in all revisions.
     *
     * @throws IllegalStateException if they are not the declared ones, because a message would then lose a value
     */
    List<Member> members(Class<?> type, Set<String> declared) {
        List<Member> members = types.getOrDefault(type, List.of());
        List<String> names = members.stream().map(Member::declared).toList();
        if (names.size() != declared.size() || !names.containsAll(declared)) {
            throw new IllegalStateException(type.getName() + " declares " + declared + ", but its messages have "
                    + names + "; keep the released members, and add each new one to the next revision in Revisions");
        }
        return members;
    }
}
