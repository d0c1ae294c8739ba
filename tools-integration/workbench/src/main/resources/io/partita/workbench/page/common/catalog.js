/** Tables and views with their columns, keys and indexes, as the driver's metadata has them. */
import { listing, post, unlessRefused } from "./api.js";
import { clausesOf } from "./clauses.js";
import { quotedName, quotedText } from "./values.js";

/** @typedef {import("./api.js").Options} Options */
/** @typedef {Record<string, string>} Row of a listing; NULL is empty */
/** @typedef {{name: string, kind: "TABLE" | "VIEW" | "SYSTEM TABLE", comment: string}} Listed */
/**
 * @typedef {object} Column
 * @property {string} name
 * @property {string} type as it was declared
 * @property {string} stored the type of DynamoDB JSON that its values have, or else JSON or ANY
 * @property {boolean} isDeclared false if it was only seen in a sample
 * @property {boolean} isRequired
 * @property {boolean} isText whether empty text is one of its values
 * @property {boolean} isIdentity
 * @property {boolean} isGenerated
 * @property {string} byDefault an expression, or empty
 * @property {string} comment
 * @property {string[]} [labels] of an enum
 */
/**
 * @typedef {object} Keys of an index, or of the table
 * @property {string} name empty for the table
 * @property {string[]} parts columns and expressions
 * @property {string[]} partition without expressions, like `sort`
 * @property {string[]} sort
 * @property {string} condition of a partial index, or empty
 * @property {boolean} isUnique
 * @property {boolean} isOrdered
 * @property {Row} [listed] the row of SHOW INDEXES
 */
/** @typedef {{name: string, table: string, columns: string[], parent: string, referenced: string[], onDelete: string, onUpdate: string}} ForeignKey */
/**
 * @typedef {object} Structure
 * @property {Column[]} columns
 * @property {string[]} key empty without a primary key
 * @property {Keys[]} paths the first is the table's own
 * @property {ForeignKey[]} parents
 * @property {ForeignKey[]} children
 * @property {number} size the estimated number of items, or 0
 * @property {string} definition empty if the user may not read all of it
 * @property {ReturnType<typeof clausesOf>} clauses of the definition
 */
/** @typedef {Listed & Structure} Table */

/** By the numbers of java.sql.DatabaseMetaData. */
const ACTIONS = ["CASCADE", "RESTRICT", "SET NULL", "NO ACTION", "SET DEFAULT"];

/** The remarks of the driver on columns that have no comment. */
const ROLES = ["partition key", "sort key", "key of an index", "seen in a sample of the items"];

/** JDBC has no types for documents, so these go by the type that DESCRIBE shows. @type {[RegExp, string][]} */
const DOCUMENT_TYPES = [
  [/(\]|^LIST|ARRAY)$/, "L"],
  [/^JSONB?$/, "JSON"],
  [/^(MAP|STRUCT)$/, "M"],
  [/^STRING SET$/, "SS"],
  [/^NUMBER SET$/, "NS"],
  [/^BINARY SET$/, "BS"],
  [/^ANY$/, "ANY"],
];

/** By the names of java.sql.JDBCType. @type {Record<string, string>} */
const SCALAR_TYPES = { INTEGER: "N", BIGINT: "N", DECIMAL: "N", NUMERIC: "N", DOUBLE: "N", BOOLEAN: "BOOL", VARBINARY: "B" };

/** @param {string[]} listings @param {string} table @param {Options} options @returns {Promise<Record<string, Row[]>>} */
function metadata(listings, table, { session }) {
  return post("metadata", { listings: listings.join(), table, ...(session && { session }) });
}

/** At Amazon, only a table that is named comes with its comment. @param {Options} options @param {string} name or empty for all @returns {Promise<Listed[]>} */
export async function tables(options = {}, name = "") {
  const found = await metadata(["tables"], name, options);
  return found.tables.map((row) => ({
    name: row.TABLE_NAME,
    kind: /** @type {Listed["kind"]} */ (row.TABLE_TYPE.replace("MATERIALIZED ", "")),
    comment: row.REMARKS,
  }));
}

/**
 * The enums and domains; none if the user may not read them.
 *
 * @param {Options} options
 * @returns {Promise<{name: string, labels?: string[], base?: string, default?: string, required?: boolean, checks?: Record<string, string>}[]>}
 */
export async function userTypes(options) {
  const rows = await unlessRefused(
    listing("SELECT /*+ SCAN(allow) */ CAST(definition AS JSONB)::TEXT AS definition FROM partita_types ORDER BY name", options),
  );
  return (rows ?? []).map((row) => JSON.parse(row.definition));
}

/** The foreign keys to a table. @param {string} table @param {Options} options */
export async function childrenOf(table, options) {
  return foreignKeys((await metadata(["exportedKeys"], table, options)).exportedKeys);
}

