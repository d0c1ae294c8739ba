/** Reads from the text of SHOW CREATE TABLE what JDBC's metadata has no place for: checks, options and the kind of the table. */
import { listAfter, outerWords, statementsOf, unquoted } from "./script.js";

/** The options of a table or an index. @param {string} sql its definition @returns {Map<string, string>} */
function optionsOf(sql) {
  const pairs = listAfter(sql, "WITH").map((option) => option.split(/ = (.*)/s));
  return new Map(pairs.map(([name, value]) => [name, unquoted(value)]));
}

/** @param {string} definition */
export function clausesOf(definition) {
  const creation = statementsOf(definition)[0]?.text ?? "";
  const elements = listAfter(creation, "TABLE").map((text) => {
    const words = outerWords(text);
    return {
      text,
      words: words.map(({ word }) => word),
      nameAt: (/** @type {number} */ i) => unquoted(text.slice(words[i].start, words[i].end)),
    };
  });
  return {
    isDocumentTable: elements.some(({ words }) => words.some((word, i) => word === "PARTITION" && words[i + 1] === "KEY")),
    options: optionsOf(creation),
    checks: elements
      .filter(({ words }) => words[0] === "CONSTRAINT" && words[2] === "CHECK")
      .map(({ text, nameAt }) => ({ name: nameAt(1), condition: listAfter(text, "CHECK")[0] })),
    /** The expressions of generated columns. */
    expressions: new Map(
      elements
        .filter(({ words }) => words.includes("ALWAYS") && words.includes("STORED"))
        .map(({ text, nameAt }) => [nameAt(0), listAfter(text, "ALWAYS")[0]]),
    ),
    /** The indexes in DynamoDB's form. */
    indexes: new Map(
      elements
        .filter(({ words }) => words[1] === "INDEX")
        .map(({ text, nameAt }) => [
          nameAt(2),
          { included: listAfter(text, "PROJECTION", "INCLUDE").map(unquoted), options: optionsOf(text) },
        ]),
    ),
  };
}
