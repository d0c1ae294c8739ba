/** Values as DynamoDB JSON has them. A number is text throughout, so it keeps its 38 digits. */

/**
 * @typedef {{S: string} | {N: string} | {B: string} | {BOOL: boolean} | {NULL: boolean} | {M: {[name: string]: Value}} | {L: Value[]}
 *   | {SS: string[]} | {NS: string[]} | {BS: string[]}} Value
 */
/** @typedef {{[name: string]: Value}} Item */

const NUMBER = /^[+-]?(\d+\.?\d*|\.\d+)(e[+-]?\d{1,3})?$/i;

/** @param {Value} value @returns {[string, any]} its type and its content */
export function parts(value) {
  return Object.entries(value)[0];
}

/** @param {string} type @param {unknown} content */
export function typed(type, content) {
  return /** @type {Value} */ ({ [type]: content });
}

/** A name such as "constructor" is an attribute like any other. @param {Item} item @param {string} name */
export function attribute(item, name) {
  return Object.hasOwn(item, name) ? item[name] : null;
}

/** Whether two values or items are equal, with their members in the same order. @param {unknown} a @param {unknown} b */
export function same(a, b) {
  return JSON.stringify(a) === JSON.stringify(b);
}

/** As people read it. @param {Value} value */
export function plain(value) {
  return "S" in value ? value.S : "B" in value ? value.B : literal(value);
}

/** @param {string} text */
export function quotedText(text) {
  return `'${text.replaceAll("'", "''")}'`;
}

/** @param {string} name */
export function quotedName(name) {
  return `"${name.replaceAll('"', '""')}"`;
}

/** As SQL has it. It checks the value, which may be that of a file or a form. @param {Value} value @returns {string} */
export function literal(value) {
  const [type, content] = (value && parts(value)) ?? [];
  const isText = typeof content === "string";
  if (type === "S" && isText) {
    return quotedText(content);
  } else if (type === "N" && isText) {
    if (!NUMBER.test(content)) {
      throw new Error(`"${content.slice(0, 50)}" is no number; write one such as 12.5`);
    }
    return content;
  } else if (type === "B" && isText) {
    return `X'${hexadecimal(content)}'`;
  } else if (type === "BOOL" || type === "NULL") {
    return type === "NULL" ? "NULL" : String(content === true || content === "true").toUpperCase();
  } else if (type === "M" && content instanceof Object) {
    return `{${Object.entries(content)
      .map(([name, each]) => `${quotedText(name)}: ${literal(each)}`)
      .join(", ")}}`;
  } else if (type === "L" && Array.isArray(content)) {
    return `[${content.map(literal).join(", ")}]`;
  } else if (/^[SNB]S$/.test(type) && Array.isArray(content)) {
    return `<<${content.map((each) => literal(typed(type[0], each))).join(", ")}>>`;
  }
  throw new Error(`${String(JSON.stringify(value)).slice(0, 50)} is no value of DynamoDB JSON, such as {"S": "text"}`);
}

/** @param {string} base64 */
function hexadecimal(base64) {
  try {
    return Array.from(atob(base64), (byte) => byte.charCodeAt(0).toString(16).padStart(2, "0")).join("");
  } catch (cause) {
    throw new Error(`"${base64.slice(0, 50)}" is no binary; write it in Base64`, { cause });
  }
}
