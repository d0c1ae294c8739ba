/** Reads the definitions of a database or a draft, as statements in an order that runs. */
import { listing, unlessRefused } from "../common/api.js";
import { describe, userTypes } from "../common/catalog.js";
import { mentions } from "../common/script.js";
import { quotedName, quotedText } from "../common/values.js";
import { definitionsOf } from "./definitions.js";

/** @typedef {import("../common/api.js").Options} Options */
/** @typedef {{column: string, start: bigint, increment: bigint}} Identity */
/** @typedef {import("../common/catalog.js").Table & {identity?: Identity}} DefinedTable */

/**
 * @param {import("../common/catalog.js").Listed} listed
 * @param {Options} options
 * @param {Map<string, string>} starts of sequences that have been restarted since
 * @returns {Promise<DefinedTable>}
 */
export async function definedTable(listed, options, starts = new Map()) {
  const table = await describe(listed, options);
  if (table.definition === "") {
    throw new Error(`The definition of ${table.name} cannot be read. SHOW CREATE TABLE names the cause.`);
  }
  const column = table.columns.find((each) => each.isIdentity)?.name;
  if (!column) {
    return table;
  }
  const [{ name }] = await listing("SELECT PG_GET_SERIAL_SEQUENCE(?, ?) AS name", {
    ...options,
    parameters: [{ S: table.name }, { S: column }],
  });
  const row = (await listing("SHOW SEQUENCES", options)).find((each) =>
    [each.sequence_name, `public.${each.sequence_name}`].includes(name),
  );
  return {
    ...table,
    identity: row && { column, start: BigInt(starts.get(row.sequence_name) ?? row.start_value), increment: BigInt(row.increment) },
  };
}

/** The statements that make the sequences from which defaults of these tables draw. @param {DefinedTable[]} tables */
export async function sequencesOf(tables) {
  const defaults = tables.flatMap((table) => table.columns.map((column) => column.byDefault.replaceAll("'", '"')));
  return ((await unlessRefused(listing("SELECT * FROM information_schema.sequences"))) ?? [])
    .filter((row) => defaults.some((text) => [row.sequence_name, `public.${row.sequence_name}`].some((name) => mentions(text, name))))
    .map(
      (row) =>
        `CREATE SEQUENCE ${quotedName(row.sequence_name)} START WITH ${row.start_value} INCREMENT BY ${row.increment}` +
        ` MINVALUE ${row.minimum_value} MAXVALUE ${row.maximum_value}${row.cycle_option === "YES" ? " CYCLE" : ""}`,
    );
}

/** @param {Awaited<ReturnType<typeof userTypes>>[number]} type */
function typeStatement(type) {
  if (type.labels) {
    return `CREATE TYPE ${quotedName(type.name)} AS ENUM (${type.labels.map(quotedText).join(", ")})`;
  }
  const checks = Object.entries(type.checks ?? {}).map(([name, condition]) => `CONSTRAINT ${quotedName(name)} CHECK (${condition})`);
  return [
    `CREATE DOMAIN ${quotedName(type.name)} AS ${type.base}`,
    type.default && `DEFAULT ${type.default}`,
    type.required && "NOT NULL",
    ...checks,
  ]
    .filter(Boolean)
    .join(" ");
}

/**
 * The statements `first` come before any item, and the statements `late` after all.
 *
 * @template {DefinedTable} T
 * @param {T[]} tables
 * @param {string[]} sequences the statements that make them
 * @param {Options} options
 * @param {(view: Record<string, string>) => boolean} hasView by its row of SHOW VIEWS
 */
export async function schemaOf(tables, sequences, options, hasView = () => true) {
  const ordered = inOrder(tables, (child, parent) => child.parents.some((key) => key.parent === parent.name));
  const { creations, lateKeys } = definitionsOf(ordered);
  const views = [];
  const late = [...lateKeys];
  for (const view of inOrder(await listing("SHOW VIEWS", options), (reader, other) => mentions(reader.query, other.view_name)).filter(
    hasView,
  )) {
    const { statement } = (await listing(`SHOW CREATE VIEW ${quotedName(view.view_name)}`, options))[0];
    views.push(statement);
    if (statement.startsWith("CREATE MATERIALIZED ")) {
      late.push(`REFRESH MATERIALIZED VIEW ${quotedName(view.view_name)}`);
    }
  }
  const types = (await userTypes(options)).map(typeStatement);
  const first = [...types, ...sequences, ...creations, ...views];
  return { tables: ordered, others: [...types, ...sequences, ...views], first, late };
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
