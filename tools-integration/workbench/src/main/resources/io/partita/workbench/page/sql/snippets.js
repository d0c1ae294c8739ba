/** Statements as code for a program or a shell. Names and values stay text in both. */
import { Refusal, openSession } from "../common/api.js";
import { dialog, el, find } from "../common/dom.js";
import { explain, steps } from "../common/plan.js";

/** @param {string} text */
function javaText(text) {
  return JSON.stringify(text);
}

/** @param {string} text */
function shellText(text) {
  return `'${text.replaceAll("'", "'\\''")}'`;
}

/** @param {string} url @param {string[]} statements */
function jdbc(url, statements) {
  const calls = statements.map((sql) =>
    /^(SELECT|WITH|SHOW|VALUES|EXPLAIN|DESCRIBE)\b/i.test(sql)
      ? `    try (ResultSet rows = statement.executeQuery(${javaText(sql)})) {\n        while (rows.next()) {\n            System.out.println(rows.getObject(1));\n        }\n    }`
      : `    statement.execute(${javaText(sql)});`,
  );
  return [
    `try (Connection connection = DriverManager.getConnection(${javaText(url)});`,
    "        Statement statement = connection.createStatement()) {",
    ...calls,
    "}",
  ].join("\n");
}

/** The protocol has PartiQL, which is a part of the driver's SQL. @param {string} url @param {string[]} statements */
async function aws(url, statements) {
  const session = await openSession("partiql");
  try {
    for (const sql of statements) {
      const foreign = steps(await explain(sql, session)).find(({ step }) => /^(\w*Join|Aggregate|Window|Create|Drop|Alter)/.test(step));
      if (foreign) {
        throw new Refusal(foreign.step, "");
      }
    }
  } catch (failure) {
    throw failure instanceof Refusal
      ? new Error(`The AWS command line runs only DynamoDB's PartiQL, so copy this as JDBC: ${failure.message}`)
      : failure;
  } finally {
    session.close();
  }
  const place = /^jdbc:partita:(?:dynamodb:)?\/\/([^,/]+)/.exec(url)?.[1];
  const where = !place ? "" : place.includes(":") ? ` --endpoint-url ${shellText(`http://${place}`)}` : ` --region ${shellText(place)}`;
  return statements.map((sql) => `aws dynamodb execute-statement${where} \\\n  --statement ${shellText(sql)}`).join("\n");
}

/** @param {"jdbc" | "aws"} kind @param {import("../common/script.js").ScriptStatement[]} statements */
export async function showCode(kind, statements) {
  if (statements.length === 0) {
    throw new Error("Write a statement first.");
  }
  const code = await (kind === "jdbc" ? jdbc : aws)(
    find("#database").textContent ?? "",
    statements.map(({ text }) => text),
  );
  await dialog(
    kind === "jdbc" ? "Java with JDBC" : "AWS command line",
    [el("pre", { tabIndex: 0 }, code)],
    ["Copy", () => navigator.clipboard.writeText(code)],
  );
}
