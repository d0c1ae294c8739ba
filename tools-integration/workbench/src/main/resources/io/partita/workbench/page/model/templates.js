/** Document tables as a template of CloudFormation, and as a configuration of Terraform. */
import { columnNamed } from "../common/catalog.js";
import { projectionOf } from "./amazon-files.js";

/** @typedef {import("../common/catalog.js").Table} Table */
/** @typedef {import("../common/catalog.js").Keys} Keys */

const CAPACITY = ["read_units", "write_units"];
const TABLE_OPTIONS = [...CAPACITY, "stream", "ttl", "pitr", "name_case"];

/** @type {Record<string, string>} */
const STREAMS = { new_and_old: "NEW_AND_OLD_IMAGES", new: "NEW_IMAGE", old: "OLD_IMAGE", keys: "KEYS_ONLY" };

/** What a table has that a template would lose, if anything. @param {Table} table */
function obstacle({ clauses, paths, parents, columns }) {
  const ofIndexes = [...clauses.indexes.values()].flatMap((index) => [...index.options.keys()]);
  const option =
    [...clauses.options.keys()].find((name) => !TABLE_OPTIONS.includes(name)) ?? ofIndexes.find((name) => !CAPACITY.includes(name));
  const index = paths
    .slice(1)
    .find((path) => !clauses.indexes.has(path.name) || path.isUnique || path.partition.length !== 1 || path.sort.length > 1);
  const hasRules =
    parents.length + clauses.checks.length > 0 || columns.some((each) => each.byDefault || each.isIdentity || each.isGenerated);
  return (
    (!clauses.isDocumentTable && "the SQL table") ||
    (option && `the option ${option} of`) ||
    (index && `the index ${index.name} of`) ||
    (hasRules && "the constraints and defaults of")
  );
}

/** @param {Map<string, string>} [options] */
function throughput(options) {
  return options?.has("read_units")
    ? { ReadCapacityUnits: Number(options.get("read_units")), WriteCapacityUnits: Number(options.get("write_units")) }
    : undefined;
}

/** @param {Keys} keys */
function keySchema({ parts }) {
  return parts.map((AttributeName, i) => ({ AttributeName, KeyType: i === 0 ? "HASH" : "RANGE" }));
}

/** The properties of AWS::DynamoDB::Table. @param {Table} table */
function properties(table) {
  const lost = obstacle(table);
  if (lost) {
    throw new Error(`A template cannot express ${lost} ${table.name}. Save the model as a migration, which also runs at Amazon.`);
  }
  const { options } = table.clauses;
  const indexes = (/** @type {string} */ scope) => {
    const found = table.paths
      .filter((path) => path.listed?.scope === scope)
      .map((path) => ({
        IndexName: path.name,
        KeySchema: keySchema(path),
        Projection: projectionOf(table, path),
        ProvisionedThroughput:
          scope === "global" ? (throughput(table.clauses.indexes.get(path.name)?.options) ?? throughput(options)) : undefined,
      }));
    return found.length > 0 ? found : undefined;
  };
  const [stream, ttl, pitr] = ["stream", "ttl", "pitr"].map((name) => options.get(name));
  return {
    TableName: table.name,
    BillingMode: throughput(options) ? "PROVISIONED" : "PAY_PER_REQUEST",
    ProvisionedThroughput: throughput(options),
    AttributeDefinitions: [...new Set(table.paths.flatMap((path) => path.parts))].map((name) => ({
      AttributeName: name,
      AttributeType: columnNamed(table, name)?.stored,
    })),
    KeySchema: keySchema(table.paths[0]),
    GlobalSecondaryIndexes: indexes("global"),
    LocalSecondaryIndexes: indexes("local"),
    StreamSpecification: stream ? { StreamViewType: STREAMS[stream] } : undefined,
    TimeToLiveSpecification: ttl ? { AttributeName: ttl, Enabled: true } : undefined,
    PointInTimeRecoverySpecification: pitr
      ? { PointInTimeRecoveryEnabled: true, RecoveryPeriodInDays: Number(pitr) || undefined }
      : undefined,
  };
}

