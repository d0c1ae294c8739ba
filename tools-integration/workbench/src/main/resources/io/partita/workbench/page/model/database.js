/** Takes a model from the database, and takes it or its changes there. */
import { listing, openSession, post, run, unlessRefused } from "../common/api.js";
import { tables } from "../common/catalog.js";
import { button, checkbox, counted, dialog, el, find, reason, stepping } from "../common/dom.js";
import { mentions } from "../common/script.js";
import { withoutNeedless } from "./differences.js";
import { definedTable, schemaOf, sequencesOf } from "./schema.js";

/** @typedef {import("./script-files.js").Model} Model */
/** @typedef {import("./draft.js").DraftState} DraftState */

const OF_MIGRATION_TOOL = /^(flyway_schema_history|databasechangelog(lock)?)$/i;

const url = () => find("#database").textContent;

/** The number after that of Flyway's last migration. Without Flyway, the present tables count as the first. */
async function nextVersion() {
  const rows = (await unlessRefused(listing("SELECT version FROM flyway_schema_history"))) ?? [];
  return Math.max(1, ...rows.map((row) => parseInt(row.version) || 0)) + 1;
}

/** @param {import("../common/catalog.js").Listed[]} all @param {Set<string>} chosen grows by the parents @param {HTMLElement} progress @returns {Promise<Model>} */
async function read(all, chosen, progress) {
  const found = [];
  for (const name of chosen) {
    stepping(progress, `Reading ${name}`, found.length, chosen.size);
    const comment = (await tables({}, name)).find((each) => each.name === name)?.comment ?? "";
    const table = await definedTable({ name, kind: "TABLE", comment }, {});
    table.parents.forEach((key) => chosen.add(key.parent));
    found.push(table);
  }
  const absent = all.map(({ name }) => name).filter((name) => !chosen.has(name));
  const { first, late } = await schemaOf(found, await sequencesOf(found), {}, (view) => {
    const isComplete = !absent.some((name) => mentions(view.query, name));
    if (!isComplete) {
      absent.push(view.view_name);
    }
    return isComplete;
  });
  return {
    name: "Database",
    description: "",
    statements: [...first, ...late],
    patterns: [],
    unapplied: [],
    database: url(),
    unmigrated: [],
    version: await nextVersion(),
  };
}

/** Asks for tables, and returns their model unless the dialog is cancelled. */
export async function loadFromDatabase() {
  const all = (await tables()).filter(({ kind }) => kind === "TABLE");
  if (all.length === 0) {
    throw new Error("The database has no tables to load.");
  }
  const boxes = all.map(({ name }) => checkbox(name, !OF_MIGRATION_TOOL.test(name)));
  const chosen = () => new Set(all.filter((_, i) => boxes[i].checked).map(({ name }) => name));
  const progress = el("div", "row");
  /** @type {Model | undefined} */
  let model;
  const content = [
    el("p", "faint", "The model gets the definitions of these tables, their parents and their views. It gets no items."),
    el(
      "div",
      "row",
      ["All", "None"].map((text) => button(text, () => boxes.forEach((box) => (box.checked = text === "All")), "small")),
    ),
    el(
      "div",
      "choices",
      all.map(({ name }, i) => el("label", "inline", boxes[i], name)),
    ),
    progress,
  ];
  const load = async () => {
    if (chosen().size === 0) {
      throw new Error("Tick at least one table.");
    }
    model = await read(all, chosen(), progress);
  };
  return (await dialog("Load tables from the database", content, ["Load", load])) && model;
}

/**
 * Runs statements in one transaction, if the database can undo definitions. Each is taken off the list when it has taken effect, so that a
 * second attempt repeats none.
 *
 * @param {string[]} statements
 * @param {HTMLElement} progress
 * @param {AbortSignal} signal
 */
async function runAll(statements, progress, signal) {
  const { session, close } = await openSession("edit");
  try {
    const { undoesDefinitions } = await post("session", { session });
    const script = undoesDefinitions ? ["BEGIN", ...statements, "COMMIT"] : [...statements];
    for (const [done, sql] of script.entries()) {
      stepping(progress, `Statement ${done + 1} of ${script.length}`, done, script.length);
      await run(sql, { session, signal }).catch((cause) => {
        const effect = undoesDefinitions
          ? sql === "COMMIT"
            ? ""
            : "The database is unchanged."
          : `The ${counted(done, "statement")} before it took effect.`;
        throw new Error(`${reason(cause)}\nin ${sql.slice(0, 200)}\n${effect}`, { cause });
      });
      statements.splice(0, undoesDefinitions ? 0 : 1);
    }
    statements.length = 0;
  } finally {
    await close();
  }
}

/** The changes since the model was loaded from this database, or created in it. @param {Model} model */
export function unappliedChanges(model) {
  return (model.database === url() && model.unapplied) || [];
}

/** Whether the model belongs to this database, and that still has its tables. @param {Model} model @param {DraftState} state */
export async function isCreated(model, state) {
  return model.database === url() && (await tables()).some(({ name }) => state.tables.some((table) => table.name === name));
}

/** Returns what was done, or false. @param {Model} model @param {DraftState} state */
export async function applyChanges(model, state) {
  const changes = unappliedChanges(model);
  const all = (await tables()).filter(({ kind }) => kind === "TABLE");
  const concerned = all
    .map(({ name }) => name)
    .filter((name) => state.tables.some((table) => table.name === name) || changes.some((sql) => mentions(sql, name)));
  changes.splice(0, Infinity, ...(await withoutNeedless(changes, await read(all, new Set(concerned), el("div")), state.definitions)));
  if (changes.length === 0) {
    return "The database does not differ from the model.";
  }
  const outcome = `Applied ${counted(changes.length, "change")}.`;
  const progress = el("div", "row");
  const drops = changes.some((sql) => mentions(sql, "DROP"));
  const content = [
    el("pre", { tabIndex: 0 }, changes.join(";\n")),
    drops && el("strong", {}, "A dropped table or column loses its data."),
    progress,
  ];
  return (
    (await dialog("Apply the changes to the database", content, [
      "Apply",
      (signal) => runAll(changes, progress, signal),
      drops ? "danger" : undefined,
    ])) && outcome
  );
}

/** Returns what was done, or false. @param {Model} model @param {DraftState} state */
export async function createTables(model, { tables: wanted, definitions, statements }) {
  const existing = (await tables()).find(({ name }) => wanted.some((table) => table.name === name));
  if (existing) {
    throw new Error(`The database has a table ${existing.name} already. Nothing was created; drop or rename it first.`);
  }
  const progress = el("div", "row");
  const create = async (/** @type {string[]} */ script, /** @type {AbortSignal} */ signal) => {
    await runAll(script, progress, signal);
    Object.assign(model, { database: url(), unapplied: [] });
  };
  const [withItems, withoutItems] = [[...statements], [...definitions]];
  const isDone = await dialog(
    "Create the tables in the database",
    [el("pre", { tabIndex: 0 }, definitions.join(";\n")), progress],
    ["Create with sample items", (signal) => create(withItems, signal)],
    ["Create", (signal) => create(withoutItems, signal)],
  );
  return isDone && `Created ${counted(wanted.length, "table")}.`;
}
