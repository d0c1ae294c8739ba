/** A model while it is designed. It lives in an empty database of its own, so the real planner judges it. */
import { listing, openSession, run } from "../common/api.js";
import { readablePaths, tables } from "../common/catalog.js";
import { reason, stepping } from "../common/dom.js";
import { itemOf, selection } from "../common/rows.js";
import { mentions } from "../common/script.js";
import { quotedName } from "../common/values.js";
import { sampleStatements } from "./sample-items.js";
import { definedTable, schemaOf } from "./schema.js";

/** @typedef {import("../common/values.js").Item} Item */
/**
 * @typedef {import("./schema.js").DefinedTable & {items: Item[], collections: Item[][]}} DraftTable
 *   its collections are the items of each readable path, in the order of its keys
 */
/** @typedef {Awaited<ReturnType<typeof openDraft>>} Draft */
/** @typedef {Awaited<ReturnType<Draft["state"]>>} DraftState */

/** Release 0.3.0 saved these system tables with a model. The statements beside them make them again. */
const OF_SYSTEM_TABLE = /^(CREATE TABLE|INSERT INTO) "?partita_(sequences|views)\b/;

/** @param {import("./script-files.js").Model} model @param {HTMLElement} progress */
export async function openDraft(model, progress) {
  const session = await openSession("model");
  /** Where each sequence began before the first item. A restart changes what SHOW SEQUENCES says. @type {Map<string, string>} */
  const starts = new Map();
  let hasNewSequences = false;
  const statements = model.statements.filter((each) => !OF_SYSTEM_TABLE.test(each));
  for (const [done, sql] of statements.entries()) {
    stepping(progress, `Opening ${model.name}`, done, statements.length);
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

  /** @param {import("../common/catalog.js").Listed} listed @returns {Promise<DraftTable>} */
  async function read(listed) {
    const table = await definedTable(listed, session, starts);
    const collections = [];
    for (const path of readablePaths(table)) {
      const order = [...path.partition, ...path.sort].map(quotedName).join(", ");
      const sql = `SELECT ${selection(table, path.name)}${path.condition && ` WHERE ${path.condition}`}${order && ` ORDER BY ${order}`}`;
      collections.push((await run(sql, session)).rows.map(itemOf));
    }
    return { ...table, items: collections[0], collections };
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
    /** Changes a definition, and notes the statement for the next migration and for the database. @param {string} sql */
    async change(sql) {
      await run(sql, session);
      model.unmigrated?.push(sql);
      model.unapplied?.push(sql);
    },
    /** The tables as they are now, and the statements that make them without and with their items. */
    async state() {
      const all = [];
      for (const listed of (await tables(session)).filter(({ kind }) => kind === "TABLE")) {
        all.push(await read(listed));
      }
      const { tables: ordered, others, first, late } = await schemaOf(all, sequences, session);
      return {
        tables: ordered,
        others,
        definitions: [...first, ...late],
        statements: [...first, ...ordered.flatMap(sampleStatements), ...(await restarts()), ...late],
      };
    },
  };
}
