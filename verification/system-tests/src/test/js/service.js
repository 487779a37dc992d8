"use strict";
// Usage: node service.js CLUSTER ADDRESS. Calls a service of seats, follows its table, works for its durable consumer,
// and prints what it got as JSON.
const { Member, pause, word } = require("./client");

const [cluster, address] = process.argv.slice(2);

const request = (name, fields) => Buffer.from(JSON.stringify({ [name]: fields }));

function resultOf(outcome) {
  if (!("result" in outcome)) throw new Error(JSON.stringify(outcome));
  return outcome.result;
}

/** A service that is unavailable has done nothing, whether it says so in an outcome or in an error. */
async function whenAvailable(call) {
  for (; ; await pause()) {
    try {
      const outcome = JSON.parse(await call());
      if (!("unavailable" in outcome)) return outcome;
    } catch (error) {
      if (word(error) !== "UNAVAILABLE") throw error;
    }
  }
}

async function main() {
  const member = await Member.connect(address, cluster);
  const submit = (name, fields) => whenAvailable(() => member.submit(request(name, fields)));
  const read = (name, fields) =>
    whenAvailable(() => member.read(request(name, fields)).then(answer => answer.data)).then(resultOf);
  const hold = (seat, customer) => submit("Hold", { show: "lear", seat, customer });
  const report = {
    held: await hold(2, "bob"),
    refused: await hold(2, "eve"),
    rejected: await hold(2, undefined).catch(error => error.message),
    numbers: [],
  };

  // Equal keys have equal JSON. Pages have one row here, so that the table can change between them.
  const copy = new Map();
  async function page(from) {
    const answer = await read("raft-rows", { table: "seats", limit: 1, from });
    answer.rows.forEach(row => copy.set(JSON.stringify(row.key), row.value));
    return answer;
  }
  const first = await page();
  resultOf(await submit("Release", { show: "lear", seat: 1 }));
  resultOf(await hold(3, "cy"));
  for (let next = first.next; next; ) next = (await page(next)).next;
  resultOf(await hold(4, "dee"));

  const newest = await read("raft-head", { topic: "table/seats" });
  let number = first.head.number;
  await new Promise((resolve, reject) => {
    const watch = member.topic("table/seats", first.head.index + 1, data => {
      const change = JSON.parse(data);
      if (change.number !== ++number) return reject(new Error("Change " + number + " is missing"));
      report.numbers.push(number);
      if ("value" in change) copy.set(JSON.stringify(change.key), change.value);
      else copy.delete(JSON.stringify(change.key));
      if (number === newest.number) {
        watch.cancel();
        resolve();
      }
    }, reject);
  });
  report.copy = [...copy].map(([key, value]) => [JSON.parse(key), value]);

  const consumer = "mailer";
  const { lease, events } = resultOf(await submit("raft-claim", { consumer }));
  report.mailed = events.map(event => JSON.parse(event.json).customer);
  const upTo = events[events.length - 1].number;
  report.acknowledged = resultOf(await submit("raft-acknowledge", { consumer, lease, upTo, release: true }));
  report.waiting = (await read("raft-backlog", { consumer })).waiting;
  member.close();
  return report;
}

main().then(report => console.log(JSON.stringify(report)), failure => {
  console.error(failure);
  process.exit(1);
});
