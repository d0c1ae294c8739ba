/** The view SQL: an editor, its history, and the results of a script. */
import { Cursor, openSession } from "../common/api.js";
import { button, el, empty, entry, fill, frame, message, reason } from "../common/dom.js";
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
    button("Cancel", () => stop()),
    { disabled: true },
  );
  const input = editor(() => runButton.click());
  let session = "";
  const connected = async () => (session ||= (await openSession("sql")).session);
  const transaction = transactionBar(connected, (messages) => fill(results, messages));
  /** Those of the results that show. @type {Cursor[]} */
  const cursors = [];
  let isStopped = false;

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

  function stop() {
    isStopped = true;
    return cursors.at(-1)?.cancel();
  }

  /** Stops at the first statement that fails. @param {(statement: ScriptStatement) => Promise<HTMLElement>} work @param {number} linesBefore that the work adds */
  async function each(work, linesBefore = 0) {
    const statements = input.statements();
    if (statements.length === 0 || runButton.disabled) {
      return;
    }
    keep([statements.map((statement) => statement.text).join(";\n"), ...history()]);
    await connected();
    cursors.splice(0).forEach((cursor) => cursor.close());
    fill(results);
    [runButton.disabled, transaction.element.disabled, cancel.disabled, isStopped] = [true, true, false, false];
    for (const statement of statements) {
      try {
        results.append(isStopped ? message("warning", "Cancelled; the remaining statements did not run.") : await work(statement));
      } catch (failure) {
        results.append(message("error", input.mark(statement, reason(failure), linesBefore)));
        isStopped = true;
      }
      if (isStopped) {
        break;
      }
    }
    [runButton.disabled, transaction.element.disabled, cancel.disabled] = [false, false, true];
    await Promise.allSettled([transaction.refresh(), input.learnNames()]);
  }

  /** @param {ScriptStatement} statement */
  async function execute({ text }) {
    if (!(await confirmWrite(text, { session }))) {
      isStopped = true;
      return message("warning", "The statement did not run.");
    }
    const own = new Cursor();
    cursors.push(own);
    return resultOf(text, own, session, progress);
  }

  /** @param {ScriptStatement} statement */
  async function showPlan({ text }) {
    const plan = await explain(text, { session });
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
