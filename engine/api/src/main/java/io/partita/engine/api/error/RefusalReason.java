package io.partita.engine.api.error;

import java.util.regex.Pattern;

/**
 * Why a store has refused a request, where the {@link ErrorCode} does not say enough.
 *
 * <p>Amazon, servers and nodes send only a code and a text, so the text decides, for every store alike. No other class
 * reads it. A reason is recognized by how the text begins, because names and values of the user follow later. The first
 * reason that matches applies. A release may add reasons.
 */
public enum RefusalReason {
    /** The request names another schema version than its table has. */
    SCHEMA_CHANGED(Pattern.quote(StoreException.SCHEMA_CHANGED)),
    /** The table lacks an index, or the order of which a range is read. */
    UNKNOWN_INDEX("The table does not have the specified index", "The key is not ordered"),
    /** The key of a request has other attributes or types than the key of its table. */
    KEY_MISMATCH("The provided key element does not match the schema"),
    /** A key condition compares a key with a value of another type. */
    KEY_CONDITION_MISMATCH(invalid("Condition parameter type does not match")),
    /** An item has a value of the wrong type for a key of its table or of an index. */
    KEY_TYPE(invalid("Type mismatch")),
    KEY_OR_NAME_TOO_LARGE(
            invalid("Size of hashkey|Aggregated size of|Size limit exceeded|Attribute name is too large")),
    EMPTY_STRING_KEY(emptyKey("string")),
    EMPTY_BINARY_KEY(emptyKey("binary")),
    ITEM_TOO_LARGE("Item size "),
    TRANSACTION_TOO_LARGE("A transaction has ", "The items of a transaction have "),

    /** Something else passes a limit: a document, an expression, a definition or a message. */
    TOO_LARGE(
            "Nesting Levels have exceeded",
            "Expression size has exceeded",
            "Combined size of ",
            "The values exceed ",
            "Transaction payload size ",
            "Payload in response is too large",
            "The number of query conditions ",
            "(?:An?|The) [a-z ]+ is too large: it has ",
            "the endpoint, or a gateway before it, answered with HTTP status 413",
            invalid("(?:Number of|The sum of|GlobalSecondaryIndex count) [\\w ,]*exceeds ")),
    NUMBER_OUT_OF_RANGE("Number (?:over|under)flow", "Attempting to store more than 38 significant digits"),
    /** An update computes with an attribute that has another type in the item. */
    STORED_OPERAND_TYPE("An operand in the update expression has an incorrect data type"),
    /** A value of the request has a type that its operator does not take. */
    OPERAND_TYPE(
            "Incorrect operand type ",
            "The BETWEEN operator requires same data type",
            "Key attribute's data type should match",
            "Type mismatch for attribute to update"),
    /** An update computes with an attribute that the item lacks. */
    MISSING_OPERAND("The provided expression refers to an attribute that does not exist"),
    /** An update writes into a map or list that the item lacks. */
    MISSING_PARENT("The document path provided in the update expression is invalid"),
    /** A path is wrong, whatever the item is. */
    INVALID_PATH(
            "Two document paths ",
            "The document path ",
            "Operator or function requires a document path",
            "An expression attribute name used in the document path"),
    /** Any other value that does not fit its table. */
    INVALID_PARAMETER(invalid("")),
    /** Global indexes do not keep up with their table. */
    INDEX_BACKLOG(ErrorCode.THROTTLED, Pattern.quote(Throttling.OF_INDEXES)),
    /** A transaction needs more units than its table has at hand, so that no wait helps. */
    BEYOND_CAPACITY(ErrorCode.THROTTLED, Pattern.quote(RefusalTexts.BEYOND_CAPACITY)),

    /** A guard or link names a row that the policies deny. */
    FORBIDDEN_ROW(ErrorCode.ACCESS_DENIED, Pattern.quote(RefusalTexts.FORBIDDEN_ROW)),
    /** An expression has more than 300 operators. */
    TOO_MANY_OPERATORS("The expression contains too many operators"),
    /** The code says all that is known. */
    OTHER("");

    /** What may precede a mistake in a request: the member in which it is. */
    private static final Pattern PLACE = Pattern.compile("(?:1 validation error detected: )?(?:Invalid \\w+Expression: "
            + "|ExpressionAttributeValues contains invalid value: |The provided starting key is invalid: )?");

    private final ErrorCode code;
    private final Pattern beginning;

    RefusalReason(String... beginnings) {
        this(ErrorCode.VALIDATION, String.join("|", beginnings));
    }

    RefusalReason(ErrorCode code, String beginning) {
        this.code = code;
        this.beginning = Pattern.compile(beginning);
    }

    private static String invalid(String beginnings) {
        return "One or more parameter values were invalid: (?:" + beginnings + ")";
    }

    private static String emptyKey(String type) {
        return "One or more parameter values (?:are not valid\\.|were invalid:) (?:[\\w ]+ is not supported\\. )?"
                + "(?:The AttributeValue for a key attribute cannot|An AttributeValue may not) contain an empty "
                + type;
    }

    static RefusalReason of(StoreException failure) {
        String text = PLACE.matcher(String.valueOf(failure.getMessage())).replaceFirst("");
        for (RefusalReason reason : values()) {
            if (reason.code == failure.code() && reason.beginning.matcher(text).lookingAt()) {
                return reason;
            }
        }
        return OTHER;
    }
}
