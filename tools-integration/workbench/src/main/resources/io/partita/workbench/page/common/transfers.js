/** Moves files to and from the server, with progress. */
import { send, withProgress } from "./api.js";
import { button, choice, dialog, download, el, field, fill, message, reason } from "./dom.js";

/**
 * @param {HTMLElement} status shows the progress, and then the outcome
 * @param {(task: string, signal: AbortSignal) => Promise<import("./dom.js").Child[]>} work returns its messages
 * @param {string} remark on a failure
 */
export async function transfer(status, work, remark) {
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

/**
 * Asks for a format, and saves rows as a file.
 *
 * @param {HTMLElement} status
 * @param {string} stem of the file's name
 * @param {import("./dom.js").Child[]} content of the dialog, below the format
 * @param {(format: string) => {table?: string, sql?: string, session?: string}} source with both table and query, the query gives whole items
 */
export async function exportRows(status, stem, content, source) {
  const format = choice("Format", [
    ["csv", "CSV"],
    ["jsonl", "JSON Lines"],
    ["dynamodb-json", "DynamoDB JSON"],
  ]);
  if (!(await dialog(`Export ${stem}`, [field("Format", format), ...content], ["Export", () => source(format.value)]))) {
    return;
  }
  const { sql, ...place } = source(format.value);
  const name = `${stem}.${format.value.replace("dynamodb-", "")}`;
  await transfer(
    status,
    async (task, signal) => {
      const file = await send(
        sql ? "export-query" : "export",
        { task, format: format.value, ...place },
        { signal, body: sql && JSON.stringify({ sql }) },
      );
      download(name, await file.blob());
      return [message("done", `Saved as ${name}`)];
    },
    "No file was saved.",
  );
}
