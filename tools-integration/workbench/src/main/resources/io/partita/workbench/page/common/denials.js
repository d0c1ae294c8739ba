/** Says in plain words what a policy has refused. */

const DENIAL = /User: \S*?([^\s/:]+) is not authorized to perform: dynamodb:(\w+) on resource: \S*?:table\/([^\s/]+)/;

/** @type {[RegExp, string][]} */
const VERBS = [
  [/^CreateBackup/, "back up"],
  [/^Restore/, "restore"],
  [/^CreateTable/, "create"],
  [/^DeleteTable/, "drop"],
  [/^Scan/, "scan"],
  [/Get|Query|Select|Describe|List/, "read"],
];

/** Other messages stay as they are, and so does one that reports written rows. @param {string} text */
export function plainDenial(text) {
  const [found, user, action, table] = DENIAL.exec(text) ?? [];
  if (!found) {
    return text;
  }
  const verb = VERBS.find(([pattern]) => pattern.test(action))?.[1] ?? "change";
  const plain = `${user} may not ${table === "*" ? "do this" : `${verb} ${table}`}; the policies have to allow dynamodb:${action}`;
  return /\b[1-9][\d,]* (row|item)/.test(text) ? `${plain}\n${text}` : plain;
}

/** A warning keeps its own words before the denial. @param {string} text */
export function plainWarning(text) {
  return text.replace(/User: .*/s, plainDenial);
}
