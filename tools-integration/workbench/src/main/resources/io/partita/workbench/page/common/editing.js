/** Adds, changes and deletes single items. */
import { Refusal, openSession, run } from "./api.js";
import { valueType } from "./catalog.js";
import { confirmDeletion } from "./children.js";
import { counted, dialog } from "./dom.js";
import { itemForm, unfilled } from "./item-form.js";
import { addressOf, itemOf, selection } from "./rows.js";
import { attribute, quotedName } from "./values.js";

/** @typedef {import("./catalog.js").Table} Table */
/** @typedef {import("./values.js").Item} Item */

const CONFLICT = "Another client has changed or deleted this item since it was opened. Nothing was saved; cancel, and open it again.";

/** @param {Table} table @param {import("./api.js").Options} options */
export function addItem(table, options = {}) {
  const columns = table.columns.filter((column) => column.isDeclared || table.key.includes(column.name));
  const first = Object.fromEntries(columns.map((column) => [column.name, unfilled(valueType(column))]));
  const form = itemForm(first, table.key, false);
  return dialog(
    `New item of ${table.name}`,
    [form.element],
    [
      "Save",
      () => {
        // A field that stays empty is left out, so that the column gets its default.
        const item = form.read((name, value) => !same(value, attribute(first, name)) && !same(value, unfilled("BOOL")));
        return run(`INSERT INTO ${quotedName(table.name)} VALUE ?`, { ...options, parameters: [{ M: item }] });
      },
    ],
  );
}

/**
 * A JSON column takes text as JSON text, so a string that stays one gets its quotes.
 *
 * @param {Table} table
 * @param {Item} before
 * @param {Item} after
 */
function withJsonText(table, before, after) {
  const values = { ...after };
  for (const { name, type } of table.columns) {
    const former = attribute(before, name);
    const value = attribute(after, name);
    if (type.startsWith("JSON") && former && "S" in former && value && "S" in value) {
      values[name] = { S: JSON.stringify(value.S) };
    }
  }
  return values;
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
  const { where, parameters: key } = addressOf(table, shown);
  const read = async (/** @type {string | undefined} */ within) =>
    (await run(`SELECT /*+ CONSISTENT */ ${selection(table)} ${where}`, { session: within, parameters: key })).rows.map(itemOf)[0];
  const before = await read(session);
  if (!before) {
    throw new Error("This item no longer exists; run the query again.");
  }

  /** The commit fails if the item changes after it was compared. @param {string} sql @param {import("./values.js").Value[]} parameters */
  async function writeUnlessChanged(sql, parameters) {
    const own = session ? { session, close: () => run("ROLLBACK", { session }) } : await openSession("sql");
    try {
      await run("BEGIN ISOLATION LEVEL SERIALIZABLE", own);
      if (!same(await read(own.session), before)) {
        throw new Error(CONFLICT);
      }
      const { count } = await run(sql, { ...own, parameters });
      if (count !== 1) {
        throw new Error(`This would change ${counted(count, "row")} instead of one. Nothing was saved; use SQL.`);
      }
      await run("COMMIT", own);
    } catch (failure) {
      throw failure instanceof Refusal && failure.state === "40001" ? new Error(CONFLICT) : failure;
    } finally {
      await own.close();
    }
  }

  /** UPDATE keeps the form of undeclared attributes, and UPSERT needs a key and cannot write generated columns. @param {Item} after */
  async function save(after) {
    const changed = Object.keys({ ...before, ...after }).filter((each) => !same(attribute(before, each), attribute(after, each)));
    const set = changed.filter((each) => attribute(after, each));
    const removed = changed.filter((each) => !attribute(after, each));
    const values = withJsonText(table, before, after);
    if (table.key.length > 0 && set.some((each) => !table.columns.some((column) => column.name === each && column.isDeclared))) {
      await writeUnlessChanged(`UPSERT INTO ${name} VALUE ?`, [{ M: values }]);
    } else if (changed.length) {
      const clauses = [...set.map((each) => `SET ${quotedName(each)} = ?`), ...removed.map((each) => `REMOVE ${quotedName(each)}`)];
      await writeUnlessChanged(`UPDATE ${name} ${clauses.join(" ")} ${where}`, [...set.map((each) => values[each]), ...key]);
    }
  }

  const form = itemForm(before, table.key, true);
  return dialog(
    `Item of ${table.name}`,
    [form.element],
    [
      "Delete item",
      async () => (await confirmDeletion(table.name, before, session)) && writeUnlessChanged(`DELETE FROM ${name} ${where}`, key),
      "danger",
    ],
    ["Save", () => save(form.read())],
  );
}
