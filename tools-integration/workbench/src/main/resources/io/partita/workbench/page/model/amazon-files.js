/** The model files of NoSQL Workbench for Amazon DynamoDB. */
import { columnNamed } from "../common/catalog.js";
import { reason } from "../common/dom.js";
import { parts, quotedName, typed } from "../common/values.js";
import { insertion } from "./script-files.js";

/** @typedef {{AttributeName: string, AttributeType: string}} Attribute */
/** @typedef {{PartitionKey: Attribute, SortKey?: Attribute}} Keys */
/** @typedef {{IndexName: string, KeyAttributes: Keys, Projection?: {ProjectionType: string, NonKeyAttributes?: string[]}}} Index */
/** @typedef {{TableData?: import("../common/values.js").Item[]}} Items */
/** @typedef {Items & {TableName: string, KeyAttributes: Keys, GlobalSecondaryIndexes?: Index[], TableFacets?: Items[]}} Table */

const KEY_TYPES = new Map([
  ["S", "STRING"],
  ["N", "NUMBER"],
  ["B", "BINARY"],
]);

/** @param {Keys} keys @param {string} owner */
function keyColumns(keys, owner) {
  const given = [keys?.PartitionKey, ...(keys?.SortKey?.AttributeName ? [keys.SortKey] : [])];
  return given
    .map((key, i) => {
      const type = KEY_TYPES.get(key?.AttributeType);
      if (!type || typeof key.AttributeName !== "string") {
        throw new Error(`the ${i ? "SortKey" : "PartitionKey"} of ${owner} needs an AttributeName, and the AttributeType S, N or B`);
      }
      return `${quotedName(key.AttributeName)} ${type} ${i ? "SORT" : "PARTITION"} KEY`;
    })
    .join(", ");
}

/** @param {Index["Projection"]} projection */
function projected(projection) {
  const names = projection?.NonKeyAttributes ?? [];
  const type = String(projection?.ProjectionType ?? "ALL").toUpperCase();
  if (!["ALL", "INCLUDE", "KEYS_ONLY"].includes(type)) {
    throw new Error(`the ProjectionType ${type} is none of ALL, INCLUDE and KEYS_ONLY`);
  }
  return type === "ALL" ? "ALL" : type === "INCLUDE" && names.length ? `INCLUDE (${names.map(quotedName).join(", ")})` : "KEYS_ONLY";
}

/** Facets may repeat an item, and the last one stays. @param {Table} table */
function statements(table) {
  if (typeof table?.TableName !== "string") {
    throw new Error("a table of DataModel has no TableName");
  }
  const name = quotedName(table.TableName);
  const indexes = (table.GlobalSecondaryIndexes ?? []).map(
    (index) =>
      `CREATE GLOBAL INDEX ${quotedName(index.IndexName)} ON ${name} (${keyColumns(index.KeyAttributes, index.IndexName)}) PROJECTION ${projected(index.Projection)}`,
  );
  const items = [table, ...(table.TableFacets ?? [])].flatMap((part) => part.TableData ?? []);
  return [
    `CREATE TABLE ${name} (${keyColumns(table.KeyAttributes, table.TableName)})`,
    ...indexes,
    ...items.map((item) => insertion(table.TableName, completed(item)).replace("INSERT", "UPSERT")),
  ];
}

/** NoSQL Workbench allows plain JSON only within maps and lists. @param {object} item @returns {import("../common/values.js").Item} */
function completed(item) {
  return Object.fromEntries(Object.entries(item).map(([name, value]) => [name, value instanceof Object ? withType(value) : value]));
}

/** @param {object} members @returns {import("../common/values.js").Item} */
function withTypes(members) {
  return Object.fromEntries(Object.entries(members).map(([name, value]) => [name, withType(value)]));
}

