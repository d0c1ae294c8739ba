/** The dialogs that change the title, the access patterns and any definition of a model. */
import { dialog, el, field, required } from "../common/dom.js";
import { explain } from "../common/plan.js";
import { statementsOf } from "../common/script.js";

/** @typedef {import("../common/api.js").Options} Options */

/** For what no other dialog offers. @param {import("./draft.js").Draft} draft */
export function changeWithSql(draft) {
  const sql = el("textarea", {
    className: "value large",
    spellcheck: false,
    placeholder: "ALTER TABLE orders RENAME COLUMN total TO amount",
  });
  const change = () => {
    const statements = statementsOf(sql.value);
    if (statements.length !== 1 || !/^(CREATE|ALTER|DROP)\s+(?!\s|SEQUENCE)/i.test(statements[0].text)) {
      throw new Error("Write one statement that creates, alters or drops a table, an index, a view or a type.");
    }
    return draft.change(statements[0].text);
  };
  return dialog("Change the model with SQL", [field("Statement", sql)], ["Run", change]);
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
        await explain(statements[0].text, draft).catch((cause) => {
          throw cause.state === "07001"
            ? new Error("Write an example value in place of each ?, so that the pattern can be planned and tried.", { cause })
            : cause;
        });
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
