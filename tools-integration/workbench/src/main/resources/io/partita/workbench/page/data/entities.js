/** The tab Entities: the views that SHOW ENTITIES proposes for a document table. */
import { listing, run } from "../common/api.js";
import { tables } from "../common/catalog.js";
import { button, counted, download, el, empty, fill, message } from "../common/dom.js";
import { ended, mentions } from "../common/script.js";
import { quotedName } from "../common/values.js";

/** @param {string} table @param {boolean} mayCreate @param {(view: string) => unknown} open */
export async function entities(table, mayCreate, open) {
  const proposals = (await listing(`SHOW ENTITIES FROM ${quotedName(table)}`)).map((row) => ({
    row,
    text: el("textarea", { value: row.statement, rows: 6, spellcheck: false, ariaLabel: `Statement of ${row.view_name}` }),
  }));
  if (proposals.length === 0) {
    return [empty("There are no entities", "Views are proposed as soon as the table has items.")];
  }
  const existing = new Set((await tables()).map(({ name }) => name.toLowerCase()));
  const views = proposals.map(({ row }) => String(row.view_name)).filter(Boolean);
  /** Why a statement cannot work, or empty. @param {string} view @param {string} statement */
  const obstacle = (view, statement) => {
    const parent = views.find((other) => other !== view && !existing.has(other) && mentions(statement, other));
    if (existing.has(view) && mentions(statement, view) && !/^\s*CREATE\s+OR\s+REPLACE\b/i.test(statement)) {
      return `${view} exists`;
    }
    return parent ? `Needs the view ${parent}` : "";
  };
  const save = () => download("views.sql", new Blob(proposals.map(({ text }) => `${ended(text.value)}\n\n`)));
  return [
    el(
      "div",
      "row",
      el("span", "faint", "Each view shows one kind of item as a table. The property viewsFile reads them from a file."),
      el("span", "spread"),
      button("Save as a file", save),
    ),
    ...proposals.map(({ row, text }) => {
      const create = async () => {
        await run(text.value);
        await open(mentions(text.value, row.view_name) ? row.view_name : table);
      };
      const action = el("span");
      const offer = () => {
        const reason = obstacle(row.view_name, text.value);
        fill(action, reason ? el("span", "faint", reason) : mayCreate && button(`Create ${row.view_name}`, create, "small"));
      };
      // A row without a name only counts the items that got no proposal.
      if (row.view_name) {
        text.addEventListener("input", offer);
        offer();
      }
      return el(
        "section",
        "stack part",
        el(
          "div",
          "row",
          el("h2", {}, row.view_name),
          el("span", "faint", `${counted(Number(row.sampled_rows), "row")} in the sample`),
          action,
        ),
        Number(row.left_out) > 0 &&
          message(
            "warning",
            `The view hides ${counted(Number(row.left_out), "item")} whose keys have other labels, or that do not name their kind.`,
          ),
        ...String(row.notes)
          .split("\n")
          .map((note) => el("span", "faint", note)),
        text,
      );
    }),
  ];
}
