/** The view Model: designs tables in a draft, and takes them to files and to the database. */
import {
  attempt,
  button,
  confirmed,
  counted,
  download,
  el,
  empty,
  entry,
  fileButton,
  fill,
  frame,
  message,
  reason,
} from "../common/dom.js";
import { rightsOn } from "../common/rights.js";
import { readAmazonModel, writeAmazonModel } from "./amazon-files.js";
import { applyChanges, createTables, isCreated, loadFromDatabase, unappliedChanges } from "./database.js";
import { withLocalIndex } from "./definitions.js";
import { openDraft } from "./draft.js";
import { changeWithSql, editTitle } from "./forms.js";
import { saveMigration } from "./migration.js";
import { patternList } from "./patterns.js";
import { readScript, stemOf, writeScript } from "./script-files.js";
import { tableCard } from "./table-card.js";
import { addTable } from "./table-forms.js";
import { cloudFormation, terraform } from "./templates.js";

/** @typedef {import("./script-files.js").Model} Model */

const SAMPLES = [
  "hierarchical-sort-keys",
  "sparse-index",
  "overloaded-index",
  "index-as-replica",
  "time-series",
  "adjacency-list",
  "materialised-graph",
  "relational-model",
];
const LARGEST_FILE = 4_000_000;

/** @returns {Model} */
const untitled = () => ({ name: "Untitled model", description: "", statements: [], patterns: [] });

