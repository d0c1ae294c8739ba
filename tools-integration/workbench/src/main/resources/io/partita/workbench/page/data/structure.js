/** The tab Structure: columns, indexes, constraints and the definition of a table or view. */
import { button, el } from "../common/dom.js";
import { figure, grid } from "../common/grid.js";
import { link } from "./address.js";

/** @typedef {import("../common/catalog.js").Table} Table */

/** @param {Table} table @param {import("../common/catalog.js").Column} column */
function columnRow(table, { name, type, isRequired, isIdentity, isGenerated, isDeclared, byDefault, labels, comment }) {
  const position = table.key.indexOf(name);
  const key = table.clauses.isDocumentTable
    ? ["partition key", "sort key"][position]
    : `primary key${table.key.length > 1 ? ` ${position + 1}` : ""}`;
  return [
    el("strong", {}, name),
    el("code", {}, type),
    position < 0 ? null : el("span", "badge query", key),
    isRequired ? "required" : "",
    isIdentity ? "identity" : isGenerated ? `generated as ${table.clauses.expressions.get(name)}` : byDefault,
    [comment, labels && `one of ${labels.join(", ")}`, !isDeclared && "not declared; seen in a sample"].filter(Boolean).join(" · "),
  ];
}

/** @param {import("../common/catalog.js").Keys} index */
function indexRow({ name, parts, condition, isUnique, isOrdered, listed }) {
  const kind = [isUnique && "unique", isOrdered && "ordered", listed?.scope].filter(Boolean).join(", ");
  return [
    name,
    parts.join(", ") + (condition && ` where ${condition}`),
    kind,
    listed?.projection ?? "",
    listed?.status ?? "",
    figure(listed?.items ?? ""),
  ];
}

/** @param {import("../common/catalog.js").ForeignKey} key */
function foreignKeyRow(key) {
  const end = (/** @type {string} */ table, /** @type {string[]} */ columns) =>
    el("span", {}, link(table, { table, tab: "structure" }), ` (${columns.join(", ")})`);
  return [key.name, end(key.table, key.columns), end(key.parent, key.referenced), key.onDelete, key.onUpdate];
}

/** @param {string} title @param {Parameters<typeof grid>} content */
function section(title, ...content) {
  return content[1].length > 0 && el("section", "stack part", el("h2", {}, title), grid(...content));
}

/** @param {Table} table */
export function structure(table) {
  const ofKeys = ["Name", "From", "To", "On delete", "On update"];
  const copy = button("Copy", () => navigator.clipboard.writeText(table.definition), "small");
  return [
    table.kind === "TABLE" &&
      table.key.length === 0 &&
      el("p", "faint", "This table has no primary key. A hidden id tells its rows apart."),
    section(
      "Columns",
      ["Name", "Type", "Key", "Value", "Default", "Remarks"],
      table.columns.map((column) => columnRow(table, column)),
    ),
    section("Indexes", ["Name", "Key", "Kind", "Attributes", "Status", "Items"], table.paths.slice(1).map(indexRow)),
    section("Foreign keys", ofKeys, table.parents.map(foreignKeyRow)),
    section("Referenced by", ofKeys, table.children.map(foreignKeyRow)),
    section(
      "Checks",
      ["Name", "Condition"],
      table.clauses.checks.map(({ name, condition }) => [name, condition]),
    ),
    table.definition !== "" &&
      el(
        "section",
        "stack part",
        el("div", "row", el("h2", {}, "Definition"), copy),
        el("pre", { className: "text", tabIndex: 0 }, table.definition),
      ),
  ];
}