/** Numbers the names that would be equal. @param {string[]} names */
function distinct(names) {
  return names.map((name, i) => (names.indexOf(name) < i ? `${name}${i + 1}` : name));
}

/** @param {Table[]} tables */
export function cloudFormation(tables) {
  const ids = distinct(tables.map(({ name }) => `${name.replace(/(?:^|[\W_])+(\w?)/g, (_, first) => first.toUpperCase())}Table`));
  const resources = tables.map((table, i) => [
    ids[i],
    { Type: "AWS::DynamoDB::Table", DeletionPolicy: "Retain", UpdateReplacePolicy: "Retain", Properties: properties(table) },
  ]);
  return `${JSON.stringify({ AWSTemplateFormatVersion: "2010-09-09", Resources: Object.fromEntries(resources) }, null, 2)}\n`;
}

/** A block of HCL. No name in it begins an interpolation. @param {string} head @param {Record<string, unknown>} settings @param {(string | undefined)[]} blocks */
function block(head, settings, blocks = []) {
  const given = Object.entries(settings).filter(([, value]) => value !== undefined);
  const width = Math.max(...given.map(([name]) => name.length));
  const lines = given.map(([name, value]) => `${name.padEnd(width)} = ${JSON.stringify(value).replace(/([$%])\{/g, "$1$1{")}`);
  return `${head} {\n${[lines.join("\n"), ...blocks]
    .filter(Boolean)
    .join("\n\n")
    .replace(/(^|\n)(?=[^\n])/g, "$1  ")}\n}`;
}

/** @param {Pick<ReturnType<typeof properties>, "KeySchema" | "ProvisionedThroughput">} owner a table or an index */
function keysAndCapacity({ KeySchema: [hash, range], ProvisionedThroughput: units }) {
  return {
    hash_key: hash.AttributeName,
    range_key: range?.AttributeName,
    read_capacity: units?.ReadCapacityUnits,
    write_capacity: units?.WriteCapacityUnits,
  };
}

/** @param {string} id @param {ReturnType<typeof properties>} table */
function resource(id, table) {
  const { StreamSpecification: stream, TimeToLiveSpecification: ttl, PointInTimeRecoverySpecification: pitr } = table;
  const [globals, locals] = [table.GlobalSecondaryIndexes, table.LocalSecondaryIndexes].map((indexes = []) =>
    indexes.map((index) => ({
      name: index.IndexName,
      ...keysAndCapacity(index),
      projection_type: index.Projection.ProjectionType,
      non_key_attributes: index.Projection.NonKeyAttributes,
    })),
  );
  return block(
    `resource "aws_dynamodb_table" "${id}"`,
    {
      name: table.TableName,
      billing_mode: table.BillingMode,
      ...keysAndCapacity(table),
      stream_enabled: stream && true,
      stream_view_type: stream?.StreamViewType,
    },
    [
      ...table.AttributeDefinitions.map((each) => block("attribute", { name: each.AttributeName, type: each.AttributeType })),
      ...globals.map((index) => block("global_secondary_index", index)),
      ...locals.map((index) => block("local_secondary_index", { ...index, hash_key: undefined })),
      ttl && block("ttl", { attribute_name: ttl.AttributeName, enabled: true }),
      pitr && block("point_in_time_recovery", { enabled: true, recovery_period_in_days: pitr.RecoveryPeriodInDays }),
    ],
  );
}

/** @param {Table[]} tables */
export function terraform(tables) {
  const ids = distinct(tables.map(({ name }) => `${name.replace(/\W|^(?=\d)/g, "_")}_table`));
  return `${tables.map((table, i) => resource(ids[i], properties(table))).join("\n\n")}\n`;
}
