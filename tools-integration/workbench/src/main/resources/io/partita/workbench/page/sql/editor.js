/** The editor of statements, with completion and the marks of errors. */
import { listing } from "../common/api.js";
import { tables } from "../common/catalog.js";
import { el } from "../common/dom.js";
import { ended, statementsOf } from "../common/script.js";
import { quotedName } from "../common/values.js";

const POSITION = /^line (\d+), column (\d+)/;

/** The browser's storage has a few megabytes for everything. */
const LONGEST_KEPT = 500_000;

/** The statement that another view has handed over. */
let offered = "";

/** Shows the view SQL, with a statement selected below the text that is there. @param {string} sql */
export function openInEditor(sql) {
  offered = sql;
  location.hash = "#sql";
}

/** @param {() => void} onRun */
export function editor(onRun) {
  const element = el("div");
  /** The columns by table; they are read when a statement first names the table. @type {Map<string, string[] | null>} */
  let names = new Map();
  const input = CodeMirror(element, {
    value: sessionStorage.getItem("editor") ?? localStorage.getItem("editor") ?? "",
    mode: "text/x-sql",
    lineNumbers: true,
    lineWrapping: true,
    screenReaderLabel: "SQL",
    // Tab leaves the editor, as it leaves any other field.
    extraKeys: { "Ctrl-Enter": onRun, "Cmd-Enter": onRun, "Ctrl-Space": () => void complete(), Tab: false, "Shift-Tab": false },
  });

  // A reload keeps the text of its own tab, and a new tab begins with the last text of any.
  input.on("changes", () => {
    const text = input.getValue();
    [sessionStorage, localStorage].forEach((storage) => storage.setItem("editor", text.length > LONGEST_KEPT ? "" : text));
  });

  /** @param {string} sql */
  function append(sql) {
    const before = input.getValue().trimEnd();
    const head = before && (before.endsWith(";") ? `${before}\n\n` : `${ended(before)}\n`);
    input.setValue(head + sql);
    input.setSelection(input.posFromIndex(head.length), input.posFromIndex(head.length + sql.length));
  }

  async function complete() {
    const used = [...names.keys()].filter((table) => input.getValue().toLowerCase().includes(table.toLowerCase()));
    for (const table of used.filter((each) => !names.get(each))) {
      const columns = await listing(`DESCRIBE ${quotedName(table)}`).catch(() => []);
      names.set(
        table,
        columns.map((column) => column.column_name),
      );
    }
    const known = Object.fromEntries([...names].map(([table, columns]) => [table, columns ?? []]));
    input.showHint(/** @type {CodeMirror.ShowHintOptions} */ ({ tables: known, defaultTable: used[0], completeSingle: false }));
  }

  async function learnNames() {
    names = new Map((await tables()).map((row) => [row.name, null]));
  }

  return {
    element,
    learnNames,
    async show() {
      input.refresh();
      if (offered) {
        append(offered);
        offered = "";
      }
      input.focus();
      await learnNames();
    },
    /** @param {string} text */
    set(text) {
      input.setValue(text);
      input.focus();
    },
    /** Those of the selection, or else all. */
    statements() {
      input.getAllMarks().forEach((mark) => mark.clear());
      const offset = input.somethingSelected() ? input.indexFromPos(input.getCursor("from")) : 0;
      return statementsOf(input.getSelection() || input.getValue()).map((statement) => ({ ...statement, start: statement.start + offset }));
    },
    /**
     * Marks the place of an error, and returns its message with the position in the editor.
     *
     * @param {import("../common/script.js").ScriptStatement} statement
     * @param {string} text
     * @param {number} linesBefore that were sent before the statement
     */
    mark(statement, text, linesBefore) {
      const begin = input.posFromIndex(statement.start);
      const found = POSITION.exec(text);
      const [line, column] = found ? [Number(found[1]) - 1 - linesBefore, Number(found[2]) - 1] : [0, 0];
      const at = { line: begin.line + line, ch: column + (line === 0 ? begin.ch : 0) };
      input.markText(at, input.findWordAt(at).head, { className: "fault" });
      input.scrollIntoView(at);
      return text.replace(POSITION, `line ${at.line + 1}, column ${at.ch + 1}`);
    },
  };
}
