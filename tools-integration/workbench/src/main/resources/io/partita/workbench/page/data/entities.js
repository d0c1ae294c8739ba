/** The tab Entities: the views that SHOW ENTITIES proposes for a document table. */
import { listing, run } from "../common/api.js";
import { button, counted, download, el, empty, message } from "../common/dom.js";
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
      return el(
        "section",
        "stack part",
        el(
          "div",
          "row",
          el("h2", {}, row.view_name),
          el("span", "faint", `${counted(Number(row.sampled_rows), "row")} in the sample`),
          mayCreate && button(`Create ${row.view_name}`, create, "small"),
        ),
        Number(row.left_out) > 0 &&
          message("warning", `The view hides ${counted(Number(row.left_out), "item")} whose keys have other labels.`),
        ...String(row.notes)
          .split("\n")
          .map((note) => el("span", "faint", note)),
        text,
      );
    }),
  ];
}
