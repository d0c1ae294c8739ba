/** Tables, their columns and their indexes. */
import { listing } from "./api.js";
import { quotedName } from "./values.js";

/** @typedef {{name: string, partition: string[], sort: string[]}} Keys of an index, or of the table with an empty name */
/** @typedef {{name: string, type: string, isDeclared: boolean}} Column */
/** @typedef {{name: string, columns: Column[], key: string[], paths: Keys[]}} Table the first path is its own; `key` is empty without a primary key */

/** @param {import("./api.js").Options} options */
export function tables(options = {}) {
  return listing("SHOW TABLES", options);
}

/** @param {Record<string, string>} listed a row of SHOW TABLES @param {import("./api.js").Options} options @returns {Promise<Table>} */
export async function describe(listed, options = {}) {
  const name = listed.table_name;
  const described = await listing(`DESCRIBE ${quotedName(name)}`, options);
  const indexes = await listing(`SHOW INDEXES FROM ${quotedName(name)}`, options);
  const columns = described.map((row) => ({ name: row.column_name, type: row.type, isDeclared: row.origin !== "sampled" }));
  const isColumn = (/** @type {string} */ text) => columns.some((column) => column.name === text);
  const names = (/** @type {string} */ text) =>
    isColumn(text) ? [text] : (text.match(/(?:"[^"]*")+|[^, ][^,]*/g) ?? []).map(unquoted).filter(isColumn);
  const paths = [listed, ...indexes].map((row) => ({
    name: row.index_name ?? "",
    partition: names(row.partition_key),
    sort: names(row.sort_key),
  }));
  const hasKey = described.some((row) => row.key === "partition key");
  return { name, columns, key: hasKey ? [...paths[0].partition, ...paths[0].sort] : [], paths };
}

/** The columns of a packed key are listed as SQL has them. @param {string} name */
function unquoted(name) {
  return /^".*"$/s.test(name) ? name.slice(1, -1).replaceAll('""', '"') : name;
}

/** The type of DynamoDB JSON that the values of a column have. @param {Column | undefined} column */
export function valueType(column) {
  /** @type {[RegExp, string][]} */
  const types = [
    [/^STRING SET/, "SS"],
    [/^NUMBER SET/, "NS"],
    [/^BINARY SET/, "BS"],
    [/INT|NUM|DEC|REAL|DOUBLE|FLOAT|SERIAL/, "N"],
    [/BINARY|BLOB|BYTEA/, "B"],
    [/^BOOL/, "BOOL"],
    [/^MAP/, "M"],
    [/^LIST/, "L"],
  ];
  return types.find(([pattern]) => pattern.test(column?.type ?? ""))?.[1] ?? "S";
}
