/** Asks before the deletion of an item reaches other rows through foreign keys. */
import { Refusal, listing, post } from "./api.js";
import { counted, dialog, el } from "./dom.js";
import { equalTo } from "./rows.js";
import { attribute, quotedName } from "./values.js";

/** @typedef {import("./values.js").Item} Item */
/** @typedef {{table: string, columns: string[], referenced: string[], onDelete: string}} ForeignKey */

/** The foreign keys to a table that act on a deletion. @param {string} table @param {string} [session] @returns {Promise<ForeignKey[]>} */
async function actionsOn(table, session) {
  return (await post("delete-actions", { table, ...(session && { session }) })).keys;
}

/** Null if a policy forbids the query. @param {ForeignKey} key @param {Item} parent @param {string} [session] */
async function countChildren(key, parent, session) {
  const { where, parameters } = equalTo(
    key.columns,
    key.referenced.map((name) => attribute(parent, name) ?? { NULL: true }),
  );
  try {
    return Number(
      (await listing(`SELECT /*+ CONSISTENT */ COUNT(*) AS n FROM ${quotedName(key.table)} ${where}`, { session, parameters }))[0].n,
    );
  } catch (failure) {
    if (failure instanceof Refusal) {
      return null;
    }
    throw failure;
  }
}

/** @param {string} table @param {Item} item @param {string} [session] @returns {Promise<boolean>} whether it is to be deleted */
export async function confirmDeletion(table, item, session) {
  /** @type {HTMLElement[]} */
  const effects = [];
  /** The tables that lose rows. The set grows while it is walked. @type {Set<string>} */
  const reached = new Set();

  /** @param {ForeignKey} key @param {string} rows */
  function note(key, rows) {
    const deletes = key.onDelete === "CASCADE";
    effects.push(
      el("li", {}, deletes ? `deletes ${rows}` : `sets ${key.columns.join(", ")} to ${key.onDelete.slice("SET ".length)} in ${rows}`),
    );
    if (deletes) {
      reached.add(key.table);
    }
  }

  for (const key of await actionsOn(table, session)) {
    const count = await countChildren(key, item, session);
    if (count !== 0) {
      note(key, `${count === null ? "its rows" : counted(count, "row")} of ${key.table}`);
    }
  }
  for (const parent of reached) {
    (await actionsOn(parent, session)).forEach((key) => note(key, `the rows of ${key.table} that refer to deleted rows of ${parent}`));
  }
  return (
    effects.length === 0 ||
    dialog(
      "Other rows refer to this item",
      [el("p", {}, `Deleting this item of ${table} also`), el("ul", {}, effects)],
      ["Delete", () => null, "danger"],
    )
  );
}
