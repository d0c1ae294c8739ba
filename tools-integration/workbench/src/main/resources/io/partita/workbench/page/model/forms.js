/** The dialogs that add tables, indexes and access patterns to a model. */
import { run } from "../common/api.js";
import { choice, dialog, el, field } from "../common/dom.js";
import { explain } from "../common/plan.js";
import { statementsOf } from "../common/script.js";
import { quotedName } from "../common/values.js";

/** @typedef {import("../common/api.js").Options} Options */

/** @param {HTMLInputElement} input */
function required(input) {
  if (input.value.trim() === "") {
    throw new Error(`${input.ariaLabel} is empty; fill it in.`);
  }
  return input.value.trim();
}

function keyFields() {
  const keys = ["Partition", "Sort"].map((role) => ({ role, name: el("input"), type: choice("", ["STRING", "NUMBER", "BINARY"]) }));
  return {
    elements: keys.map(({ role, name, type }) =>
      el("div", "row", field(`${role} key`, name), field(`Type of the ${role.toLowerCase()} key`, type)),
    ),
    sql: () =>
      keys
        .filter(({ name }, i) => i === 0 || name.value.trim())
        .map(({ role, name, type }) => `${quotedName(required(name))} ${type.value} ${role.toUpperCase()} KEY`)
        .join(", "),
  };
}

/** @param {Options} draft */
export function addTable(draft) {
  const name = el("input");
  const keys = keyFields();
  const remark = el("p", "faint", "Items with one partition key form a collection, which one query reads in the order of the sort key.");
  return dialog(
    "New table",
    [field("Name", name), ...keys.elements, remark],
    ["Add", () => run(`CREATE TABLE ${quotedName(required(name))} (${keys.sql()})`, draft)],
  );
}

/** @param {string} table @param {Options} draft */
export function addIndex(table, draft) {
  const name = el("input");
  const keys = keyFields();
  const projection = choice("", [
    ["ALL", "All attributes"],
    ["KEYS_ONLY", "Keys only"],
  ]);
  return dialog(
    `New global index of ${table}`,
    [field("Name", name), ...keys.elements, field("Projection", projection)],
    [
      "Add",
      () =>
        run(
          `CREATE GLOBAL INDEX ${quotedName(required(name))} ON ${quotedName(table)} (${keys.sql()}) PROJECTION ${projection.value}`,
          draft,
        ),
    ],
  );
}

/** Changes the pattern. @param {import("./script-files.js").Pattern} pattern @param {Options} draft */
export function editPattern(pattern, draft) {
  const name = el("input", { value: pattern.name, placeholder: "Orders of a customer" });
  const sql = el("textarea", {
    value: pattern.sql,
    rows: 4,
    spellcheck: false,
    placeholder: "SELECT * FROM orders WHERE customer = 'ann'",
  });
  return dialog(
    "Access pattern",
    [field("Name", name), field("Statement", sql)],
    [
      "Save",
      async () => {
        const statements = statementsOf(sql.value);
        if (statements.length !== 1) {
          throw new Error("An access pattern is one statement.");
        }
        await explain(statements[0].text, draft);
        Object.assign(pattern, { name: required(name), sql: statements[0].text });
      },
    ],
  );
}

/** @param {import("./script-files.js").Model} model */
export function editTitle(model) {
  const name = el("input", { value: model.name });
  const description = el("textarea", { value: model.description, rows: 3 });
  return dialog(
    "Model",
    [field("Name", name), field("Description", description)],
    ["Save", () => Object.assign(model, { name: required(name), description: description.value })],
  );
}
