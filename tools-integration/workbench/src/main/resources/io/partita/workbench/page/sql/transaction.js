/** Shows the open transaction of the view SQL, and ends it. */
import { post, run } from "../common/api.js";
import { button, el, find, message, reason } from "../common/dom.js";
import { showDialect } from "../common/dialect.js";

/** @param {() => Promise<string>} session @param {(messages: HTMLElement[]) => void} onEnd */
export function transactionBar(session, onEnd) {
  const element = el(
    "fieldset",
    { className: "row transaction", hidden: true },
    el("span", "badge warning", "Transaction open"),
    button("Commit", () => end("COMMIT", "Committed.")),
    button("Rollback", () => end("ROLLBACK", "Rolled back.")),
  );

  /** The driver knows best: a definition commits, and a failed commit ends the transaction too. */
  async function refresh() {
    const state = await post("session", { session: await session() });
    const { isInTransaction } = state;
    showDialect(state);
    element.hidden = !isInTransaction;
    find('nav [href="#sql"]').classList.toggle("pending", isInTransaction);
  }

  /** @param {string} sql @param {string} success */
  async function end(sql, success) {
    element.disabled = true;
    try {
      // A commit after an error may roll back instead, and reports that only in a warning.
      const { warnings } = await run(sql, { session: await session() });
      onEnd(warnings.length ? warnings.map((warning) => message("warning", warning)) : [message("done", success)]);
    } catch (failure) {
      onEnd([message("error", reason(failure))]);
    }
    element.disabled = false;
    await refresh();
  }

  return { element, refresh };
}
