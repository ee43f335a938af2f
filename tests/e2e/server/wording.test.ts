// @module-tag long
import { once } from "node:events";
import { createServer } from "node:http";
import { json } from "node:stream/consumers";
import { beforeAll, describe, expect, it } from "vitest";
import { asOwnUser, resource, until, useRunServer } from "../../support/run-server.js";
import { havePostgres } from "../../support/servers/postgres.mjs";

const main = 'resource "terraform_data" "stamp" { input = timestamp() }';
const anyId = /\b(run|sv|cv|grp)-[A-Za-z\d]{16}\b/;

describe.skipIf(!havePostgres)("a waiting run in words (needs PostgreSQL)", () => {
  const server = useRunServer(asOwnUser);
  const deliveries = {};
  let shop: { id: string };
  let upstream: string;
  let written: string;
  let held: string;
  let teams = 0;

  async function page(path: string, token = server.token) {
    const headers = { Cookie: await server.signIn(token) };
    const { status, text: html } = await server.send("GET", `/app/default${path}`, { headers });
    expect(status).toBe(200);
    return { html, text: html.replaceAll(/<[^>]*>/g, "") };
  }

  /** The token of a new team. */
  async function adminOf(...workspaces) {
    const team = await server.api("POST", "/organizations/default/teams", resource({ name: `admins-${++teams}` }));
    for (const { id } of workspaces)
      await server.api("POST", "/team-workspaces", resource({ access: "admin" }, { team: team.id, workspace: id }));
    return (await server.api("POST", `/teams/${team.id}/authentication-token`)).attributes.token;
  }

  function deliveriesOf(owner: string) {
    return until(() => {
      const [slack, generic] = [deliveries[`/${owner}/slack`], deliveries[`/${owner}/generic`]];
      return slack?.text.includes("written") && generic?.run_id === held && { slack, generic };
    });
  }

  // A state write in `shop` holds the run that an apply in `network` triggers there.
  beforeAll(async () => {
    const receiver = createServer(async (request, response) => {
      deliveries[request.url] = await json(request);
      response.end();
    }).listen(0, "127.0.0.1");
    await once(receiver, "listening");
    const network = await server.workspace({ name: "network" });
    shop = await server.workspace({ name: "shop", "auto-apply-run-trigger": true });
    await server.api("POST", `/workspaces/${shop.id}/run-triggers`, resource({}, { sourceable: network.id }));
    for (const [owner, path] of Object.entries({ shop: `/workspaces/${shop.id}`, all: "/organizations/default" }))
      for (const type of ["slack", "generic"]) {
        const url = `http://127.0.0.1:${receiver.address().port}/${owner}/${type}`;
        const settings = {
          name: type,
          "destination-type": type,
          url,
          enabled: true,
          triggers: ["run:needs_attention"],
        };
        await server.api("POST", `${path}/notification-configurations`, resource(settings));
      }
    await server.apply(shop, main);
    const current = await server.api("GET", `/workspaces/${shop.id}/current-state-version`);
    const rollback = resource({}, { "rollback-state-version": current.id });
    const bob = await server.createToken("apply", undefined, "<b>bob");
    written = (await server.api("PATCH", `/workspaces/${shop.id}/state-versions`, rollback, bob)).id;
    upstream = await server.startRun(
      network,
      main,
      { "auto-apply": true },
      await server.createToken("apply", undefined, "alice"),
    );
    await server.settled(upstream);
    held = (await server.api("GET", `/workspaces/${shop.id}/runs`))[0].id;
    await server.settled(held);
    return () => void receiver.close();
  });

  const pages = () => ["", "/@runs", "/shop", `/shop/runs/${held}`];

  it("keeps the IDs in the API", async () => {
    expect(await server.run(held)).toMatchObject({
      message: `Triggered by ${upstream} in network`,
      "hold-reason": expect.stringContaining(written),
    });
  });

  it("names the upstream workspace, the people and the time on each page", async () => {
    for (const path of pages()) {
      const { html, text } = await page(path);
      expect(text).toContain("Triggered by network after an apply by alice");
      expect(text).toMatch(/&lt;b&gt;bob has written the state with serial \d+ \(\d{4}-.* UTC\) since/);
      expect(text).not.toMatch(anyId);
      expect(html).toContain('badge attention">Needs approval');
      expect(html).toContain(`/states/${written}/changes"`);
      expect(html).not.toMatch(/(badge|notice) bad/);
    }
    expect((await page("/network")).text).toContain("Apply by alice");
  });

  it("has neutral words for what the visitor may not open", async () => {
    const team = await server.api("POST", "/organizations/default/teams", resource({ name: "watchers" }));
    const access = resource({ access: "custom", runs: "read" }, { team: team.id, workspace: shop.id });
    await server.api("POST", "/team-workspaces", access);
    const ofTeam = (await server.api("POST", `/teams/${team.id}/authentication-token`)).attributes.token;
    const ofWorkspace = await server.createToken("read", `/workspaces/${shop.id}`);
    for (const path of pages()) {
      const [forTeam, forWorkspace] = [await page(path, ofTeam), await page(path, ofWorkspace)];
      for (const { html, text } of [forTeam, forWorkspace]) {
        expect(text).toContain("Triggered by another workspace");
        expect(text).not.toMatch(anyId);
        expect(["network", "alice", upstream].filter((each) => html.includes(each))).toEqual([]);
      }
      expect(forTeam.text).toContain("bob has written the state since");
      expect(forTeam.html).not.toContain(written);
      expect(forWorkspace.text).toContain("bob has written the state with serial");
    }
  });

  it("sends words to a chat, and IDs to a program", async () => {
    const { slack, generic } = await deliveriesOf("all");
    expect(slack.blocks.slice(0, 2).map(({ text }) => text.text)).toEqual([
      expect.stringMatching(/^default\/shop: <b>bob has written the state with serial \d+ \(.* UTC\) since/),
      "Triggered by network after an apply by alice",
    ]);
    expect(generic.notifications[0].message).toContain(written);
    expect(generic.run_message).toBe(`Triggered by ${upstream} in network`);
  });

  it("names no other workspace in a workspace's own notifications", async () => {
    const { slack, generic } = await deliveriesOf("shop");
    expect([slack.blocks[1].text.text, generic.run_message]).toEqual(Array(2).fill("Triggered by another workspace"));
    expect(slack.text).toContain("bob has written the state with serial");
    expect(JSON.stringify([slack, generic])).not.toMatch(/network|alice/);
  });

  it("names the other end of a run trigger only to those who may read its runs", async () => {
    const network = await server.api("GET", "/organizations/default/workspaces/network");
    const endsFor = async ({ id }, type: string, token: string) => {
      const path = `/workspaces/${id}/run-triggers?filter[run-trigger][type]=${type}`;
      const [{ attributes }] = await server.api("GET", path, undefined, token);
      return `${attributes["sourceable-name"]} > ${attributes["workspace-name"]}`;
    };
    const [ofShop, ofNetwork] = [await adminOf(shop), await adminOf(network)];
    expect(await endsFor(shop, "inbound", server.token)).toBe("network > shop");
    expect(await endsFor(shop, "inbound", ofShop)).toBe("another workspace > shop");
    expect(await endsFor(network, "outbound", ofNetwork)).toBe("network > another workspace");
    const [{ id }] = await server.api("GET", `/workspaces/${shop.id}/run-triggers?filter[run-trigger][type]=inbound`);
    expect(JSON.stringify(await server.api("GET", `/run-triggers/${id}`, undefined, ofShop))).not.toContain("network");
    expect((await page("/shop/triggers", ofShop)).html).not.toContain("network");
    expect((await page("/shop/triggers")).text).toContain("network");
    expect(await server.log(upstream, "apply")).toContain(`Started ${held} in the workspace ${shop.id}.`);
  });

  it("searches a run's message as the reader gets it", async () => {
    const network = await server.api("GET", "/organizations/default/workspaces/network");
    const finds = async (part: string, token: string) => {
      const listed = await server.api("GET", `/workspaces/${shop.id}/runs?search[basic]=${part}`, undefined, token);
      const { html } = await page(`/@runs?search=${part}`, token);
      return [listed.some(({ id }) => id === held), html.includes(`/runs/${held}`)];
    };
    const [ofShop, ofBoth] = [await adminOf(shop), await adminOf(shop, network)];
    for (const part of ["netw", upstream]) {
      expect(await finds(part, ofShop)).toEqual([false, false]);
      for (const token of [ofBoth, server.token]) expect(await finds(part, token)).toEqual([true, true]);
    }
    for (const part of ["triggered", held]) expect(await finds(part, ofShop)).toEqual([true, true]);
  });

  it("names the upstream workspace in the API only to those who may read its runs", async () => {
    const reason = (name: string) => `shop depends on ${name}, whose last run has failed.`;
    server.sql(`UPDATE runs SET hold_reason = '${reason("network")}' WHERE id = '${held}'`);
    server.sql(
      `UPDATE run_events SET comment = '${reason("network")}' WHERE run_id = '${held}' AND action = 'planned'`,
    );
    const typed = `I think that ${reason("network")}`;
    await server.api("POST", `/runs/${held}/comments`, resource({ body: typed }));
    const textsFor = async (token: string) => {
      const get = (path: string) => server.api("GET", path, undefined, token);
      const runs = [await get(`/runs/${held}`), (await get(`/workspaces/${shop.id}/runs`))[0]];
      const listed = await get(`/runs/${held}/run-events`);
      const { included } = (await server.send("GET", `/api/v2/runs/${held}?include=run_events`, { token })).json;
      const planned = listed.find(({ attributes }) => attributes.action === "planned");
      const events = [...listed, ...included, await get(`/run-events/${planned.id}`)];
      return new Set([
        ...runs.flatMap(({ attributes }) => [attributes.message, attributes["hold-reason"]]),
        ...events.flatMap(({ attributes }) => attributes.description || []),
      ]);
    };
    const team = await server.api("POST", "/organizations/default/teams", resource({ name: "readers" }));
    const grant = ({ id }) =>
      server.api("POST", "/team-workspaces", resource({ access: "read" }, { team: team.id, workspace: id }));
    const ofTeam = (await server.api("POST", `/teams/${team.id}/authentication-token`)).attributes.token;
    await grant(shop);
    for (const token of [ofTeam, await server.createToken("read", `/workspaces/${shop.id}`)])
      expect(await textsFor(token)).toEqual(
        new Set(["Triggered by another workspace", reason("another workspace"), typed]),
      );
    await grant(await server.api("GET", "/organizations/default/workspaces/network"));
    for (const token of [ofTeam, server.token])
      expect(await textsFor(token)).toEqual(new Set([`Triggered by ${upstream} in network`, reason("network"), typed]));
  });

  it("is red after an interrupted apply", async () => {
    server.sql(`UPDATE runs SET hold_reason = 'The apply was interrupted.' WHERE id = '${held}'`);
    for (const path of pages()) expect((await page(path)).html).toContain('badge bad">Needs approval');
  });

  it("names the run in the state's history and in the audit log", async () => {
    await server.api("POST", `/runs/${held}/actions/apply`, {});
    await until(async () => (await server.run(held)).status === "applied");
    expect((await page("/shop/states")).text).toContain("Triggered by network after an apply by alice");
    expect((await page("/@audit")).text).toContain("approved the run Triggered by network after an apply by alice");
  });
});
