/** Takes a model from the database, and takes it or its changes there. */
import { listing, run, unlessRefused } from "../common/api.js";
import { tables } from "../common/catalog.js";
import { button, checkbox, counted, dialog, el, find, reason, stepping } from "../common/dom.js";
import { mentions } from "../common/script.js";
import { definedTable, schemaOf, sequencesOf } from "./schema.js";

/** @typedef {import("./script-files.js").Model} Model */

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
  const { first, lateKeys } = await schemaOf(found, await sequencesOf(found), {}, (view) => {
    const isComplete = !absent.some((name) => mentions(view.query, name));
    if (!isComplete) {
      absent.push(view.view_name);
    }
    return isComplete;
  });
  return {
    name: "Database",
    description: "",
    statements: [...first, ...lateKeys],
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
  return (
    (await dialog("Load tables from the database", content, ["Load", async () => (model = await read(all, chosen(), progress))])) && model
  );
}

/** Takes each statement off the list when it has run, so that a second attempt repeats none. @param {string[]} statements @param {HTMLElement} progress */
async function runAll(statements, progress) {
  const total = statements.length;
  while (statements.length > 0) {
    const done = total - statements.length;
    stepping(progress, `Statement ${done + 1} of ${total}`, done, total);
    await run(statements[0]).catch((cause) => {
      throw new Error(`${reason(cause)}\nin ${statements[0].slice(0, 200)}\nThe ${counted(done, "statement")} before it took effect.`, {
        cause,
      });
    });
    statements.shift();
  }
}

/** The changes since the model was loaded from this database, or created in it. @param {Model} model */
export function unappliedChanges(model) {
  return (model.database === url() && model.unapplied) || [];
}

/** Returns what was done, or false. @param {Model} model */
export async function applyChanges(model) {
  const changes = unappliedChanges(model);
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
      () => runAll(changes, progress),
      drops ? "danger" : undefined,
    ])) && outcome
  );
}

/** Returns what was done, or false. @param {Model} model @param {import("./draft.js").DraftState} state */
export async function createTables(model, { tables: wanted, definitions, statements }) {
  const existing = (await tables()).find(({ name }) => wanted.some((table) => table.name === name));
  if (existing) {
    throw new Error(`The database has a table ${existing.name} already. Nothing was created; drop or rename it first.`);
  }
  const progress = el("div", "row");
  const create = async (/** @type {string[]} */ script) => {
    await runAll([...script], progress);
    Object.assign(model, { database: url(), unapplied: [] });
  };
  const isCreated = await dialog(
    "Create the tables in the database",
    [el("pre", { tabIndex: 0 }, definitions.join(";\n")), progress],
    ["Create with sample items", () => create(statements)],
    ["Create", () => create(definitions)],
  );
  return isCreated && `Created ${counted(wanted.length, "table")}.`;
}