/** @param {Listed} listed @param {Options} options @returns {Promise<Table>} */
export async function describe(listed, options = {}) {
  const name = quotedName(listed.name);
  const isView = listed.kind === "VIEW";
  // For the exported keys, the driver describes the table again. So the listings after them show what other clients have changed.
  const found = await metadata(["exportedKeys", "importedKeys", "columns", "primaryKeys", "indexes"], listed.name, options);
  // A user with narrow rights can still browse without these two.
  const statement = (await unlessRefused(listing(`SHOW CREATE ${isView ? "VIEW" : "TABLE"} ${name}`, options)))?.[0].statement ?? "";
  const described = (await unlessRefused(listing(`DESCRIBE ${name}`, options))) ?? [];
  const types = described.some((row) => row.type.startsWith('"')) ? await userTypes(options) : [];
  const columns = found.columns.map((row) =>
    columnOf(
      row,
      described.find((each) => each.column_name === row.COLUMN_NAME),
      types,
    ),
  );
  // The primary key of an entity view has no index to browse by.
  const key = (isView ? [] : found.primaryKeys).sort((a, b) => Number(a.KEY_SEQ) - Number(b.KEY_SEQ)).map((row) => row.COLUMN_NAME);
  // The primary key comes first among the indexes, and another one may have its name.
  const others = Map.groupBy(found.indexes.slice(key.length), (row) => row.INDEX_NAME);
  const built = others.size > 0 ? await listing(`SHOW INDEXES FROM ${name}`, options) : [];
  return {
    ...listed,
    columns,
    key,
    paths: [
      keysOf("", found.indexes.slice(0, key.length), columns),
      ...[...others].map(([index, rows]) => ({
        ...keysOf(index, rows, columns),
        listed: built.find((row) => row.index_name === storedName(index)),
      })),
    ],
    parents: foreignKeys(found.importedKeys),
    children: foreignKeys(found.exportedKeys),
    size: key.length > 0 ? Number(found.indexes[0].CARDINALITY) : isView ? 0 : await sizeOf(listed.name, options),
    definition: statement,
    clauses: clausesOf(isView ? "" : statement),
  };
}

/** JDBC reports the size with the primary key, so this is for a table without one. @param {string} table @param {Options} options */
async function sizeOf(table, options) {
  const alike = await unlessRefused(listing(`SHOW TABLES LIKE ${quotedText(table)}`, options));
  return Number(alike?.find((row) => row.table_name === table)?.items ?? 0);
}

/** The name of an index in FROM and SHOW INDEXES. A unique constraint may have characters that the name of its index cannot. @param {string} index */
export function storedName(index) {
  return index.replace(/[^\w.-]/gu, "_");
}

/** @param {Row} row of getColumns @param {Row | undefined} described @param {Awaited<ReturnType<typeof userTypes>>} types @returns {Column} */
function columnOf(row, described, types) {
  const type = described?.type ?? row.TYPE_NAME;
  const own = types.find((each) => quotedName(each.name) === type);
  const base = own?.base ?? type;
  const stored = DOCUMENT_TYPES.find(([pattern]) => pattern.test(base))?.[1] ?? SCALAR_TYPES[row.DATA_TYPE] ?? "S";
  return {
    name: row.COLUMN_NAME,
    type: type.replace(/^"(\w+)"/, "$1"),
    stored,
    isDeclared: described?.origin !== "sampled" && row.REMARKS !== ROLES.at(-1),
    isRequired: row.IS_NULLABLE === "NO",
    isText: stored === "S" && row.DATA_TYPE.endsWith("CHAR") && !/^(UUID|INTERVAL|")/.test(base),
    isIdentity: row.IS_AUTOINCREMENT === "YES",
    isGenerated: row.IS_GENERATEDCOLUMN === "YES",
    byDefault: row.COLUMN_DEF,
    comment: ROLES.includes(row.REMARKS) ? "" : row.REMARKS,
    labels: own?.labels,
  };
}

/** @param {string} name @param {Row[]} rows of getIndexInfo @param {Column[]} columns @returns {Keys} */
function keysOf(name, rows, columns) {
  const parts = rows.map((row) => row.COLUMN_NAME);
  const hashed = rows.filter((row) => row.ASC_OR_DESC === "").length;
  const isColumn = (/** @type {string} */ part) => columns.some((column) => column.name === part);
  return {
    name,
    parts,
    partition: parts.slice(0, hashed || 1).filter(isColumn),
    sort: parts.slice(hashed || 1).filter(isColumn),
    condition: rows[0]?.FILTER_CONDITION ?? "",
    isUnique: rows[0]?.NON_UNIQUE === "false",
    isOrdered: hashed === 0,
  };
}

/** @param {Row[]} listed @returns {ForeignKey[]} */
function foreignKeys(listed) {
  return [...Map.groupBy(listed, (row) => JSON.stringify([row.FKTABLE_NAME, row.FK_NAME])).values()].map((rows) => ({
    name: rows[0].FK_NAME,
    table: rows[0].FKTABLE_NAME,
    columns: rows.map((row) => row.FKCOLUMN_NAME),
    parent: rows[0].PKTABLE_NAME,
    referenced: rows.map((row) => row.PKCOLUMN_NAME),
    onDelete: ACTIONS[Number(rows[0].DELETE_RULE)],
    onUpdate: ACTIONS[Number(rows[0].UPDATE_RULE)],
  }));
}

/** @param {Table} table @param {string} name */
export function columnNamed(table, name) {
  return table.columns.find((column) => column.name === name);
}

/** The table itself, and the indexes that FROM can name. @param {Table} table */
export function readablePaths(table) {
  return table.paths.filter((path) => path.name === "" || path.listed);
}

/** @param {Table} table */
export function kindOf(table) {
  return table.kind !== "TABLE" ? table.kind.toLowerCase() : table.clauses.isDocumentTable ? "document table" : "SQL table";
}
