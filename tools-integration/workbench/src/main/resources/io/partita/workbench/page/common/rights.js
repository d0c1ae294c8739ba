/** Who the workbench is to its database, and which writes it need not offer. */
import { post } from "./api.js";

/** @typedef {Awaited<ReturnType<typeof rightsOn>>} Rights */

/** An endpoint that reports no rights seems to allow everything. @param {string} [table] or else any table */
export async function rightsOn(table) {
  /** @type {{user: string, denied: string[], isReadOnly: boolean}} */
  const { user, denied, isReadOnly } = await post("rights", table ? { table } : {});
  const may = (/** @type {string} */ action) => !isReadOnly && !denied.includes(action);
  return {
    user,
    /** Takes an action of policies, such as PutItem. */
    may,
    mayWrite: ["PutItem", "UpdateItem", "DeleteItem"].some(may),
    /** @param {string} deed such as "change orders" */
    refusal: (deed) => (isReadOnly ? "The connection is read-only" : `${user || "This client"} may not ${deed}`),
  };
}
