/** The access patterns of a model, each with the planner's verdict. */
import { run } from "../common/api.js";
import { button, confirmed, dialog, el, message, reason } from "../common/dom.js";
import { grid } from "../common/grid.js";
import { explain, missingIndexes, picture, steps, verdict } from "../common/plan.js";
import { editPattern } from "./forms.js";

/** @typedef {import("./script-files.js").Pattern} Pattern */

/**
 * @param {Pattern[]} patterns changed in place
 * @param {import("./draft.js").Draft} draft
 * @param {(change: () => unknown) => () => Promise<void>} changing makes an action that shows the model again
 */
export async function patternList(patterns, draft, changing) {
  /** A write is only planned. @param {Pattern} pattern @param {import("../common/plan.js").Step} plan */
  async function show(pattern, plan) {
    const page = /^SELECT\b/i.test(pattern.sql) ? await run(pattern.sql, draft) : null;
    await dialog(pattern.name, [el("div", "plan", picture(plan)), page && grid(page.columns, page.rows)]);
  }

  /** @param {Pattern} pattern */
  async function row(pattern) {
    const plan = await explain(pattern.sql, draft).catch(reason);
    const isPlanned = typeof plan !== "string";
    const actions = el(
      "div",
      "row",
      isPlanned && button("Plan and rows", () => show(pattern, plan), "small"),
      button(
        "Edit",
        changing(() => editPattern(pattern, draft)),
        "small",
      ),
      button(
        "Remove",
        changing(
          async () =>
            (await confirmed("Remove the access pattern?", pattern.name, "Remove")) && patterns.splice(patterns.indexOf(pattern), 1),
        ),
        "small",
      ),
    );
    const advice = isPlanned
      ? missingIndexes(plan).map((index) =>
          el(
            "div",
            "row",
            el("code", "warning", index),
            button(
              "Add this index",
              changing(() => draft.change(index)),
              "small",
            ),
          ),
        )
      : message("error", plan);
    return el(
      "div",
      "pattern",
      el("div", "row", el("h3", "spread", pattern.name), isPlanned && verdict(plan)),
      el("code", "faint", pattern.sql),
      advice,
      isPlanned &&
        missingIndexes(plan).length === 0 &&
        steps(plan)
          .flatMap((step) => step.advice ?? [])
          .map((hint) => el("span", "faint", `It would not scan with ${hint}`)),
      actions,
    );
  }

  const rows = [];
  for (const pattern of patterns) {
    rows.push(await row(pattern));
  }
  const add = changing(async () => {
    const pattern = { name: "", sql: "" };
    return (await editPattern(pattern, draft)) && patterns.push(pattern);
  });
  return el(
    "div",
    "card",
    el("div", "row", el("h2", "spread", "Access patterns"), button("Add access pattern", add)),
    rows.length
      ? rows
      : el("p", "faint", "Write what the application asks for as SQL. The planner marks each statement with its path and cost."),
  );
}
