/** Reads items together with what identifies them. A row of a table without a primary key has a hidden id. */
import { storedName } from "./catalog.js";
import { attribute, quotedName } from "./values.js";

/** @typedef {import("./catalog.js").Table} Table */
/** @typedef {import("./values.js").Item} Item */
/** @typedef {import("./values.js").Value} Value */

const HIDDEN_KEY = ["partita$partition", "partita$row"];

/** They are kept beside the items, so that no form or file shows them. @type {WeakMap<Item, (Value | null)[]>} */
const hiddenKeys = new WeakMap();

/** @param {Table} table @param {string} index or empty */
export function source(table, index) {
  return [table.name, storedName(index)].filter(Boolean).map(quotedName).join(".");
}

/** What follows SELECT in a query of items, up to WHERE. @param {Table} table @param {string} index or empty */
export function selection(table, index = "") {
  const outputs = table.key.length || table.kind === "VIEW" ? `VALUE "the item"` : ["the item", ...HIDDEN_KEY].map(quotedName).join(", ");
  return `${outputs} FROM ${source(table, index)} AS "the item"`;
}

/** The item in a row of such a query. @param {(Value | null)[]} row @returns {Item} */
export function itemOf([value, ...hiddenKey]) {
  const item = value && "M" in value ? value.M : {};
  hiddenKeys.set(item, hiddenKey);
  return item;
}

/** The condition that finds exactly this item. @param {Table} table @param {Item} item from `itemOf` */
export function addressOf(table, item) {
  return table.key.length
    ? equalTo(
        table.key,
        table.key.map((name) => attribute(item, name)),
      )
    : equalTo(HIDDEN_KEY, hiddenKeys.get(item) ?? []);
}

/** A condition and its parameters. @param {string[]} names @param {(Value | null)[]} values null for a missing attribute */
export function equalTo(names, values) {
  return {
    condition: names.map((name, i) => `${quotedName(name)} ${values[i] ? "= ?" : "IS MISSING"}`).join(" AND "),
    parameters: values.filter((value) => value !== null),
  };
}
