package io.partita.parser.syntax;

import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** PostgreSQL's names of the SQLSTATEs that a block may meet. Source: the appendix "PostgreSQL Error Codes" of its manual. */
public final class ErrorConditions {
    private static final Pattern STATE = Pattern.compile("[0-9A-Z]{5}");

    private static final Map<String, String> STATES = Arrays.stream("""
                    feature_not_supported=0A000 cardinality_violation=21000
                    data_exception=22000 string_data_right_truncation=22001 numeric_value_out_of_range=22003
                    null_value_not_allowed=22004 invalid_datetime_format=22007 datetime_field_overflow=22008
                    sequence_generator_limit_exceeded=2200H substring_error=22011 division_by_zero=22012
                    interval_field_overflow=22015 invalid_regular_expression=2201B invalid_argument_for_logarithm=2201E
                    invalid_argument_for_power_function=2201F invalid_parameter_value=22023 invalid_escape_sequence=22025
                    array_subscript_error=2202E invalid_text_representation=22P02
                    integrity_constraint_violation=23000 restrict_violation=23001 not_null_violation=23502
                    foreign_key_violation=23503 unique_violation=23505 check_violation=23514 exclusion_violation=23P01
                    invalid_transaction_state=25000 active_sql_transaction=25001 read_only_sql_transaction=25006
                    dependent_objects_still_exist=2BP01 invalid_transaction_termination=2D000 invalid_schema_name=3F000
                    syntax_error_or_access_rule_violation=42000 insufficient_privilege=42501 syntax_error=42601
                    duplicate_column=42701 ambiguous_column=42702 undefined_column=42703 undefined_object=42704
                    duplicate_object=42710 duplicate_function=42723 datatype_mismatch=42804 wrong_object_type=42809
                    invalid_foreign_key=42830 cannot_coerce=42846 undefined_function=42883 generated_always=428C9
                    undefined_table=42P01 duplicate_database=42P04 duplicate_schema=42P06 duplicate_table=42P07
                    invalid_column_reference=42P10 invalid_table_definition=42P16 invalid_object_definition=42P17
                    with_check_option_violation=44000 insufficient_resources=53000 disk_full=53100
                    program_limit_exceeded=54000 object_not_in_prerequisite_state=55000 object_in_use=55006
                    lock_not_available=55P03 undefined_file=58P01
                    plpgsql_error=P0000 raise_exception=P0001 no_data_found=P0002 too_many_rows=P0003""".split("\\s+"))
            .map(entry -> entry.split("=", 2))
            .collect(Collectors.toUnmodifiableMap(entry -> entry[0], entry -> entry[1]));

    /** After these classes the statement has to stop, or its transaction is over: a lost connection, a conflict, a cancel, a defect. */
    private static final Pattern FINAL = Pattern.compile("(08|40|57|XX)...|54P02|25P03");

    /** Partita may lack a feature, a function or a spelling that PostgreSQL has, or have a lower limit. 42000 and 22023 are its refusals of all other forms and arguments. */
    private static final Pattern OF_PARTITA = Pattern.compile("(0A|54)...|22023|2201B|42(000|601|804|883)");

    private ErrorConditions() {}

    /** Returns the SQLSTATE that a text is or names. */
    public static Optional<String> stateOf(String text) {
        return STATE.matcher(text).matches()
                ? Optional.of(text)
                : Optional.ofNullable(STATES.get(text.toLowerCase(Locale.ROOT)));
    }

    /** Whether a handler may take an error. */
    public static boolean isCatchable(String state) {
        return !FINAL.matcher(state).matches();
    }

    /** Whether PostgreSQL may have run a statement that has failed with this state. OTHERS would then hide work that was not done. */
    public static boolean mayBeOfPartita(String state) {
        return OF_PARTITA.matcher(state).matches();
    }
}
