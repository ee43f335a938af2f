import { plain } from "@landform/diagnostics";
import { describe, expect, it } from "vitest";
import { diffRows } from "../html/diff-rows.js";
import { reviewItems } from "../review/review-items.js";
import { changedLeaves } from "../summary/changed-leaves.js";

function itemOf(before, after, causes = []) {
  const change = { actions: ["update"], before: { v: btoa(before) }, after: { v: btoa(after) } };
  const document = { resource_changes: [{ address: "a.b", mode: "managed", type: "a", name: "b", change }] };
  return reviewItems({
    document,
    dialect: "tofu",
    mode: "normal",
    schemaOf: () => undefined,
    causesOf: () => causes,
  })[0];
}

function viewsOf(before, after) {
  const item = itemOf(before, after);
  return [JSON.stringify(changedLeaves(item.shortDiff())), item.shortText(plain), JSON.stringify(diffRows(item))];
}

const uuid = "9cf680c6-fa09-4d14-810f-dd2cfe662b42";
const script = (part, image) => `#!/bin/sh\n${part}\ndocker run ${image}\n`;
const yaml = (part, image) => `#cloud-config\n${part}\nimage: ${image}\n`;
const json = (part, image) => `{${part}${part && ","} "image": "${image}"}`;

function expectOnlyImage(make, before, after) {
  for (const view of viewsOf(make(before, "app:1.4"), make(after, "app:1.5"))) {
    expect(view).not.toContain("hush");
    expect(view).toContain("app:1.5");
  }
}

describe.each([
  ["export DB_PASSWORD=hush", script],
  ["DB_PASSWORD='$hush'", script],
  ['TOKEN="first\nhush"', script],
  ["psql postgres://app:hush@db/shop", script],
  ["mysql \\\n  -u root \\\n  -phush", script],
  ["join --token \\\n  hush", script],
  ["chpasswd <<EOF\nann:hush\nbob:hush\nEOF", script],
  ["echo hush > /etc/app/password", script],
  ["cat > ~/.pgpass <<'E'\ndb:5432:*:app:hush\nE", script],
  ["machine db login app password hush", script],
  ["<password>hush</password>", script],
  ['<add key="ApiToken" value="hush"/>', script],
  ["define('DB_PASSWORD', 'hush');", script],
  ['curl -H "Authorization: Bearer hush" db', script],
  ["- name: DB_PASSWORD\n  value: hush", script],
  ["password: |\n  hush", script],
  ["kubectl apply -f - <<EOF\nkind: Secret\nstringData:\n  a: hush\nEOF", script],
  ["-----BEGIN EC PRIVATE KEY-----\nhush\n-----END EC PRIVATE KEY-----", script],
  [`FLAGS=hush-${uuid}`, script],
  [`"flags": "hush-${uuid}"`, json],
  ["chpasswd:\n  list: |\n    root:hush", yaml],
  ["env:\n- name: DB_PASSWORD\n  value: hush", yaml],
  ["runcmd:\n- [login, --password, hush]", yaml],
  ["write_files:\n- path: /etc/env\n  content: |\n    A=1\n    TOKEN=hush", yaml],
  ["write_files:\n- path: /etc/token\n  content: hush", yaml],
  ['"passwords": {"ann": "hush"}', json],
  ['"urls": {"https://a:hush@db": 1}', json],
])("%j", (part, make) => {
  it("is hidden if it is added, changed or removed", () => {
    expectOnlyImage(make, "", part);
    expectOnlyImage(make, part, part.replaceAll("hush", "hush2"));
    expectOnlyImage(make, part, "");
  });
});

it.each([
  ["setup hush", script],
  ["id: hush\nkey: hush\ntags: [hush]", yaml],
  ["hush", (part, image) => `runcmd:\n- ${part}\n- ${image}\n`],
  ["hush", (part, image) => JSON.stringify({ script: script(part, image) })],
])("leaves out the unchanged %j, which no scanner knows", (part, make) => expectOnlyImage(make, part, part));

it.each([
  "docker run \\\n  -e PASSWORD=hush \\\n  IMAGE",
  "run -v /run/secrets:/s IMAGE",
  'run -e TOKEN="$TOKEN" IMAGE',
  "TOKEN=$(fetch IMAGE)",
  `TENANT_ID=${uuid}/IMAGE`,
  `run IMAGE arn:aws:kms:eu-west-1:1:key/${uuid}`,
  "# The token comes from IMAGE",
])("shows the change in %j", (text) => expectOnlyImage((_, image) => `#!/bin/sh\n${text.replace("IMAGE", image)}\n`));

it.each([
  ['v = base64encode("#!/bin/sh\\nTOKEN=hush\\nrun")', false],
  ['v = base64encode(templatefile("boot.sh", { token = "hush" }))', false],
  ['v = base64encode(templatefile("boot.sh", { token = var.token }))', true],
])("quotes the source line %s: %s", (text, isQuoted) => {
  const [cause] = itemOf("", script("TOKEN=hush", "app"), [
    { text: "v", steps: [{ location: "main.tf:1", text }] },
  ]).causes();
  expect(cause.steps).toEqual([{ location: "main.tf:1", text: isQuoted ? text : "" }]);
});

it("hides the new value of a variable whose old value looks secret", () =>
  expectOnlyImage(script, "A=x7Kq9ZpW2mRt5VbN8cLd", "A=hush"));

describe("a UUID", () => {
  const older = uuid.replace("9cf", "1ab");

  it.each([
    ['{"tenant_id": "UUID"}', true],
    ['{"app": {"tenant_ids": ["UUID"]}}', true],
    ['{"id": {"flags": "UUID"}}', false],
    ['["UUID"]', false],
  ])("in %s is shown: %s", (text, isShown) => {
    const views = viewsOf(text.replace("UUID", older), text.replace("UUID", uuid));
    expect(views.map((view) => view.includes(uuid))).toEqual([isShown, isShown, isShown]);
  });
});

it.each([
  ['"env": [{"name": "DB_PASSWORD", "value": "hush"}]', '"env": [{"name": "MODE", "value": "fast"}]'],
  ['"token": "hush"', '"token": ["hush2"]'],
  ['"a": {"kind": "Secret", "data": {"b": "hush"}}', '"a": {"kind": "Secret", "data": {"b": "hush2"}}'],
  ['"args": ["--password", "hush"]', '"args": ["--verbose"]'],
])("hides the secret when %s becomes %s", (before, after) => expectOnlyImage(json, before, after));
