// A proxy that gives moto the latency and the quotas of the simulated cloud, and refuses as AWS does.
import { once } from "node:events";
import { createServer, request } from "node:http";
import { buffer } from "node:stream/consumers";
import { setTimeout } from "node:timers/promises";
import { quotas } from "../../bench/slow-cloud/catalog.mjs";
import { createQuota } from "../../bench/slow-cloud/quota.mjs";
import { listen } from "../../support/servers/loopback.mjs";

const latencyMs = 300;

const xml = (status, body) => ({ status, headers: { "content-type": "text/xml" }, body });
const error = (code) => `<Error><Code>${code}</Code><Message>Rate exceeded</Message></Error>`;
const formRefusal = xml(400, `<ErrorResponse>${error("Throttling")}</ErrorResponse>`);
const jsonRefusal = {
  status: 400,
  headers: { "content-type": "application/x-amz-json-1.1" },
  body: JSON.stringify({ __type: "ThrottlingException", message: "Rate exceeded" }),
};

/** By their names in a request's signature. */
export const services = {
  ec2: {
    quota: quotas.compute,
    refusal: xml(503, `<Response><Errors>${error("RequestLimitExceeded")}</Errors></Response>`),
  },
  iam: { quota: quotas.identity, refusal: formRefusal },
  logs: { quota: quotas.logs, refusal: jsonRefusal },
  s3: { quota: quotas.storage, refusal: xml(503, error("SlowDown")) },
  sns: { quota: quotas.queues, refusal: formRefusal },
  ssm: { quota: quotas.keys, refusal: jsonRefusal },
};

async function forward(target, { method, url, headers }, body) {
  const [response] = await once(request(target + url, { method, headers }).end(body), "response");
  return { status: response.statusCode, headers: response.headers, body: await buffer(response) };
}

/** It only passes requests on, until `remember` and `throttle` are called. `slowdown` stretches latency and quotas. */
export async function startProxy(target, slowdown) {
  let answers;
  let limits;

  function ask(incoming, body) {
    const key = [incoming.method, incoming.url, incoming.headers["x-amz-target"], body].join(" ");
    const answer = answers?.get(key) ?? forward(target, incoming, body);
    answers?.set(key, answer);
    return answer;
  }

  async function askSlowly(incoming, body) {
    const [, service] = /\/(\w+)\/aws4_request/.exec(incoming.headers.authorization);
    const isAccepted = limits.accepts[service]?.() ?? true;
    limits.counts[isAccepted ? "accepted" : "refused"]++;
    await setTimeout(latencyMs * slowdown);
    return isAccepted ? ask(incoming, body) : services[service].refusal;
  }

  const server = createServer(async (incoming, response) => {
    const { status, headers, body } = await (limits ? askSlowly : ask)(incoming, await buffer(incoming));
    response.writeHead(status, headers).end(body);
  });
  return {
    url: `http://127.0.0.1:${await listen(server)}`,
    close: () => server.close().closeAllConnections(),

    /** Nothing changes from now on, so each question reaches moto once, and moto's own speed does not count. */
    remember() {
      answers = new Map();
    },

    /** Start to delay answers, with full quotas or none. The result counts the requests from now on. */
    throttle(hasQuotas) {
      const slowed = ({ burst, perSecond }) => createQuota({ burst, perSecond: perSecond / slowdown });
      const accepts = hasQuotas ? Object.entries(services).map(([name, { quota }]) => [name, slowed(quota)]) : [];
      limits = { accepts: Object.fromEntries(accepts), counts: { accepted: 0, refused: 0 } };
      return limits.counts;
    },
  };
}
