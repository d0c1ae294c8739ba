/** Splits SQL into its words and statements, without parsing it. */

const TOKEN =
  /--[^\r\n]*|\/\*|`[^`]+`|(\$(?:[\p{L}_][\p{L}\p{N}_]*)?\$)[^]*?(?:\1|$)|[Ee]'(?:[^'\\]|\\[^]|'')*(?:'|$)|'[^']*(?:'|$)|(?:"[^"]*(?:"|$))+|[\p{L}\p{N}_$]+|\S/gu;

let commentsNest = false;

/** Follows the dialect of the database. @param {boolean} nest */
export function nestComments(nest) {
  commentsNest = nest;
}

/** A comment without an end counts as a token, so that the parser refuses it. @param {string} sql */
function* tokensOf(sql) {
  const tokens = new RegExp(TOKEN);
  const marks = commentsNest ? /\/\*|\*\//g : /\*\//g;
  for (let found = tokens.exec(sql); found; found = tokens.exec(sql)) {
    let open = found[0] === "/*" ? 1 : 0;
    while (open > 0 && tokens.lastIndex < sql.length) {
      marks.lastIndex = tokens.lastIndex;
      const mark = marks.exec(sql);
      tokens.lastIndex = mark ? marks.lastIndex : sql.length;
      open += mark?.[0] === "*/" ? -1 : 1;
    }
    yield { token: sql.slice(found.index, tokens.lastIndex), index: found.index, isComment: open === 0 && /^(--|\/\*)/.test(found[0]) };
  }
}

/** @typedef {{text: string, start: number, comments: string[]}} ScriptStatement with the lines of comment before it */

/** @param {string} script @returns {ScriptStatement[]} */
export function statementsOf(script) {
  const statements = [];
  let start = -1;
  let comments = [];
  for (const { token, index, isComment } of tokensOf(script)) {
    if (token === ";" && start >= 0) {
      statements.push({ text: script.slice(start, index), start, comments });
      start = -1;
      comments = [];
    } else if (start < 0 && token.startsWith("--")) {
      comments.push(token.slice(2).trim());
    } else if (start < 0 && token !== ";" && !isComment) {
      start = index;
    }
  }
  return start < 0 ? statements : [...statements, { text: script.slice(start).trimEnd(), start, comments }];
}

/** The tokens outside of parentheses, brackets and comments, in capitals. @param {string} sql */
export function outerWords(sql) {
  const words = [];
  let depth = 0;
  for (const { token, index, isComment } of tokensOf(sql)) {
    depth += "([{".includes(token) ? 1 : ")]}".includes(token) ? -1 : 0;
    if (depth === 0 && !isComment) {
      words.push({ word: token.toUpperCase(), start: index, end: index + token.length });
    }
  }
  return words;
}

/** Whether a statement has a name, in any case and with or without quotes, other than after AS. @param {string} sql @param {string} name */
export function mentions(sql, name) {
  const words = [...tokensOf(sql)].map(({ token }) => token.toUpperCase());
  return words.some((word, i) => words[i - 1] !== "AS" && word.replaceAll('"', "") === name.toUpperCase());
}

/** The elements of the first parentheses after some outer words; none without these words. @param {string} sql @param {string[]} keywords */
export function listAfter(sql, ...keywords) {
  const words = outerWords(sql);
  const start = words.findIndex((_, i) => keywords.every((keyword, offset) => words[i + offset]?.word === keyword));
  const close = words.findIndex(({ word }, i) => i > start && word === ")");
  if (start < 0 || close < 0) {
    return [];
  }
  const list = sql.slice(sql.indexOf("(", words[close - 1].end) + 1, words[close].start);
  const commas = outerWords(list).filter(({ word }) => word === ",");
  return [0, ...commas.map(({ end }) => end)].map((from, i) => list.slice(from, commas[i]?.start).trim());
}

/** A name or a text without its quotes. @param {string} token */
export function unquoted(token) {
  return /^["']/.test(token) ? token.slice(1, -1).replaceAll(token[0].repeat(2), token[0]) : token;
}

/** A statement that ends in a comment gets its semicolon on the next line. @param {string} sql */
export function ended(sql) {
  return /--[^\n]*$/.test(sql) ? `${sql}\n;\n` : `${sql};\n`;
}
