/** Adds, changes and deletes single items. */
import { Refusal, openSession, run } from "./api.js";
import { valueType } from "./catalog.js";
import { dialog } from "./dom.js";
import { blank, itemForm } from "./item-form.js";
import { attribute, itemOf, quotedName } from "./values.js";

/** @typedef {import("./catalog.js").Table} Table */
/** @typedef {import("./values.js").Item} Item */

const CONFLICT = "Another client has changed or deleted this item since it was opened. Nothing was saved; cancel, and open it again.";

/** @param {Table} table @param {import("./api.js").Options} options */
export function addItem(table, options = {}) {
  const columns = table.columns.filter((column) => column.isDeclared || table.key.includes(column.name));
  const first = Object.fromEntries(columns.map((column) => [column.name, blank(valueType(column))]));
  const form = itemForm(first, table.key, false);
  return dialog(
    `New item of ${table.name}`,
    [form.element],
    [
      "Save",
      () => {
        // A field that stays empty is left out, so that the column gets its default.
        const item = form.read((name, value) => !same(value, attribute(first, name)) || "BOOL" in value);
        return run(`INSERT INTO ${quotedName(table.name)} VALUE ?`, { ...options, parameters: [{ M: item }] });
      },
    ],
  );
}

/** @param {unknown} a @param {unknown} b */
function same(a, b) {
  return JSON.stringify(a) === JSON.stringify(b);
}

/**
 * Reads the whole item first, because an index may have only a part of it.
 *
 * @param {Table} table
 * @param {Item} shown
 * @param {string} [session] of a model, which no other client has
 */
export async function editItem(table, shown, session) {
  const name = quotedName(table.name);
  const where = `WHERE ${table.key.map((column) => `${quotedName(column)} = ?`).join(" AND ")}`;
  const key = table.key.map((column) => shown[column]);
  const read = async (/** @type {string | undefined} */ within) =>
    (
      await run(`SELECT /*+ CONSISTENT */ VALUE "the item" FROM ${name} AS "the item" ${where}`, { session: within, parameters: key })
    ).rows.map(itemOf)[0];
  const before = await read(session);
  if (!before) {
    throw new Error("This item no longer exists; run the query again.");
  }

  /** The commit fails if the item changes after it was compared. @param {string} sql @param {import("./values.js").Value[]} parameters */
  async function writeUnlessChanged(sql, parameters) {
    if (session) {
      await run(sql, { session, parameters });
      return;
    }
    const own = await openSession("sql");
    try {
      await run("BEGIN ISOLATION LEVEL SERIALIZABLE", own);
      if (!same(await read(own.session), before)) {
        throw new Error(CONFLICT);
      }
      await run(sql, { ...own, parameters });
      await run("COMMIT", own);
    } catch (failure) {
      throw failure instanceof Refusal && failure.state === "40001" ? new Error(CONFLICT) : failure;
    } finally {
      own.close();
    }
  }

  /** UPDATE keeps the form of undeclared attributes, and UPSERT cannot write generated columns. @param {Item} after */
  async function save(after) {
    const changed = Object.keys({ ...before, ...after }).filter((each) => !same(attribute(before, each), attribute(after, each)));
    const set = changed.filter((each) => attribute(after, each));
    const removed = changed.filter((each) => !attribute(after, each));
    if (set.some((each) => !table.columns.some((column) => column.name === each && column.isDeclared))) {
      await writeUnlessChanged(`UPSERT INTO ${name} VALUE ?`, [{ M: after }]);
    } else if (changed.length) {
      const clauses = [...set.map((each) => `SET ${quotedName(each)} = ?`), ...removed.map((each) => `REMOVE ${quotedName(each)}`)];
      await writeUnlessChanged(`UPDATE ${name} ${clauses.join(" ")} ${where}`, [...set.map((each) => after[each]), ...key]);
    }
  }

  const form = itemForm(before, table.key, true);
  return dialog(
    `Item of ${table.name}`,
    [form.element],
    ["Delete item", () => writeUnlessChanged(`DELETE FROM ${name} ${where}`, key)],
    ["Save", () => save(form.read())],
  );
}
