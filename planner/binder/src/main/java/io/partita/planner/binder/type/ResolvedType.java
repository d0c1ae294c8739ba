package io.partita.planner.binder.type;

import io.partita.engine.api.system.StoredNames;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.TypeName;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.catalog.UserTypes;
import io.partita.planner.catalog.constraint.RuleText;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.type.DeclaredType;
import io.partita.planner.values.type.Domain;
import io.partita.planner.values.type.TypeNames;
import io.partita.planner.values.type.UserType;
import io.partita.planner.values.type.VectorValues;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What the name of a type means.
 *
 * @param builtIn how its values are stored and computed. For an unknown name, it is that name
 * @param user the enum or domain that it is, or the enum of its elements; or null
 */
public record ResolvedType(TypeName builtIn, @Nullable UserType user) {

    private static final Set<String> KEPT_AS_TEXT = Set.of("VARBIT", "BIT VARYING");

    private static final Set<String> UNSUPPORTED = Set.of(
            "VARBIT",
            "BIT VARYING",
            "TSVECTOR",
            "TSQUERY",
            "REGCONFIG",
            "HSTORE",
            "LTREE",
            "GEOMETRY",
            "GEOGRAPHY",
            "POINT",
            "LINE",
            "LSEG",
            "BOX",
            "PATH",
            "POLYGON",
            "CIRCLE",
            "INT4RANGE",
            "INT8RANGE",
            "NUMRANGE",
            "DATERANGE",
            "TSRANGE",
            "TSTZRANGE",
            "INT4MULTIRANGE",
            "INT8MULTIRANGE",
            "NUMMULTIRANGE",
            "DATEMULTIRANGE",
            "TSMULTIRANGE",
            "TSTZMULTIRANGE",
            "MACADDR8",
            "NAME",
            "REGTYPE",
            "PG_LSN",
            "PG_SNAPSHOT",
            "TXID_SNAPSHOT");

    /** A built-in type goes first, unless the name is quoted. So most names cost no request. */
    public static ResolvedType of(TypeName written, Binding binding) {
        boolean isArray = written.element().isPresent();
        TypeName single = written.element().orElse(written);
        if (TypeNames.isReserved(single.name())) {
            return new ResolvedType(written, null);
        }
        UserType user = binding.catalog().types().find(single.identifier());
        if (user != null) {
            binding.definitions().add(user);
        }
        if (user != null && !single.arguments().isEmpty()) {
            throw BindingRefusals.invalid(
                    "the type " + user.name() + " takes no length; leave it out", written.position());
        } else if (user instanceof Domain && isArray) {
            throw BindingRefusals.unsupported(
                    "arrays of a domain are not supported; use an array of " + user.base(), written.position());
        }
        TypeName base = user == null ? unquoted(single) : declared(user.base(), written.position());
        if (KEPT_AS_TEXT.contains(base.name())) {
            warnOfText(base.name(), binding);
            String length =
                    base.arguments().isEmpty() ? "" : "(" + base.arguments().get(0) + ")";
            base = new TypeName("TEXT", List.of(), written.position()).standingFor("VARBIT" + length);
        } else if (base.name().equals(VectorValues.TYPE)) {
            checkVector(base, isArray, written.position());
        } else if (!isArray && UNSUPPORTED.contains(base.name())) {
            throw binding.unsupported(
                    QueryErrorCode.INVALID_STATEMENT,
                    "the type " + base.name() + " is not supported; use TEXT or JSONB",
                    written.position());
        } else if (user == null
                && TypeNames.ofCast(base.name()) == null
                && binding.catalog().hasTable(StoredNames.of(UserTypes.stored(single.identifier())))) {
            throw binding.unsupported(
                    QueryErrorCode.INVALID_STATEMENT, "the row of a table is no type; use JSONB", written.position());
        }
        return new ResolvedType(isArray ? base.array() : base, user);
    }

    private static void checkVector(TypeName type, boolean isArray, Position position) {
        List<Integer> sizes = type.arguments();
        if (isArray) {
            throw BindingRefusals.invalid(
                    "arrays of vectors are not supported; keep each vector in a row of its own", position);
        } else if (sizes.size() > 1
                || sizes.stream().anyMatch(size -> size < 1 || size > VectorValues.MAX_DIMENSIONS)) {
            throw BindingRefusals.invalid(
                    "VECTOR takes its number of dimensions, from 1 to " + VectorValues.MAX_DIMENSIONS, position);
        }
    }

    /** A type from the text that a schema record has of it. */
    public static TypeName declared(String text, Position position) {
        DeclaredType type = DeclaredType.of(text);
        DeclaredType element = type.element();
        return element == null
                ? new TypeName(type.name(), type.arguments(), position)
                : declared(element.text(), position).array();
    }

    /** The type that a name would be without its quotes, as dumps write {@code "text"} and {@code public.citext}. */
    public static TypeName unquoted(TypeName type) {
        String word = type.identifier().text();
        if (!RuleText.ofName(word).equals(word)) {
            return type;
        }
        try {
            TypeName plain = ((Expression.Cast) RuleText.parse("NULL::" + word)).type();
            return TypeNames.ofCast(plain.name()) == null && !UNSUPPORTED.contains(plain.name())
                    ? type
                    : new TypeName(
                            plain.name(),
                            type.arguments().isEmpty() ? plain.arguments() : type.arguments(),
                            type.position());
        } catch (QueryException noType) {
            return type;
        }
    }

    public static void warnOfText(String type, Binding binding) {
        binding.warnings()
                .add(
                        new Execution.Warning(
                                Execution.Warning.OTHER_TYPE,
                                "the type " + type
                                        + " is TEXT in Partita, so its values are not checked, and are compared as they were written"));
    }

    public static boolean isUnsupported(TypeName type) {
        return UNSUPPORTED.contains(type.name());
    }
}