/** @param {unknown} value @returns {import("../common/values.js").Item[string]} */
function withType(value) {
  if (Array.isArray(value)) {
    return { L: value.map(withType) };
  } else if (value === null) {
    return { NULL: true };
  } else if (typeof value !== "object") {
    return typeof value === "boolean" ? { BOOL: value } : typeof value === "number" ? { N: String(value) } : { S: String(value) };
  }
  const tag = Object.keys(value).join();
  const [content] = Object.values(value);
  if (/^([SNB]S?|BOOL|NULL)$/.test(tag)) {
    return typed(tag, content);
  }
  return tag === "L" && Array.isArray(content)
    ? withType(content)
    : { M: withTypes(tag === "M" && content instanceof Object ? content : value) };
}

/** @param {string} text @param {string} name for a model without one @returns {import("./script-files.js").Model} */
export function readAmazonModel(text, name) {
  try {
    const file = JSON.parse(text);
    if (!Array.isArray(file.DataModel)) {
      throw new Error("it has no list DataModel");
    }
    return {
      name: String(file.ModelName || name),
      description: String(file.ModelMetadata?.Description ?? ""),
      statements: file.DataModel.flatMap(statements),
      patterns: [],
    };
  } catch (cause) {
    throw new Error(`${name} is no model of NoSQL Workbench: ${reason(cause)}`, { cause });
  }
}

/** @param {import("../common/catalog.js").Table} table @param {import("../common/catalog.js").Keys} index */
export function projectionOf(table, index) {
  const included = table.clauses.indexes.get(index.name)?.included;
  return included?.length
    ? { ProjectionType: "INCLUDE", NonKeyAttributes: included }
    : { ProjectionType: index.listed?.projection === "keys only" ? "KEYS_ONLY" : "ALL" };
}

/** @param {import("./draft.js").DraftTable} table */
function amazonTable(table) {
  /** @param {import("../common/catalog.js").Keys} keys */
  function keyAttributes({ name, partition, sort }) {
    const [PartitionKey, SortKey] = [...partition, ...sort].map((key) => ({
      AttributeName: key,
      AttributeType: columnNamed(table, key)?.stored ?? "",
    }));
    if (table.key.length === 0 || partition.length !== 1 || sort.length > 1 || !KEY_TYPES.has(PartitionKey.AttributeType)) {
      throw new Error(
        `NoSQL Workbench takes one partition key and at most one sort key, which ${name || table.name} does not have; save the model as SQL.`,
      );
    }
    return { PartitionKey, SortKey };
  }

  const types = new Map(
    table.columns
      .filter((column) => column.isDeclared && !["JSON", "ANY"].includes(column.stored))
      .map((column) => [column.name, column.stored]),
  );
  table.items.flatMap(Object.entries).forEach(([name, value]) => types.set(name, types.get(name) ?? parts(value)[0]));
  if (table.paths.some((path) => path.listed?.scope === "local")) {
    throw new Error(`NoSQL Workbench has no local indexes, and ${table.name} has one; save the model as SQL.`);
  }
  return {
    TableName: table.name,
    KeyAttributes: keyAttributes(table.paths[0]),
    NonKeyAttributes: [...types]
      .filter(([name]) => !table.key.includes(name))
      .map(([AttributeName, AttributeType]) => ({ AttributeName, AttributeType })),
    GlobalSecondaryIndexes: table.paths
      .slice(1)
      .map((path) => ({ IndexName: path.name, KeyAttributes: keyAttributes(path), Projection: projectionOf(table, path) })),
    TableData: table.items,
    DataAccess: { MySql: {} },
    BillingMode: "PAY_PER_REQUEST",
  };
}

/** @param {import("./script-files.js").Model} model @param {import("./draft.js").DraftTable[]} tables */
export function writeAmazonModel(model, tables) {
  const now = new Date().toISOString();
  const ModelMetadata = {
    Author: "",
    DateCreated: now,
    DateLastModified: now,
    Description: model.description,
    AWSService: "Amazon DynamoDB",
    Version: "3.0",
  };
  return JSON.stringify({ ModelName: model.name, ModelMetadata, DataModel: tables.map(amazonTable) }, null, 2);
}
