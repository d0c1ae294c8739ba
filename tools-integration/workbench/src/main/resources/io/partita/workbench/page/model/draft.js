/** A model while it is designed. It lives in an empty database of its own, so the real planner judges it. */
import { listing, openSession, run } from "../common/api.js";
import { describe, tables } from "../common/catalog.js";
import { reason } from "../common/dom.js";
import { itemOf, selection } from "../common/rows.js";
import { mentions, statementsOf } from "../common/script.js";
import { quotedName } from "../common/values.js";
import { sampleStatements } from "./sample-items.js";

/** @typedef {import("../common/values.js").Item} Item */
/**
 * @typedef {import("../common/catalog.js").Table & {definition: string, identity?: string, indexes: Record<string, string>[], items: Item[], collections: Item[][]}} DraftTable
 *   its collections are the items of each path, in the order of its keys
 */

/** Release 0.3.0 saved these system tables with a model. The statements beside them make them again. */
const OF_SYSTEM_TABLE = /^(CREATE TABLE|INSERT INTO) "?partita_(sequences|views)\b/;

/** @param {import("./script-files.js").Model} model */
export async function openDraft(model) {
  const session = await openSession("model");
  for (const sql of model.statements.filter((each) => !OF_SYSTEM_TABLE.test(each))) {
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
      collections.push((await run(`SELECT ${selection(table, path.name)}${order && ` ORDER BY ${order}`}`, session)).rows.map(itemOf));
    }
    const [{ statement }] = await listing(`SHOW CREATE TABLE ${name}`, session);
    const [identity] = await listing("SELECT column_name FROM information_schema.columns WHERE table_name = ? AND is_identity = 'YES'", {
      ...session,
      parameters: [{ S: table.name }],
    });
    return {
      ...table,
      identity: identity?.column_name,
      definition: statement,
      indexes: await listing(`SHOW INDEXES FROM ${name}`, session),
      items: collections[0],
      collections,
    };
  }

  /** The statements that make the views, each after the views that it reads. */
  async function views() {
    const statements = [];
    for (const view of inOrder(await listing("SHOW VIEWS", session), (reader, other) => mentions(reader.query, other.view_name))) {
      statements.push((await listing(`SHOW CREATE VIEW ${quotedName(view.view_name)}`, session))[0].statement);
    }
    return statements;
  }

  /** The statements that move the model's sequences past the numbers that its items have taken. */
  async function restarts() {
    // The next number of a sequence with a limit may lie beyond it.
    const unlimited = sequences.filter((sql) => !/VALUE\s+-?\d/i.test(sql));
    return (await listing("SHOW SEQUENCES", session))
      .filter((row) => unlimited.some((sql) => mentions(sql, row.sequence_name)))
      .map(
        (row) =>
          `ALTER SEQUENCE ${quotedName(row.sequence_name)} RESTART WITH ${BigInt(row.start_value) + BigInt(row.taken) * BigInt(row.increment)}`,
      );
  }

  return {
    ...session,
    /** The tables as they are now, and the statements that make them. */
    async state() {
      const all = [];
      // Unlike SHOW TABLES, this leaves out the system tables.
      const own = new Set((await listing("SELECT table_name FROM information_schema.tables", session)).map((row) => row.table_name));
      for (const listed of (await tables(session)).filter((row) => own.has(row.table_name))) {
        all.push(await read(listed));
      }
      const ordered = inOrder(all, refersTo);
      return {
        tables: ordered,
        definitions: [
          ...sequences,
          ...ordered.flatMap((table) => statementsOf(table.definition).map(({ text }) => text)),
          ...(await views()),
        ],
        insertions: [...ordered.flatMap(sampleStatements), ...(await restarts())],
      };
    },
  };
}

/** @param {DraftTable} child @param {DraftTable} parent */
function refersTo(child, parent) {
  return [parent.name, quotedName(parent.name)].some((name) => child.definition.includes(`REFERENCES ${name} `));
}

/**
 * Puts each element after the others that it needs.
 *
 * @template T
 * @param {T[]} open
 * @param {(element: T, other: T) => boolean} needs
 * @returns {T[]}
 */
function inOrder(open, needs) {
  const free = open.filter((each) => !open.some((other) => other !== each && needs(each, other)));
  return free.length === 0
    ? open
    : [
        ...free,
        ...inOrder(
          open.filter((each) => !free.includes(each)),
          needs,
        ),
      ];
}
