// An application with three entities. Its arguments are an endpoint and "fill", "costs" or "read"; it prints a line for each access pattern.
const { DynamoDBClient } = require("@aws-sdk/client-dynamodb");
const { Entity } = require("electrodb");

const [endpoint, task] = process.argv.slice(2);
const client = new DynamoDBClient({ endpoint, region: "local", credentials: { accessKeyId: "any", secretAccessKey: "any" } });
const text = { type: "string" };
const number = { type: "number" };

const key = (prefix, partition, sort) => ({
  index: prefix || undefined,
  pk: { field: `${prefix}pk`, composite: partition },
  sk: { field: `${prefix}sk`, composite: sort },
});
const entity = (name, attributes, indexes) =>
  new Entity({ model: { entity: name, version: "1", service: "shop" }, attributes, indexes }, { client, table: "app" });

const users = entity(
  "user",
  { userId: text, mail: text, name: text },
  { main: { collection: "account", ...key("", ["userId"], []) }, byMail: key("gsi1", ["mail"], []) },
);
const orders = entity(
  "order",
  { userId: text, day: text, orderId: text, status: text, total: number },
  { main: { collection: "account", ...key("", ["userId"], ["day", "orderId"]) }, byStatus: key("gsi1", ["status"], ["day"]) },
);
const products = entity(
  "product",
  { sku: text, category: text, price: { ...number, padding: { length: 5, char: "0" } } },
  { main: key("", ["sku"], []), byCategory: key("gsi1", ["category"], ["price"]) },
);

const patterns = [
  users.get({ userId: "U7" }),
  users.query.byMail({ mail: "Ann@example.org" }),
  orders.query.main({ userId: "U7" }),
  orders.query.main({ userId: "U7" }).between({ day: "2026-01-11" }, { day: "2026-01-13", orderId: "~" }),
  orders.query.byStatus({ status: "PAID", day: "2026-01-12" }),
  products.get({ sku: "P3" }),
  products.query.byCategory({ category: "Tools", price: 30 }),
];

async function main() {
  if (task === "fill") {
    for (let n = 0; n < 20; n++) {
      await users.put({ userId: `U${n}`, mail: n ? `user${n}@example.org` : "Ann@example.org", name: `Name ${n}` }).go();
      await products.put({ sku: `P${n}`, category: n % 2 ? "Tools" : "Toys", price: 10 * n }).go();
      const order = (_, i) => ({ userId: `U${n}`, day: `2026-01-${10 + (i % 20)}`, orderId: `O${i}`, status: n % 5 ? "OPEN" : "PAID", total: i });
      await orders.put(Array.from({ length: 100 }, order)).go();
    }
    return;
  }
  for (const pattern of patterns) {
    const { data } = await pattern.go(task === "costs" ? { data: "raw", params: { ReturnConsumedCapacity: "TOTAL" } } : {});
    console.log(task === "costs" ? data.ConsumedCapacity.CapacityUnits : [data ?? []].flat().length);
  }
}

main();
