/** The view Model: designs tables in a draft, and takes them to files and to the database. */
import { run } from "../common/api.js";
import { tables } from "../common/catalog.js";
import { button, counted, dialog, download, el, empty, entry, fileButton, fill, message, reason } from "../common/dom.js";
import { addItem, editItem } from "../common/editing.js";
import { quotedName } from "../common/values.js";
import { readAmazonModel, writeAmazonModel } from "./amazon-files.js";
import { collections } from "./collections.js";
import { openDraft } from "./draft.js";
import { addIndex, addTable, editTitle } from "./forms.js";
import { patternList } from "./patterns.js";
import { readScript, writeScript } from "./script-files.js";

/** @typedef {import("./script-files.js").Model} Model */
/** @typedef {Awaited<ReturnType<typeof openDraft>>} Draft */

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
  const bytes = new Uint8Array(await file.arrayBuffer());
  let text;
  try {
    text = new TextDecoder(bytes[0] === 0xff ? "utf-16le" : bytes[0] === 0xfe ? "utf-16be" : "utf-8", { fatal: true }).decode(bytes);
  } catch (cause) {
    throw new Error(`${file.name} is no text in UTF-8; save it in that encoding.`, { cause });
  }
  return /\.json$/i.test(file.name) || /^\s*[{[]/.test(text) ? readAmazonModel(text, file.name) : readScript(text, file.name);
}

/** @returns {import("../common/dom.js").View} */
export function modelView() {
  const content = el("section", "content");
  const notice = el("div", "stack");
  /** The chosen index of each table. @type {Map<string, string>} */
  const paths = new Map();
  let model = untitled();
  /** @type {Draft} */
  let draft;

  /** A model that does not load leaves the present one as it is. @param {Model} next */
  async function open(next) {
    const isUnsaved = draft && localStorage.getItem("model is changed");
    if (
      isUnsaved &&
      !(await dialog("Replace the model?", [el("p", {}, `${model.name} has changes that are in no file.`)], ["Replace", () => null]))
    ) {
      return;
    }
    const opened = await openDraft(next);
    if (draft) {
      draft.close();
      localStorage.removeItem("model is changed");
    }
    [model, draft] = [next, opened];
    paths.clear();
    await render();
  }

  /** @param {() => unknown} change returns false if it was cancelled */
  const changing = (change) => async () => {
    if ((await change()) !== false) {
      localStorage.setItem("model is changed", "true");
      await render();
    }
  };

  /** @param {string} title @param {string} sql */
  const dropping = (title, sql) => changing(() => dialog(title, [el("pre", {}, sql)], ["Drop", () => run(sql, draft), "danger"]));

  /** @param {import("./draft.js").DraftTable} table */
  function tableCard(table) {
    const card = el("div", "card");
    const name = quotedName(table.name);
    const lay = () => {
      const position = Math.max(
        0,
        table.paths.findIndex((path) => path.name === paths.get(table.name)),
      );
      const index = table.paths[position].name;
      const tabs = table.paths.map((path, i) =>
        button(
          path.name || "Table",
          () => {
            paths.set(table.name, path.name);
            lay()[i].focus();
          },
          i === position ? "small primary" : "small",
        ),
      );
      fill(
        card,
        el(
          "div",
          "row",
          el("h2", {}, table.name),
          tabs,
          el("span", "faint spread", counted(table.collections[position].length, "item")),
          button(
            "Add item",
            changing(() => addItem(table, draft)),
          ),
          button(
            "Add index",
            changing(() => addIndex(table.name, draft)),
          ),
          index
            ? button("Drop index", dropping("Drop the index?", `DROP INDEX ${quotedName(index)} ON ${name}`))
            : button("Drop table", dropping("Drop the table?", `DROP TABLE ${name} CASCADE`)),
        ),
        collections(table, position, (item) => changing(() => editItem(table, item, draft.session))()),
      );
      return tabs;
    };
    lay();
    return card;
  }

  async function render() {
    const state = await draft.state();
    model.statements = state.statements;
    const newTable = (/** @type {string} */ className) =>
      button(
        "Add table",
        changing(() => addTable(draft)),
        className,
      );
    const stem = model.name.replace(/[^\p{L}\p{N}]+/gu, "_").toLowerCase();
    const save = (/** @type {string} */ name, /** @type {string} */ text) => download(name, new Blob([text]));
    const exports = [
      button("Save as SQL", () => {
        save(`${stem}.sql`, writeScript(model));
        localStorage.removeItem("model is changed");
      }),
      button("Save for NoSQL Workbench", () => save(`${stem}.json`, writeAmazonModel(model, state.tables))),
      button("Save as migration", () => save(`V1__${stem}.sql`, writeScript({ ...model, statements: state.definitions, patterns: [] }))),
      button("Create tables", () => create(state), "primary"),
    ];
    const patterns = state.tables.length > 0 && (await patternList(model.patterns, draft, changing));
    fill(notice);
    fill(
      content,
      el(
        "div",
        "row",
        el("h1", {}, model.name),
        button(
          "Rename",
          changing(() => editTitle(model)),
          "small spread",
        ),
        patterns && [newTable(""), ...exports],
      ),
      model.description !== "" && el("p", "faint", model.description),
      notice,
      patterns
        ? el("div", "design", el("div", "stack", state.tables.map(tableCard)), patterns)
        : empty(
            "Design tables before they have data",
            "Add a table, open a file, or start from a sample at the left. The database stays as it is.",
            newTable("primary"),
          ),
    );
    localStorage.setItem("model", JSON.stringify(model));
  }

  /** @param {Awaited<ReturnType<Draft["state"]>>} state */
  async function create({ tables: wanted, definitions, statements: withItems }) {
    const existing = (await tables()).find((row) => wanted.some((table) => table.name === row.table_name));
    if (existing) {
      throw new Error(`The database has a table ${existing.table_name} already. Nothing was created; drop or rename it first.`);
    }
    const runAll = async (/** @type {string[]} */ statements) => {
      for (const [done, sql] of statements.entries()) {
        await run(sql).catch((cause) => {
          throw new Error(`${reason(cause)}\nThe ${counted(done, "statement")} before it took effect.`, { cause });
        });
      }
    };
    if (
      await dialog(
        "Create the tables in the database",
        [el("pre", { tabIndex: 0 }, definitions.join(";\n"))],
        ["Create with sample items", () => runAll(withItems)],
        ["Create", () => runAll(definitions)],
      )
    ) {
      fill(notice, message("done", `Created ${counted(wanted.length, "table")}.`));
    }
  }

  const sample = async (/** @type {string} */ name) => open(readScript(await (await fetch(`samples/${name}.sql`)).text(), name));
  const side = el(
    "aside",
    {},
    el("h2", {}, "Model"),
    button("New model", () => open(untitled())),
    fileButton("Open file", ".sql,.json", async (file) => open(await modelOf(file))),
    el("h2", {}, "Samples"),
    SAMPLES.map((name) => entry(name[0].toUpperCase() + name.slice(1).replaceAll("-", " "), false, () => sample(name))),
  );
  return {
    element: el("div", "view", side, content),
    async show() {
      if (!draft) {
        await open(JSON.parse(localStorage.getItem("model") ?? "null") ?? model);
      }
    },
  };
}
