/** Finds the other rows that a deletion reaches through foreign keys. */
import { listing, unlessRefused } from "../common/api.js";
import { childrenOf } from "../common/catalog.js";
import { counted, el } from "../common/dom.js";
import { equalTo } from "../common/rows.js";
import { attribute, quotedName } from "../common/values.js";

/** @typedef {import("../common/values.js").Item} Item */
/** @typedef {import("../common/catalog.js").ForeignKey} ForeignKey */

/** The foreign keys to a table that act on a deletion. @param {string} table @param {string} [session] */
async function actionsOn(table, session) {
  return (await childrenOf(table, { session })).filter((key) => /^(CASCADE|SET)/.test(key.onDelete));
}

/** Null if a policy forbids the query. @param {ForeignKey} key @param {Item[]} parents @param {string} [session] */
async function countChildren(key, parents, session) {
  const each = parents.map((parent) =>
    equalTo(
      key.columns,
      key.referenced.map((name) => attribute(parent, name) ?? { NULL: true }),
    ),
  );
  const sql = `SELECT /*+ CONSISTENT */ COUNT(*) AS n FROM ${quotedName(key.table)} WHERE ${each.map(({ condition }) => condition).join(" OR ")}`;
  const rows = await unlessRefused(listing(sql, { session, parameters: each.flatMap(({ parameters }) => parameters) }));
  return rows && Number(rows[0].n);
}

/** A list for a dialog, or null if no other row changes. @param {string} table @param {Item[]} items @param {string} [session] */
export async function effectsOfDeleting(table, items, session) {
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
    const count = await countChildren(key, items, session);
    if (count !== 0) {
      note(key, `${count === null ? "its rows" : counted(count, "row")} of ${key.table}`);
    }
  }
  for (const parent of reached) {
    (await actionsOn(parent, session)).forEach((key) => note(key, `the rows of ${key.table} that refer to deleted rows of ${parent}`));
  }
  return effects.length > 0 ? el("ul", {}, effects) : null;
}
