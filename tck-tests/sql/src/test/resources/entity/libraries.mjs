// One application in three libraries. Its arguments are a library, an endpoint, and "fill", "read" or "save VERSION".
// "read" prints a line for each order of one user, and then how many of all orders the index has as paid.
import { DynamoDBClient } from "@aws-sdk/client-dynamodb";
import { DynamoDBDocumentClient } from "@aws-sdk/lib-dynamodb";
import { Table as OneTable } from "dynamodb-onetable";
import { Entity, PutItemCommand, QueryCommand, Table, UpdateItemCommand, item, number, string } from "dynamodb-toolbox";
import dynamoose from "dynamoose";

const [library, endpoint, task, known] = process.argv.slice(2);
const settings = { endpoint, region: "local", credentials: { accessKeyId: "any", secretAccessKey: "any" } };
const client = new DynamoDBClient(settings);

function oneTable() {
  const schema = {
    format: "onetable:1.1.0",
    version: "0.0.1",
    indexes: { primary: { hash: "pk", sort: "sk" }, gsi1: { hash: "gsi1pk", sort: "gsi1sk" } },
    params: { timestamps: true, isoDates: true },
    models: {
      Order: {
        pk: { type: String, value: "user#${buyer}" },
        sk: { type: String, value: "order#${nr:3}" },
        gsi1pk: { type: String, value: "status#${status}" },
        gsi1sk: { type: String, value: "${buyer}#${nr:3}" },
        buyer: { type: String, required: true },
        nr: { type: Number, required: true },
        status: { type: String },
        note: { type: String },
        due: { type: Date },
        version: { type: Number },
      },
    },
  };
  const orders = new OneTable({ name: "app", client, schema, partial: true }).getModel("Order");
  return {
    put: (order) => orders.create({ ...order, version: 1 }),
    ofBuyer: (buyer) => orders.find({ buyer }),
    paid: () => orders.find({ status: "PAID" }, { index: "gsi1" }),
    save: (version) => orders.update({ buyer: "u1", nr: 1, version: version + 1 }, { where: `\${version} = {${version}}` }),
  };
}

function toolbox() {
  const table = new Table({
    name: "app",
    documentClient: DynamoDBDocumentClient.from(client),
    partitionKey: { name: "pk", type: "string" },
    sortKey: { name: "sk", type: "string" },
    indexes: { gsi1: { type: "global", partitionKey: { name: "gsi1pk", type: "string" }, sortKey: { name: "gsi1sk", type: "string" } } },
  });
  const orders = new Entity({
    name: "Order",
    table,
    schema: item({ buyer: string().key(), nr: number().key(), status: string(), note: string().optional(), due: string(), version: number() }).and(
      () => ({
        gsi1pk: string().link(({ status }) => `STATUS#${status}`),
        gsi1sk: string().link(({ due }) => due),
      }),
    ),
    computeKey: ({ buyer, nr }) => ({ pk: `USER#${buyer}`, sk: `ORDER#${nr}` }),
  });
  const query = async (what) => (await table.build(QueryCommand).query(what).entities(orders).send()).Items.map(withDate);
  const withDate = (order) => ({ ...order, due: new Date(order.due) });
  return {
    put: (order) =>
      orders
        .build(PutItemCommand)
        .item({ ...order, due: order.due.toISOString(), version: 1 })
        .send(),
    ofBuyer: (buyer) => query({ partition: `USER#${buyer}` }),
    paid: () => query({ index: "gsi1", partition: "STATUS#PAID" }),
    save: (version) =>
      orders
        .build(UpdateItemCommand)
        .item({ buyer: "u1", nr: 1, version: version + 1 })
        .options({ condition: { attr: "version", eq: version } })
        .send(),
  };
}

function ofDynamoose() {
  dynamoose.aws.ddb.set(new dynamoose.aws.ddb.DynamoDB(settings));
  const combined = (...attributes) => ({ value: "Combine", settings: { attributes } });
  const schema = new dynamoose.Schema(
    {
      pk: { type: String, hashKey: true },
      sk: { type: String, rangeKey: true },
      gsi1pk: { type: String, index: { name: "gsi1", rangeKey: "gsi1sk" } },
      gsi1sk: { type: combined("status", "buyer") },
      buyer: String,
      nr: Number,
      status: String,
      note: String,
      due: Date,
      version: Number,
    },
    { timestamps: true },
  );
  const orders = dynamoose.model("app", schema, { create: false, waitForActive: false });
  return {
    put: (order) => orders.create({ ...order, pk: order.buyer, sk: `ORDER_${order.nr}`, gsi1pk: `S#${order.status}`, version: 1 }),
    ofBuyer: (buyer) => orders.query("pk").eq(buyer).exec(),
    paid: () => orders.query("gsi1pk").eq("S#PAID").using("gsi1").exec(),
    save: (version) =>
      orders.update({ pk: "u1", sk: "ORDER_1" }, { version: version + 1, status: "PAID", buyer: "u1" }, { condition: new dynamoose.Condition("version").eq(version) }),
  };
}

const application = { onetable: oneTable, toolbox, dynamoose: ofDynamoose }[library]();
if (task === "fill") {
  for (let nr = 1; nr <= 24; nr++) {
    const note = nr % 2 ? { note: "fragile" } : {};
    await application.put({ buyer: `u${nr % 8}`, nr, status: ["OPEN", "SENT", "LOST"][nr % 3], due: new Date(Date.UTC(2026, 2, nr, 10)), ...note });
  }
} else if (task === "read") {
  const orders = [...(await application.ofBuyer("u1"))].sort((one, other) => one.nr - other.nr);
  orders.forEach((order) => console.log(order.nr, order.status, order.due.toISOString().slice(0, 19), order.version));
  console.log((await application.paid()).length, "paid");
} else {
  const isConflict = (failure) => /conditional/i.test(`${failure.name} ${failure.code} ${failure.message}`);
  console.log(await application.save(Number(known)).then(() => "saved", (failure) => (isConflict(failure) ? "conflict" : Promise.reject(failure))));
}
