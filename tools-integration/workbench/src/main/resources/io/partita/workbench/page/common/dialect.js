import { find } from "./dom.js";
import { nestComments } from "./script.js";

/** Shows the dialect in force, and splits scripts by it. @param {{dialect: string, nestsComments: boolean}} state */
export function showDialect({ dialect, nestsComments }) {
  nestComments(nestsComments);
  Object.assign(find("#dialect"), { textContent: dialect, hidden: false });
}
