/** The statements that add, change and delete single items. */
import { Refusal, openSession, run, withoutPosition } from "../common/api.js";
import { columnNamed } from "../common/catalog.js";
import { counted } from "../common/dom.js";
import { isJsonNull } from "../common/json.js";
import { addressOf, itemOf, selection } from "../common/rows.js";
import { attribute, quotedName, same } from "../common/values.js";

/** @typedef {import("../common/api.js").Options} Options */
/** @typedef {import("../common/catalog.js").Table} Table */
/** @typedef {import("../common/values.js").Item} Item */
/** @typedef {import("../common/values.js").Value} Value */

export const CONFLICT =
  "Another client has changed or deleted this item since it was read. Nothing was saved; read it again, and repeat the change.";

/** Whether an edit cannot change a column. @param {Table} table @param {string} name */
export function isFixed(table, name) {
  return table.key.includes(name) || columnNamed(table, name)?.isGenerated === true;
}

/**
 * A parameter, and the expression that stores it as it is. Without a cast, SQL would read text as JSON in a JSON column, and as the
 * former type in an undeclared attribute.
 *
 * @param {Table} table
 * @param {string} name
 * @param {Value} value
 * @returns {{sql: string, value: Value}}
 */
export function operand(table, name, value) {
  const column = columnNamed(table, name);
  if (column?.stored === "JSON" && ("S" in value || isJsonNull(value))) {
    return { sql: "CAST(? AS JSONB)", value: { S: "S" in value ? JSON.stringify(value.S) : "null" } };
  }
  return { sql: "S" in value && (!column?.isDeclared || column.stored === "ANY") ? "CAST(? AS VARCHAR)" : "?", value };
}

/** The whole item as it is now; an index may have only a part. @param {Table} table @param {Item} item @param {Options} options */
export async function reread(table, item, options = {}) {
  const { condition, parameters } = addressOf(table, item);
  return (await run(`SELECT /*+ CONSISTENT */ ${selection(table)} WHERE ${condition}`, { ...options, parameters })).rows.map(itemOf).at(0);
}

/** @param {string} sql @param {Options} options */
function write(sql, options) {
  return run(sql, options).catch((failure) => {
    failure.message = withoutPosition(failure);
    throw failure;
  });
}

/** A column that the item lacks gets its default. @param {Table} table @param {Item} item @param {Options} options */
export function insert(table, item, options) {
  const operands = Object.entries(item).map(([name, value]) => operand(table, name, value));
  const values = `(${Object.keys(item).map(quotedName).join(", ")}) VALUES (${operands.map(({ sql }) => sql).join(", ")})`;
  return write(`INSERT INTO ${quotedName(table.name)} ${operands.length ? values : "DEFAULT VALUES"}`, {
    ...options,
    parameters: operands.map(({ value }) => value),
  });
}

/**
 * Runs a statement for each item, all in one transaction. It fails if an item is no longer as it was read, or changes before the commit.
 *
 * @param {Table} table
 * @param {Item[]} items
 * @param {string} sql up to WHERE
 * @param {Options} options a session is that of a model, which no other client has
 */
async function writeUnlessChanged(table, items, sql, { session, signal, parameters = [] }) {
  const own = session ? { session, close: () => run("ROLLBACK", { session }) } : await openSession("edit");
  const options = { session: own.session, signal };
  try {
    await run("BEGIN ISOLATION LEVEL SERIALIZABLE", own);
    for (const item of items) {
      if (!same(await reread(table, item, options), item)) {
        throw new Error(CONFLICT);
      }
    }
    for (const item of items) {
      const address = addressOf(table, item);
      const { count } = await write(`${sql} WHERE ${address.condition}`, {
        ...options,
        parameters: [...parameters, ...address.parameters],
      });
      // The cascade of an earlier item may have deleted a later one.
      if (count > 1 || (count === 0 && item === items[0])) {
        throw new Error(`This would change ${counted(count, "row")} instead of one. Nothing was saved; use SQL.`);
      }
    }
    await run("COMMIT", options);
  } catch (failure) {
    throw failure instanceof Refusal && failure.state === "40001" ? new Error(CONFLICT) : failure;
  } finally {
    await own.close();
  }
}

/** Writes the attributes that differ. @param {Table} table @param {Item} before from `reread` @param {Item} after @param {Options} options */
export async function update(table, before, after, options) {
  const changed = Object.keys({ ...before, ...after }).filter((name) => !same(attribute(before, name), attribute(after, name)));
  const fixed = changed.find((name) => isFixed(table, name));
  if (fixed) {
    throw new Error(
      `${fixed} is ${table.key.includes(fixed) ? "a part of the key" : "computed"}, so an edit cannot change it. Nothing was saved.`,
    );
  }
  const set = changed.filter((name) => attribute(after, name)).map((name) => ({ name, ...operand(table, name, after[name]) }));
  const removed = changed.filter((name) => !attribute(after, name));
  const clauses = [
    ...set.map(({ name, sql }) => `SET ${quotedName(name)} = ${sql}`),
    ...removed.map((name) => `REMOVE ${quotedName(name)}`),
  ];
  if (clauses.length > 0) {
    await writeUnlessChanged(table, [before], `UPDATE ${quotedName(table.name)} ${clauses.join(" ")}`, {
      ...options,
      parameters: set.map(({ value }) => value),
    });
  }
}

/** Deletes all of the items, or none. @param {Table} table @param {Item[]} items from `reread` @param {Options} options */
export function remove(table, items, options) {
  return writeUnlessChanged(table, items, `DELETE FROM ${quotedName(table.name)}`, options);
}
