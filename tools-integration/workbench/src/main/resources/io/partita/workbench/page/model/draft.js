/** A model while it is designed. It lives in an empty database of its own, so the real planner judges it. */
import { listing, openSession, run } from "../common/api.js";
import { describe, tables } from "../common/catalog.js";
import { reason } from "../common/dom.js";
import { itemOf, quotedName } from "../common/values.js";
import { insertion } from "./script-files.js";

/** @typedef {import("../common/values.js").Item} Item */
/**
 * @typedef {import("../common/catalog.js").Table & {definition: string, indexes: Record<string, string>[], items: Item[], collections: Item[][]}} DraftTable
 *   its collections are the items of each path, in the order of its keys
 */

/** @param {import("./script-files.js").Model} model */
export async function openDraft(model) {
  const session = await openSession("model");
  for (const sql of model.statements) {
    try {
      await run(sql, session);
    } catch (cause) {
      session.close();
      throw new Error(`The model ${model.name} does not load: ${reason(cause)}\nin ${sql.slice(0, 200)}`, { cause });
    }
  }
  const sequences = model.statements.filter((sql) => /^CREATE\s+SEQUENCE/i.test(sql));

  /** @param {Record<string, string>} listed @returns {Promise<DraftTable>} */
  async function read(listed) {
    const table = await describe(listed, session);
    const name = quotedName(table.name);
    const collections = [];
    for (const path of table.paths) {
      const order = [...path.partition, ...path.sort].map(quotedName).join(", ");
      const source = path.name ? `${name}.${quotedName(path.name)}` : name;
      collections.push(
        (await run(`SELECT VALUE "the item" FROM ${source} AS "the item"${order && ` ORDER BY ${order}`}`, session)).rows.map(itemOf),
      );
    }
    const [{ statement }] = await listing(`SHOW CREATE TABLE ${name}`, session);
    return {
      ...table,
      definition: statement,
      indexes: await listing(`SHOW INDEXES FROM ${name}`, session),
      items: collections[0],
      collections,
    };
  }

  return {
    ...session,
    /** The tables as they are now, and the statements that make them. */
    async state() {
      const all = [];
      for (const listed of await tables(session)) {
        all.push(await read(listed));
      }
      const ordered = parentsFirst(all);
      const views = (await listing("SHOW VIEWS", session)).map((view) => `CREATE VIEW ${quotedName(view.view_name)} AS ${view.query}`);
      return {
        tables: ordered,
        definitions: [...sequences, ...ordered.map((table) => table.definition), ...views],
        insertions: ordered.flatMap((table) => table.items.map((item) => insertion(table.name, item))),
      };
    },
  };
}

/** @param {DraftTable[]} open @returns {DraftTable[]} */
function parentsFirst(open) {
  const refers = (/** @type {DraftTable} */ child, /** @type {DraftTable} */ parent) =>
    child !== parent && [parent.name, quotedName(parent.name)].some((name) => child.definition.includes(`REFERENCES ${name} `));
  const free = open.filter((child) => !open.some((parent) => refers(child, parent)));
  return free.length === 0 ? open : [...free, ...parentsFirst(open.filter((table) => !free.includes(table)))];
}
