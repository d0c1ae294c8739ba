/** Imports a file into a table that exists or into a new one, after a preview. The server judges the whole file, and proposes the types. */
import { post, stoppable, withProgress } from "../common/api.js";
import { tables } from "../common/catalog.js";
import { checkbox, choice, counted, dialog, el, field, fill, message, reason, required } from "../common/dom.js";
import { grid } from "../common/grid.js";
import { forPage, noted, transfer } from "../common/transfers.js";
import { attribute } from "../common/values.js";

/** @typedef {{name: string, type: string, values: number, isKey: boolean}} Column */
/**
 * @typedef {object} Preview
 * @property {Column[]} columns
 * @property {string[]} types that a column can get
 * @property {import("../common/values.js").Item[]} items the first ones
 * @property {number} count
 * @property {string[]} notes
 * @property {string[]} problems
 */
/** @typedef {{types: Map<string, string>, keys: Map<string, boolean>}} Choices of the user, which outlast another preview */

/** A name that needs no quotes where the file's has letters. @param {string} file */
function tableName(file) {
  const words = file
    .normalize()
    .replace(/(\.\w+)?(\.gz)?$/i, "")
    .toLowerCase()
    .match(/[\p{L}\p{M}\p{N}]+/gu);
  return words?.join("_") ?? "imported";
}

/** @param {Preview} found @param {Choices} chosen @param {() => void} onType */
function columnGrid({ columns, types, count }, chosen, onType) {
  const rows = columns.map(({ name, type, values, isKey }) => {
    const typeChoice = Object.assign(choice(`Type of ${name}`, types), { value: chosen.types.get(name) ?? type });
    const key = checkbox(`${name} is in the key`, chosen.keys.get(name) ?? isKey);
    typeChoice.onchange = () => {
      chosen.types.set(name, typeChoice.value);
      onType();
    };
    key.onchange = () => chosen.keys.set(name, key.checked);
    return [name, typeChoice, key, isKey ? "all different" : values < count ? `${(count - values).toLocaleString("en")} are empty` : ""];
  });
  return [
    el("h3", {}, "Columns"),
    grid(["Name", "Type", "Primary key", "Values"], rows),
    el("p", "faint", "Without a primary key, the table keeps every record."),
  ];
}

/**
 * @param {File} file
 * @param {string | undefined} existing the table, unless it is a new one
 * @param {HTMLElement} status
 * @returns {Promise<string | null>} the table, or null if the import was cancelled
 */
export async function importFile(file, existing, status) {
  const name = el("input", { value: existing ?? tableName(file.name) });
  const encoding = choice("", [["", "UTF-8"], "windows-1252", "windows-1250", "windows-1251", "ISO-8859-15", "Shift_JIS", "GB18030"]);
  const decimal = choice("", [
    ["", "Detect"],
    [".", "Point"],
    [",", "Comma"],
  ]);
  const sheet = el("input", { placeholder: "the first" });
  const conflict = choice("", [
    ["fail", "Report the record"],
    ["skip", "Skip the record"],
    ["replace", "Replace the item"],
  ]);
  const failures = choice("", [
    ["stop", "Stop"],
    ["skip", "Leave it out"],
  ]);
  const shown = el("div", "stack");
  /** @type {Choices} */
  const chosen = { types: new Map(), keys: new Map() };
  const reading = () => ({
    name: file.name,
    encoding: encoding.value,
    decimal: decimal.value,
    sheet: sheet.value.trim(),
    types: JSON.stringify(Object.fromEntries(chosen.types)),
  });
  let stop = new AbortController();

  /** Returns null if the file cannot be read. */
  async function preview() {
    stop.abort();
    stop = new AbortController();
    const task = crypto.randomUUID();
    const own = el("div", "stack");
    fill(shown, own);
    try {
      const judged = stoppable(task, stop.signal, () => post("preview", { ...reading(), task, table: existing ?? "" }, { body: file }));
      /** @type {Preview} */
      const found = await withProgress(own, task, judged);
      if (found.count === 0) {
        throw new Error([`${file.name} has no record that can be read.`, ...found.notes, ...found.problems].join("\n"));
      }
      const names = found.columns.map((column) => column.name);
      fill(
        own,
        el("h3", {}, `Preview of ${counted(found.count, "record")}`),
        grid(
          names,
          found.items.map((item) => names.map((column) => attribute(item, column))),
        ),
        noted(found.notes),
        noted(found.problems, "error"),
        !existing && columnGrid(found, chosen, again),
      );
      return found;
    } catch (failure) {
      fill(own, message("error", forPage(reason(failure))));
      return null;
    }
  }

  let previewed = preview();
  function again() {
    previewed = preview();
  }
  encoding.onchange = decimal.onchange = sheet.onchange = again;
  const options = el(
    "div",
    "row",
    !existing && field("Name of the table", name),
    field("If the key exists", conflict),
    field("If a record fails", failures),
    /\.xls.$/i.test(file.name) ? field("Sheet", sheet) : [field("Encoding", encoding), field("Decimal sign", decimal)],
  );

  /** @param {AbortSignal} signal */
  async function isReady(signal) {
    signal.onabort = () => stop.abort();
    if (!existing && (await tables()).some((table) => table.name === required(name))) {
      throw new Error(`There is a table ${required(name)} already; choose another name.`);
    }
    return required(name) !== "" && (await previewed) !== null;
  }

  const isConfirmed = await dialog(`Import ${file.name} into ${existing ?? "a new table"}`, [options, shown], ["Import", isReady]);
  stop.abort();
  const found = await previewed;
  if (!isConfirmed || !found) {
    return null;
  }
  const table = name.value.trim();
  const key = found.columns.filter((column) => chosen.keys.get(column.name) ?? column.isKey).map((column) => column.name);
  const target = { table, conflict: conflict.value, failures: failures.value, create: JSON.stringify(existing ? {} : { key }) };
  await transfer(status, async (task) => {
    const { summary, isComplete, progress } = await post("import", { ...reading(), ...target, task }, { body: file });
    return [message(isComplete ? "done" : "error", forPage(summary)), noted(progress.notes)];
  });
  return existing || (await tables()).some((each) => each.name === table) ? table : null;
}
