/** Moves files to and from the server, with progress. */
import { post, send, stoppable, withProgress } from "./api.js";
import { button, choice, dialog, download, el, field, fill, message, reason } from "./dom.js";

/** The messages are those of partita import and export. They lose the options for which the page has controls. @param {string} text */
export function forPage(text) {
  const own = text
    .replace(/; --(decimal|types) .*/g, "")
    .replaceAll("--encoding", "the Encoding")
    .replaceAll("--sheet", "the field Sheet")
    .replace("--max-errors -1", '"Leave it out" under "If a record fails"');
  return / --[a-z]/.test(own) ? `${own}\nOptions that begin with -- belong to the command partita import.` : own;
}

/** Records are written side by side, so their failures arrive in any order. @param {string[]} notes @param {"warning" | "error"} kind */
export function noted(notes, kind = "warning") {
  const place = (/** @type {string} */ note) =>
    Number(/^(?:line|row) (\d+):/.exec(note)?.[1] ?? (note.startsWith("and ") ? Number.MAX_SAFE_INTEGER : 0));
  const text = forPage(notes.toSorted((a, b) => place(a) - place(b)).join("\n"));
  return notes.length > 0 && Object.assign(message(kind, text), { className: `message ${kind} notes`, tabIndex: 0 });
}

/**
 * @param {HTMLElement} status shows the progress, and then the outcome
 * @param {(task: string) => Promise<import("./dom.js").Child[]>} work returns its messages
 * @param {string} [remark] on a failure
 */
export async function transfer(status, work, remark = "") {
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
  const failed = (/** @type {unknown} */ failure) =>
    message("error", `${stop.signal.aborted ? "Stopped." : forPage(reason(failure))}\n${remark}`);
  fill(
    status,
    await withProgress(
      progress,
      task,
      stoppable(task, stop.signal, () => work(task)),
    ).catch(failed),
  );
}

/**
 * Asks for a format, and saves rows as a file.
 *
 * @param {HTMLElement} status
 * @param {string} stem of the file's name
 * @param {import("./dom.js").Child[]} content of the dialog, below the format
 * @param {() => {table?: string, sql?: string, session?: string}} source with both table and query, the query gives whole items
 */
export async function exportRows(status, stem, content, source) {
  const format = choice("Format", [
    ["csv", "CSV"],
    ["jsonl", "JSON Lines"],
    ["dynamodb-json", "DynamoDB JSON"],
    ["parquet", "Parquet"],
  ]);
  if (!(await dialog(`Export ${stem}`, [field("Format", format), ...content], ["Export", () => null]))) {
    return;
  }
  const { sql, ...place } = source();
  const name = `${stem}.${format.value.replace("dynamodb-", "")}`;
  await transfer(
    status,
    async (task) => {
      const file = await send(
        sql ? "export-query" : "export",
        { task, format: format.value, ...place },
        { body: sql && JSON.stringify({ sql }) },
      );
      download(name, await file.blob());
      return [message("done", `Saved as ${name}`), noted((await post("notes", { task })).notes)];
    },
    "No file was saved.",
  );
}
