/** Imports a file into a table that exists or into a new one, after a preview. */
import { post, run } from "../common/api.js";
import { choice, counted, dialog, el, field, fill, message, reason, required } from "../common/dom.js";
import { grid } from "../common/grid.js";
import { transfer } from "../common/transfers.js";
import { attribute } from "../common/values.js";
import { proposedTable } from "./proposed-table.js";

/** @typedef {{columns: string[], items: import("../common/values.js").Item[], isWhole: boolean, notes: string[]}} Preview */

const PREVIEW_BYTES = 32 << 20;
const PREVIEW_ROWS = 5;

/** The messages are those of partita import. They lose the options for which the dialog has controls. @param {string} text */
function forPage(text) {
  const own = text.replace(/; --(decimal|types) .*/g, "").replaceAll("--encoding", "the Encoding");
  return / --[a-z]/.test(own) ? `${own}\nOptions that begin with -- belong to the command partita import.` : own;
}

/** @param {string[]} notes */
function noted(notes) {
  return notes.length > 0 && message("warning", forPage(notes.join("\n")));
}

/**
 * @param {File} file
 * @param {string | undefined} existing the table, unless it is a new one
 * @param {HTMLElement} status
 * @returns {Promise<string | null>} the table, or null if the import was cancelled
 */
export async function importFile(file, existing, status) {
  const stem = file.name
    .replace(/(\.\w+)?(\.gz)?$/i, "")
    .replace(/\W+/g, "_")
    .toLowerCase();
  const name = el("input", { value: existing ?? stem });
  const encoding = choice("", [["", "UTF-8"], "windows-1252", "windows-1250", "windows-1251", "ISO-8859-15", "Shift_JIS", "GB18030"]);
  const decimal = choice("", [
    ["", "Detect"],
    [".", "Point"],
    [",", "Comma"],
  ]);
  const conflict = choice("", [
    ["fail", "Report the record"],
    ["skip", "Skip the record"],
    ["replace", "Replace the item"],
  ]);
  const shown = el("div", "stack");
  const reading = () => ({ name: file.name, size: String(file.size), encoding: encoding.value, decimal: decimal.value });

  /** Returns null if the file cannot be read. */
  async function preview() {
    const own = el("div", "stack", el("progress", { ariaLabel: "Progress" }));
    fill(shown, own);
    try {
      /** @type {Preview} */
      const found = await post("preview", { ...reading(), table: existing ?? "" }, { body: file.slice(0, PREVIEW_BYTES) });
      if (found.items.length === 0) {
        throw new Error([`${file.name} has no record that can be read.`, ...found.notes].join("\n"));
      }
      const proposal = existing ? null : proposedTable(found);
      const rows = found.items.slice(0, PREVIEW_ROWS).map((item) => found.columns.map((column) => attribute(item, column)));
      fill(
        own,
        el("h3", {}, found.isWhole ? `Preview of ${counted(found.items.length, "record")}` : "Preview of the first records"),
        grid(found.columns, rows),
        noted(found.notes),
        proposal?.elements,
      );
      return { proposal };
    } catch (failure) {
      fill(own, message("error", forPage(reason(failure))));
      return null;
    }
  }

  let previewed = preview();
  encoding.onchange = decimal.onchange = () => (previewed = preview());
  const options = el(
    "div",
    "row",
    !existing && field("Name of the table", name),
    field("If the key exists", conflict),
    field("Encoding", encoding),
    field("Decimal sign", decimal),
  );
  const prepare = async () => {
    const found = await previewed;
    return found?.proposal ? run(found.proposal.statement(required(name))) : found !== null;
  };
  if (!(await dialog(`Import ${file.name} into ${existing ?? "a new table"}`, [options, shown], ["Import", prepare]))) {
    return null;
  }
  const table = name.value.trim();
  await transfer(
    status,
    async (task, signal) => {
      const { summary, progress } = await post("import", { ...reading(), task, table, conflict: conflict.value }, { body: file, signal });
      return [message(summary.includes("failed") ? "error" : "done", summary), noted(progress.notes)];
    },
    "Items that were written stay.",
  );
  return table;
}
