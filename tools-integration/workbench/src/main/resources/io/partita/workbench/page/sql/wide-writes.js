/** Asks before a write that does not name its rows by their keys, and before a column is dropped. */
import { Refusal, listing } from "../common/api.js";
import { counted, dialog, el, reason } from "../common/dom.js";
import { explain, steps, verdict } from "../common/plan.js";
import { outerWords } from "../common/script.js";

/** What ALTER TABLE adds and drops, other than columns. */
const OTHER_PARTS = /^(INDEX|KEY|PRIMARY|CONSTRAINT|FOREIGN|CHECK|DEFAULT|NOT|IDENTITY|REPLICA)$/;

/** The query that counts the rows of a write, or null if it reads other tables or has another form. @param {string} sql */
function counting(sql) {
  const words = outerWords(sql);
  const at = (/** @type {string[]} */ ...wanted) => words.find(({ word }, i) => i > 0 && wanted.includes(word));
  const verb = words[0].word;
  const first = words.slice(1).find(({ word }) => !/^(FROM|TABLE|IF|EXISTS|ONLY)$/.test(word));
  const joins = verb === "UPDATE" ? at("FROM") : at("USING", ",");
  if (!first || joins || !/^(UPDATE|DELETE|TRUNCATE|DROP)$/.test(verb)) {
    return null;
  }
  const table = sql.slice(first.start, at("SET", "REMOVE", "WHERE", "RETURNING", "CASCADE", "RESTRICT", "RESTART", "CONTINUE")?.start);
  const where = at("WHERE");
  return `SELECT COUNT(*) AS n FROM ${table}\n${where ? sql.slice(where.start, at("RETURNING")?.start) : ""}`;
}

/** The columns that an ALTER TABLE drops. @param {string} sql */
function droppedColumns(sql) {
  const words = outerWords(sql);
  if (words[0]?.word !== "ALTER" || words[1]?.word !== "TABLE") {
    return [];
  }
  return words.flatMap(({ word }, i) => {
    const isOfColumn = word === "DROP" && !OTHER_PARTS.test(words[i + 1]?.word ?? "");
    const name = isOfColumn && words.slice(i + 1).find((next) => !/^(COLUMN|IF|EXISTS|`)$/.test(next.word));
    return name ? [sql.slice(name.start, name.end)] : [];
  });
}

/** @param {string} sql @param {import("../common/api.js").Options} options @returns {Promise<boolean>} whether it is to run */
export async function confirmWrite(sql, options) {
  const written = sql.slice(outerWords(sql).find(({ word }) => !/^(EXPLAIN|ANALYZE|\))$/.test(word))?.start);
  const words = outerWords(written).map(({ word }) => word);
  const isWhole = words[0] === "TRUNCATE" || (words[0] === "DROP" && words[1] === "TABLE");
  const isOnlyPlanned = written !== sql && !/\bANALYZE\b/i.test(sql.slice(0, -written.length));
  const dropped = isOnlyPlanned ? [] : droppedColumns(written);
  if (dropped.length > 0) {
    const loss = `In a SQL table, every row loses its value of ${dropped.join(", ")}.`;
    return dialog(
      `This drops ${counted(dropped.length, "column")}`,
      [el("pre", {}, sql), el("strong", {}, loss)],
      ["Run it", () => null, "danger"],
    );
  } else if (isOnlyPlanned || !(isWhole || /^(UPDATE|DELETE|MERGE|WITH|FROM)$/.test(words[0]))) {
    return true;
  }
  let plan;
  let effect = "It changes every row that it finds.";
  try {
    plan = isWhole ? null : await explain(written, options);
    if (plan && !isWide(plan)) {
      return true;
    }
  } catch (failure) {
    if (options.signal?.aborted) {
      return false;
    }
    // The statement fails in the same way, and its message has the right position.
    if (failure instanceof Refusal && failure.state.startsWith("42")) {
      return true;
    }
    throw failure;
  }
  const query = counting(written);
  try {
    const rows = query ? Number((await listing(query, options))[0].n) : -1;
    if (rows === 0) {
      return true;
    }
    effect = rows < 0 ? effect : `It changes ${counted(rows, "row")}.`;
  } catch (failure) {
    if (options.signal?.aborted) {
      return false;
    } else if (isWhole && failure instanceof Refusal && failure.state === "42P01" && failure.message.includes("there is no table")) {
      return true;
    }
    effect = `Its rows could not be counted: ${reason(failure)}`;
  }
  return dialog(
    isWhole ? "This removes all rows of a table" : "This write can change many rows",
    [el("pre", {}, sql), el("div", "row", el("strong", {}, effect), plan && verdict(plan))],
    ["Run it", () => null, "danger"],
  );
}

/** @param {import("../common/plan.js").Step} plan */
function isWide(plan) {
  return steps(plan)
    .filter(({ step }) => /^(Update|Delete|Merge(?! by))/.test(step))
    .flatMap(steps)
    .some(({ step }) => /^(SegmentedScan|(Key|Index)(Query|Range))/.test(step));
}
