import { once } from "node:events";
import { createServer } from "node:http";
import { dialects } from "@landform/dialect";
import { expect, it, onTestFinished } from "vitest";
import { Patience } from "../patience.js";
import { ConsulClient } from "./consul-client.js";

/** An agent that gives these answers in turn. It stalls before the headers, or in the body. */
async function clientOf(answers) {
  const server = createServer((_request, response) => {
    const answer = answers.shift();
    if (answer === "stalled body") response.write("[");
    else if (answer !== "stalled") response.writeHead(answer).end("[]");
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  onTestFinished(() => server.close().closeAllConnections());
  const settings = { url: `http://127.0.0.1:${server.address().port}/v1/`, headers: {} };
  return new ConsulClient(settings, { dialect: dialects.terraform, env: {}, patience: new Patience(120_000) });
}

it.each(["stalled", "stalled body"])("gives up a %s renewal in time, and the next one succeeds", async (answer) => {
  const client = await clientOf([answer, 200]);
  expect(await client.renew("session", 200)).toMatchObject({ kind: "consulError" });
  expect(await client.renew("session", 4000)).toMatchObject({ kind: "ok" });
});

it("repeats a renewal that fails while there is time", async () => {
  const client = await clientOf([500, 200]);
  expect(await client.renew("session", 4000)).toMatchObject({ kind: "ok" });
});
