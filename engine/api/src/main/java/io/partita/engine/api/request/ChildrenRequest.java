package io.partita.engine.api.request;

import io.partita.engine.api.item.Item;

/**
 * Asks how a table refers to a parent table.
 *
 * @param key of the parent row whose children are wanted; empty for only the foreign keys
 */
public record ChildrenRequest(String table, String parent, Item key) {}
