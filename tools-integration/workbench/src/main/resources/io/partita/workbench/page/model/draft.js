/** A model while it is designed. It lives in an empty database of its own, so the real planner judges it. */
import { listing, openSession, run } from "../common/api.js";
import { describe, tables } from "../common/catalog.js";
import { reason } from "../common/dom.js";
import { itemOf, selection } from "../common/rows.js";
import { mentions } from "../common/script.js";
import { quotedName } from "../common/values.js";
import { definitionsOf, refersTo } from "./definitions.js";
import { sampleStatements } from "./sample-items.js";

/** @typedef {import("../common/values.js").Item} Item */
/** @typedef {{column: string, start: bigint, increment: bigint}} Identity */
/**
 * @typedef {import("../common/catalog.js").Table & {definition: string, identity?: Identity, indexes: Record<string, string>[], items: Item[], collections: Item[][]}} DraftTable
 *   its collections are the items of each path, in the order of its keys
 */

/** Release 0.3.0 saved these system tables with a model. The statements beside them make them again. */
const OF_SYSTEM_TABLE = /^(CREATE TABLE|INSERT INTO) "?partita_(sequences|views)\b/;

/** @param {import("./script-files.js").Model} model */
export async function openDraft(model) {
  const session = await openSession("model");
  /** Where each sequence began before the first item. A restart changes what SHOW SEQUENCES says. @type {Map<string, string>} */
  const starts = new Map();
  let hasNewSequences = false;
  for (const sql of model.statements.filter((each) => !OF_SYSTEM_TABLE.test(each))) {
    try {
      if (hasNewSequences && /^(INSERT|UPSERT)\b/i.test(sql)) {
        for (const row of await listing("SHOW SEQUENCES", session)) {
          starts.set(row.sequence_name, starts.get(row.sequence_name) ?? row.start_value);
        }
        hasNewSequences = false;
      }
      hasNewSequences ||= /^(CREATE|ALTER)\b/i.test(sql);
      await run(sql, session);
    } catch (cause) {
      session.close();
      throw new Error(`The model ${model.name} does not load: ${reason(cause)}\nin ${sql.slice(0, 200)}`, { cause });
    }
  }
  const sequences = model.statements.filter((sql) => /^CREATE\s+SEQUENCE/i.test(sql));

  /** @param {string} table @returns {Promise<Identity | undefined>} */
  async function identityOf(table) {
    const [found] = await listing(
      `SELECT column_name, PG_GET_SERIAL_SEQUENCE(table_name, column_name) AS sequence_name
       FROM information_schema.columns WHERE table_name = ? AND is_identity = 'YES'`,
      { ...session, parameters: [{ S: table }] },
    );
    const row = found && (await listing("SHOW SEQUENCES", session)).find((each) => each.sequence_name === found.sequence_name);
    if (!row) {
      return undefined;
    }
    const start = BigInt(starts.get(row.sequence_name) ?? row.start_value);
    return { column: found.column_name, start, increment: BigInt(row.increment) };
  }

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
    return {
      ...table,
      identity: await identityOf(table.name),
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
    /** The tables as they are now, and the statements that make them without and with their items. */
    async state() {
      const all = [];
      // Unlike SHOW TABLES, this leaves out the system tables.
      const own = new Set((await listing("SELECT table_name FROM information_schema.tables", session)).map((row) => row.table_name));
      for (const listed of (await tables(session)).filter((row) => own.has(row.table_name))) {
        all.push(await read(listed));
      }
      const ordered = inOrder(all, (child, parent) => refersTo(child.definition, parent));
      const { creations, lateKeys } = definitionsOf(ordered);
      const first = [...sequences, ...creations, ...(await views())];
      return {
        tables: ordered,
        definitions: [...first, ...lateKeys],
        statements: [...first, ...ordered.flatMap(sampleStatements), ...(await restarts()), ...lateKeys],
      };
    },
  };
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
