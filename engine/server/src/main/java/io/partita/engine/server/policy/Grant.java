package io.partita.engine.server.policy;

/** For which items of a table the policies of a user allow an action. */
public enum Grant {
    NO_ITEMS,
    /** It depends on whether a read asks for whole items. */
    SOME_ATTRIBUTES,
    /** It depends on the keys or attributes of the request. */
    SOME_ITEMS,
    ALL_ITEMS
}
