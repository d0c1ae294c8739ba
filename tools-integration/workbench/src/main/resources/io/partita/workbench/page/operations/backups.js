/** Backups, histories, and their restores. */
import { listing, run } from "../common/api.js";
import { tables } from "../common/catalog.js";
import { button, choice, dialog, el, field, message, required } from "../common/dom.js";
import { figure, grid } from "../common/grid.js";
import { rightsOn } from "../common/rights.js";
import { quotedName, quotedText } from "../common/values.js";

async function backUp() {
  const table = choice(
    "",
    (await tables())
      .filter(({ kind }) => kind !== "VIEW")
      .sort((a, b) => b.kind.localeCompare(a.kind))
      .map(({ name }) => name),
  );
  if (table.length === 0) {
    throw new Error("The database has no table to back up.");
  }
  return dialog(
    "Back up a table",
    [field("Table", table)],
    ["Back up", (signal) => run(`BACKUP TABLE ${quotedName(table.value)}`, { signal })],
  );
}

/** @param {Record<string, string>} backup a row of SHOW BACKUPS */
async function restore(backup) {
  const target = el("input", { value: `${backup.table_name}_restored` });
  const time = el("input", { value: backup.latest });
  const isHistory = backup.earliest !== backup.latest || backup.id === "";
  const source = () => (isHistory ? `AT TIMESTAMP ${quotedText(time.value)}` : `FROM BACKUP ${quotedText(backup.id)}`);
  /** @type {string[]} */
  let warnings = [];
  const isRestored = await dialog(
    `Restore ${backup.table_name}`,
    [
      field("New table", target),
      isHistory && field("Time", time),
      isHistory && el("p", "faint", `The history begins at ${backup.earliest}.`),
    ],
    [
      "Restore",
      async (signal) =>
        ({ warnings } = await run(`RESTORE TABLE ${quotedName(backup.table_name)} AS ${quotedName(required(target))} ${source()}`, {
          signal,
        })),
    ],
  );
  if (isRestored) {
    await dialog(
      `Restored as ${required(target)}`,
      warnings.map((warning) => message("warning", warning)),
    );
  }
  return isRestored;
}

/** @param {() => unknown} onChange */
export async function backups(onChange) {
  const { may, refusal } = await rightsOn();
  const mayRestore = may("RestoreTableFromBackup") || may("RestoreTableToPointInTime");
  const rows = (await listing("SHOW BACKUPS")).map((row) => [
    row.table_name,
    row.name,
    row.kind,
    row.earliest === row.latest ? row.latest : `${row.earliest} to ${row.latest}`,
    row.status,
    figure(row.bytes),
    mayRestore ? button("Restore", async () => (await restore(row)) && onChange(), "small") : null,
  ]);
  return [
    rows.length ? grid(["Table", "Name", "Kind", "Time", "Status", "Bytes", ""], rows) : el("p", "faint", "There are no backups yet."),
    el(
      "div",
      "row",
      may("CreateBackup")
        ? button("Back up a table", async () => (await backUp()) && onChange())
        : el("span", "badge warning", refusal("back up tables")),
    ),
  ];
}