/** Editors on Windows may save UTF-16. @param {File} file */
async function modelOf(file) {
  if (file.size > LARGEST_FILE) {
    throw new Error(`${file.name} is larger than 4 MB; a model has only sample items. Load data with partita import.`);
  }
  // Unlike file.text(), a FileReader follows a byte order mark. It puts U+FFFD for bytes that are no text.
  const reader = new FileReader();
  await new Promise((resolve, reject) => {
    reader.onload = resolve;
    reader.onerror = () => reject(reader.error);
    reader.readAsText(file);
  });
  const text = String(reader.result);
  if (text.includes("\uFFFD")) {
    throw new Error(`${file.name} is no text in UTF-8, or has a broken character; save it in that encoding.`);
  }
  return /\.json$/i.test(file.name) || /^\s*[{[]/.test(text) ? readAmazonModel(text, file.name) : readScript(text, file.name);
}

/** @returns {import("../common/dom.js").View} */
export function modelView() {
  const progress = el("div", "row");
  const notice = el("div", "stack");
  const body = el("div", "stack");
  /** The chosen index of each table. @type {Map<string, string>} */
  const chosen = new Map();
  let model = untitled();
  /** @type {import("./draft.js").Draft} */
  let draft;
  /** @type {import("./draft.js").DraftState} */
  let state;
  /** The view's work runs in order, because a draft has one connection. @type {Promise<unknown>} */
  let queue = Promise.resolve();

  const keep = () => localStorage.setItem("model", JSON.stringify(model));

  /** @param {() => Promise<unknown>} work */
  function inTurn(work) {
    const own = queue.then(async () => {
      body.inert = saving.disabled = true;
      await work().finally(() => {
        body.inert = false;
        saving.disabled = !state?.tables.length;
        fill(progress);
      });
    });
    queue = own.catch(() => null);
    return own;
  }

  /** A model that does not load leaves the present one as it is. @param {Model} next */
  async function adopt(next) {
    const opened = await openDraft(next, progress);
    draft?.close();
    [model, draft] = [next, opened];
  }

  /** @param {Model | false | undefined} next */
  async function open(next) {
    const isChanged = localStorage.getItem("model is changed") !== null;
    const ask = () =>
      confirmed(
        "Replace the model?",
        isChanged ? `${model.name} has changes that are in no file.` : `This closes ${model.name}.`,
        "Replace",
      );
    const isHarmless = !isChanged && (!state?.tables.length || (next && next.statements.length > 0));
    if (next && (isHarmless || (await ask()))) {
      await inTurn(async () => {
        await adopt(next);
        localStorage.removeItem("model is changed");
        chosen.clear();
        await render();
      });
    }
  }

  /** @param {() => unknown} change returns false if it was cancelled */
  const changing = (change) => async () => {
    if ((await change()) !== false) {
      localStorage.setItem("model is changed", "true");
      await inTurn(render);
    }
  };

  /** The button that takes the model or its changes to the database, if the user may do that. */
  async function deployment() {
    const { may, refusal } = await rightsOn();
    const changes = unappliedChanges(model).length;
    if (!changes && may("CreateTable") && (await isCreated(model, state))) {
      return el("span", "badge done", "The database has these tables");
    }
    const deploy = async () => {
      const outcome = await (changes ? applyChanges(model, state) : createTables(model, state));
      keep();
      await inTurn(render);
      fill(notice, outcome && message("done", outcome));
    };
    return may("CreateTable") || (changes && may("UpdateTable"))
      ? button(changes ? `Apply ${counted(changes, "change")}` : "Create tables", deploy, "primary")
      : el("span", "badge warning", refusal("create tables"));
  }

  /** @param {boolean} isOwn false if another tab has made the model, which then has kept it */
  async function render(isOwn = true) {
    state = await draft.state();
    model.statements = state.statements;
    const { tables, others } = state;
    const newTable = changing(() => addTable(draft, tables));
    const addLocalIndex = (/** @type {string} */ table, /** @type {string} */ index) =>
      inTurn(() => adopt(withLocalIndex(model, table, index)));
    const cards = tables.map((table) => tableCard(table, { draft, tables, chosen, changing, addLocalIndex }));
    const rest =
      others.length > 0 && el("div", "card", el("h2", {}, "Types, sequences and views"), el("pre", "wrapped", others.join(";\n")));
    const patterns = tables.length > 0 && (await patternList(model.patterns, draft, changing));
    // A model can be designed while the database is away.
    const last = patterns && (await deployment().catch((failure) => el("span", "error", reason(failure))));
    fill(notice);
    fill(
      body,
      el(
        "div",
        "row",
        el("h1", {}, model.name),
        button(
          "Rename",
          changing(() => editTitle(model)),
          "small spread",
        ),
        el(
          "span",
          "row",
          patterns && button("Add table", newTable),
          button(
            "Change with SQL",
            changing(() => changeWithSql(draft)),
          ),
          last,
        ),
      ),
      model.description !== "" && el("p", "faint", model.description),
      notice,
      patterns
        ? el("div", "design", el("div", "stack", cards, rest), patterns)
        : empty(
            "Design tables before they have data",
            "Add a table, load the tables of the database, open a file, or start from a sample. The database stays as it is.",
            button("Add table", newTable, "primary"),
          ),
    );
    if (isOwn) {
      keep();
    }
  }

  // All tabs share one model. Otherwise the last to change its own would overwrite the others' work.
  addEventListener("storage", ({ key, newValue }) => {
    if (key === "model" && newValue && draft) {
      attempt(() => inTurn(() => adopt(JSON.parse(localStorage.getItem("model") ?? newValue)).then(() => render(false))));
    }
  });

  const save = (/** @type {string} */ ending, /** @type {string} */ text) => download(stemOf(model.name) + ending, new Blob([text]));
  const saving = el(
    "fieldset",
    { disabled: true },
    button("Save as SQL", () => {
      save(".sql", writeScript(model));
      localStorage.removeItem("model is changed");
    }),
    button("Save as migration", () => saveMigration(model, state.definitions).then(keep)),
    button("Save for NoSQL Workbench", () => save(".json", writeAmazonModel(model, state.tables))),
    button("Save for CloudFormation", () => save(".template.json", cloudFormation(state.tables))),
    button("Save for Terraform", () => save(".tf", terraform(state.tables))),
  );
  const sample = async (/** @type {string} */ name) => open(readScript(await (await fetch(`samples/${name}.sql`)).text(), name));
  const side = el(
    "aside",
    {},
    el("h2", {}, "Model"),
    button("New model", () => open(untitled())),
    button("Load from database", async () => open(await loadFromDatabase())),
    fileButton("Open file", ".sql,.json", async (file) => open(await modelOf(file))),
    el("h2", {}, "Files"),
    saving,
    el("h2", {}, "Samples"),
    SAMPLES.map((name) => entry(name[0].toUpperCase() + name.slice(1).replaceAll("-", " "), false, () => sample(name))),
  );
  return {
    element: frame("Open and save", side, el("section", "content", progress, body)),
    show: () => inTurn(async () => draft ?? adopt(JSON.parse(localStorage.getItem("model") ?? "null") ?? model).then(() => render())),
  };
}
