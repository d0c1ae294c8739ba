import { find } from "./dom.js";
import { nestComments } from "./script.js";

/** Shows the edition and the dialect in force, and splits scripts by them. @param {{edition: string, dialect: string, nestsComments: boolean}} state */
export function showEdition({ edition, dialect, nestsComments }) {
  nestComments(nestsComments);
  Object.assign(find("#edition"), { textContent: `edition ${edition} · ${dialect}`, hidden: false });
}
