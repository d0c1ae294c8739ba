/** Imports a file into a table, and exports the table, with progress. */
import { post, send, withProgress } from "../common/api.js";
import { button, choice, dialog, download, el, field, fileButton, fill, message, reason } from "../common/dom.js";

/** @param {string} table @param {() => unknown} onImport */
export function transfers(table, onImport) {
  const status = el("div", "stack");

  /** @param {(task: string, signal: AbortSignal) => Promise<HTMLElement[]>} work returns its messages @param {string} remark on a failure */
  async function transfer(work, remark) {
    const task = crypto.randomUUID();
    const stop = new AbortController();
    const progress = el("span", "row");
    fill(
      status,
      el(
        "div",
        "row",
        progress,
        button("Stop", () => stop.abort()),
      ),
    );
    fill(
      status,
      await withProgress(progress, task, work(task, stop.signal)).catch((failure) => message("error", `${reason(failure)}\n${remark}`)),
    );
  }

  /** @param {File} file */
  async function importFile(file) {
    await transfer(async (task, signal) => {
      const { summary, progress } = await post("import", { task, table, name: file.name, size: String(file.size) }, { body: file, signal });
      return [
        message(summary.includes("failed") ? "error" : "done", summary),
        ...(progress.notes.length ? [message("warning", progress.notes.join("\n"))] : []),
      ];
    }, "Items that were written stay. partita import has the options for encodings, separators and types.");
    await onImport();
  }

  async function exportTable() {
    const format = choice("Format", [
      ["jsonl", "JSON Lines"],
      ["csv", "CSV"],
      ["dynamodb-json", "DynamoDB JSON"],
    ]);
    const remark = el(
      "p",
      "faint",
      "An export reads the whole table, whatever the filters say. CSV reads it twice, and has no sets or binaries.",
    );
    if (await dialog(`Export ${table}`, [field("Format", format), remark], ["Export", () => null])) {
      await transfer(async (task, signal) => {
        const name = `${table}.${format.value.replace("dynamodb-", "")}`;
        download(name, await (await send("export", { task, table, format: format.value }, { signal })).blob());
        return [message("done", `Saved as ${name}`)];
      }, "No file was saved.");
    }
  }

  return { status, buttons: [...fileButton("Import", "", importFile), button("Export", exportTable)] };
}
