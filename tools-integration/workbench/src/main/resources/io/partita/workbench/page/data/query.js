/** The query for an index, filters and an order. */
import { columnNamed } from "../common/catalog.js";
import { explain, steps } from "../common/plan.js";
import { selection, source } from "../common/rows.js";
import { literal, quotedName, quotedText, typed } from "../common/values.js";

/** @typedef {import("../common/catalog.js").Table} Table */

const SIGNS = ["=", "<>", "<", "<=", ">", ">="];
const FUNCTIONS = new Map([
  ["begins with", "begins_with"],
  ["contains", "contains"],
]);

/** The operators without a value. */
export const TESTS = new Map([
  ["is null", "IS NULL"],
  ["is not null", "IS NOT NULL"],
  ["is empty text", "= ''"],
  ["exists", "IS NOT MISSING"],
  ["is missing", "IS MISSING"],
]);
const PASS_WITHOUT_VALUE = ["is null", "exists", "is missing"];
export const OPERATORS = [...SIGNS, ...FUNCTIONS.keys(), ...TESTS.keys()];

/** A filter may come from an address, so no part of it is taken as SQL. @param {Table} table @param {import("./address.js").Filter} filter */
function condition(table, { column, operator, value }) {
  const name = quotedName(column);
  if (!OPERATORS.includes(operator)) {
    throw new Error(`The filter on ${column} has no known operator; choose one.`);
  } else if (TESTS.has(operator)) {
    return `${name} ${TESTS.get(operator)}`;
  }
  const type = columnNamed(table, column)?.stored ?? "S";
  if (FUNCTIONS.has(operator) && /^(N|BOOL)$/.test(type)) {
    return `${FUNCTIONS.get(operator)}(CAST(${name} AS VARCHAR), ${quotedText(value.trim())})`;
  }
  // SQL reads a quoted literal as the type of the attribute.
  const operand = /^[NB]S?$/.test(type) ? literal(typed(type[0], value.trim())) : quotedText(value);
  return FUNCTIONS.has(operator) ? `${FUNCTIONS.get(operator)}(${name}, ${operand})` : `${name} ${operator} ${operand}`;
}

/**
 * The key columns of the chosen index in which a matching item may have no value. A read of the index can miss such an item.
 *
 * @param {Table} table
 * @param {Required<import("./address.js").Place>} place
 */
export function optionalKeys(table, { index, filters }) {
  const demanded = filters.filter(({ operator }) => !PASS_WITHOUT_VALUE.includes(operator)).map(({ column }) => column);
  const parts = table.paths.find((path) => path.name === index)?.parts ?? [];
  return parts.filter((part) => !table.key.includes(part) && !columnNamed(table, part)?.isRequired && !demanded.includes(part));
}

/** @param {Table} table @param {Required<import("./address.js").Place>} place */
export function queryOf(table, { index, filters, order, isDescending }) {
  const path = table.paths.find((each) => each.name === index);
  const partial = path?.condition;
  const conditions = [...filters.map((filter) => condition(table, filter)), ...(partial ? [`(${partial})`] : [])];
  const where = conditions.length ? `\nWHERE ${conditions.join(" AND ")}` : "";
  // Equal values of the first column of a key go by its other columns.
  const terms = order === path?.partition[0] ? [...path.partition, ...path.sort] : [order];
  const tail = where + (order && `\nORDER BY ${terms.map((name) => quotedName(name) + (isDescending ? " DESC" : "")).join(", ")}`);
  return {
    /** As a person would write it. */
    text: `SELECT * FROM ${source(table, index)}${tail}`,
    forExport: `SELECT /*+ SCAN(allow) */ VALUE "the item" FROM ${source(table, index)} AS "the item"${tail}`,
    /** If each item that is read becomes the next row, a page costs what it shows. Only then is the scan policy set aside. */
    async planned() {
      const items = selection(table, index) + tail;
      const plan = await explain(`SELECT ${items}`);
      const isPaged =
        filters.length === 0 &&
        steps(plan).every(
          (each) => /^(Project|Compute|SegmentedScan|KeyRange|IndexRange)/.test(each.step) && !("filter" in each || "remainder" in each),
        );
      const isScan = steps(plan).some(({ step }) => step.startsWith("SegmentedScan"));
      return { plan, isPaged, sql: `SELECT ${isPaged ? `/*+ SCAN(allow) ${isScan ? "SEGMENTS(1) " : ""}*/ ` : ""}${items}` };
    },
  };
}
