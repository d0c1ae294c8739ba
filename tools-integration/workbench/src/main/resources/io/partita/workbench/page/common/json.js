/** Values as plain JSON, with all digits of their numbers. */
import { reason } from "./dom.js";
import { attribute, parts, typed } from "./values.js";

/** @typedef {import("./values.js").Value} Value */

/** How the dialect postgresql stores a column that is JSON's null. */
export const JSON_NULL = { B: btoa("null") };

const STRING_OR_NUMBER = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g;
const LONGEST_ON_ONE_LINE = 60;

/** @param {Value} value */
export function isJsonNull(value) {
  return "B" in value && value.B === JSON_NULL.B;
}

/** A binary becomes Base64, and a set a list. @param {Value} value @param {string | null} indent null for one line @returns {string} */
export function toJson(value, indent = "") {
  const [type, content] = parts(value);
  if (typeof content !== "object") {
    return type === "N" ? content : type === "NULL" ? "null" : JSON.stringify(content);
  }
  const inner = indent === null ? null : `${indent}  `;
  const members = Object.entries(content).map(([name, each]) =>
    type === "M" ? `${JSON.stringify(name)}: ${toJson(each, inner)}` : toJson(type === "L" ? each : typed(type[0], each), inner),
  );
  const [open, close] = type === "M" ? "{}" : "[]";
  const line = members.join(", ");
  return inner === null || line.length <= LONGEST_ON_ONE_LINE
    ? open + line + close
    : `${open}\n${inner}${members.join(`,\n${inner}`)}\n${indent}${close}`;
}

/** @param {string} text */
export function parsed(text) {
  try {
    return JSON.parse(text);
  } catch (cause) {
    throw new Error(`This is not valid JSON: ${reason(cause)}`, { cause });
  }
}

/** @param {string} text @param {Value | null} former whose sets and binaries keep their types where the new value fits them */
export function fromJson(text, former) {
  parsed(text);
  // JSON.parse would round numbers, so each string and number goes in as a string that begins with its type.
  return restored(
    JSON.parse(text.replace(STRING_OR_NUMBER, (token) => (token[0] === '"' ? `"S${token.slice(1)}` : `"N${token}"`))),
    former,
  );
}

/** @param {any} marked @param {Value | null} former @returns {Value} */
function restored(marked, former) {
  const [type, content] = former ? parts(former) : [""];
  if (marked === null || typeof marked === "boolean") {
    return marked === null ? { NULL: true } : { BOOL: marked };
  } else if (typeof marked === "string") {
    return typed(type === "B" && marked[0] === "S" ? "B" : marked[0], marked.slice(1));
  } else if (Array.isArray(marked)) {
    const isSet = /^.S$/.test(type) && marked.every((each) => typeof each === "string" && each[0] === (type === "NS" ? "N" : "S"));
    return isSet
      ? typed(
          type,
          marked.map((each) => each.slice(1)),
        )
      : { L: marked.map((each, i) => restored(each, type === "L" ? content[i] : null)) };
  }
  const members = Object.entries(marked).map(([name, each]) => [
    name.slice(1),
    restored(each, type === "M" ? attribute(content, name.slice(1)) : null),
  ]);
  return { M: Object.fromEntries(members) };
}
