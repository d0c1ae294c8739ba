/** The view SQL: an editor, its history, and the results of a script. */
import { Cursor, openSession } from "../common/api.js";
import { button, el, empty, entry, fill, frame, message, reason } from "../common/dom.js";
import { cut } from "../common/grid.js";
import { explain, picture, verdict } from "../common/plan.js";
import { editor } from "./editor.js";
import { resultOf } from "./result.js";
import { showCode } from "./snippets.js";
import { transactionBar } from "./transaction.js";
import { confirmWrite } from "./wide-writes.js";

/** @typedef {import("../common/script.js").ScriptStatement} ScriptStatement */

const HISTORY = 50;
const LONGEST_IN_HISTORY = 20_000;

/** @returns {import("../common/dom.js").View} */
export function sqlView() {
  const side = el("aside");
  const progress = el("span", "row");
  const results = el(
    "div",
    "stack",
    empty("Write a statement", "Ctrl+Enter runs the selection, or else everything. Ctrl+Space completes names."),
  );
  const runButton = button("Run", () => each(execute), "primary");
  const cancel = Object.assign(
    button("Cancel", () => stop.abort()),
    { disabled: true },
  );
  const input = editor(() => runButton.click());
  let session = "";
  const connected = async () => (session ||= (await openSession("sql")).session);
  const transaction = transactionBar(connected, (messages) => fill(results, messages));
  /** Those of the results that show. @type {Cursor[]} */
  const cursors = [];
  let stop = new AbortController();

  /** @returns {string[]} */
  const history = () => JSON.parse(localStorage.getItem("history") ?? "[]");

  function showHistory() {
    fill(
      side,
      el("h2", {}, "History"),
      history().map((sql) => entry(sql, false, () => input.set(sql))),
      history().length ? button("Clear history", () => keep([]), "faint") : el("p", "faint", "Statements that you run appear here."),
    );
  }

  /** @param {string[]} scripts */
  function keep(scripts) {
    localStorage.setItem(
      "history",
      JSON.stringify([...new Set(scripts)].filter((sql) => sql.length <= LONGEST_IN_HISTORY).slice(0, HISTORY)),
    );
    showHistory();
  }

  /** Stops at the first statement that fails, or that the user declines. @param {(statement: ScriptStatement) => Promise<HTMLElement | null>} work @param {number} linesBefore that the work adds */
  async function each(work, linesBefore = 0) {
    const statements = input.statements();
    if (statements.length === 0 || runButton.disabled) {
      return;
    }
    keep([statements.map((statement) => statement.text).join(";\n"), ...history()]);
    await connected();
    cursors.splice(0).forEach((cursor) => cursor.close());
    fill(results);
    [runButton.disabled, transaction.element.disabled, cancel.disabled, stop] = [true, true, false, new AbortController()];
    for (const statement of statements) {
      if (stop.signal.aborted) {
        results.append(message("warning", "Cancelled; the remaining statements did not run."));
        break;
      } else if (statements.length > 1) {
        results.append(el("code", "faint", cut(statement.text.replace(/\s+/g, " "))));
      }
      try {
        const outcome = await work(statement);
        results.append(outcome ?? message("warning", "The statement did not run."));
        if (!outcome) {
          break;
        }
      } catch (failure) {
        results.append(message("error", input.mark(statement, reason(failure), linesBefore)));
        break;
      }
    }
    [runButton.disabled, transaction.element.disabled, cancel.disabled] = [false, false, true];
    await Promise.allSettled([transaction.refresh(), input.learnNames()]);
  }

  /** @param {ScriptStatement} statement */
  async function execute({ text }) {
    const options = { session, signal: stop.signal };
    if (!(await confirmWrite(text, options)) || stop.signal.aborted) {
      return null;
    }
    const own = new Cursor();
    cursors.push(own);
    return resultOf(text, own, options, progress);
  }

  /** @param {ScriptStatement} statement */
  async function showPlan({ text }) {
    const plan = await explain(text, { session, signal: stop.signal });
    return el("div", "stack", verdict(plan), el("div", "plan", picture(plan)));
  }

  const actions = el(
    "div",
    "row",
    runButton,
    button("Plan", () => each(showPlan, 1)),
    cancel,
    transaction.element,
    progress,
    el("span", "spread"),
    button("Copy as JDBC", () => showCode("jdbc", input.statements())),
    button("Copy as AWS CLI", () => showCode("aws", input.statements())),
  );
  showHistory();
  return { element: frame("History", side, el("section", "content", input.element, actions, results)), show: input.show };
}
