import { memoryBackend, open } from "landform";
import { expect, it } from "vitest";

const data = (name: string, ...lines: string[]) => `resource "terraform_data" "${name}" {\n${lines.join("\n")}\n}\n`;
const replacedWith = (name: string, value: string, ...more: string[]) =>
  data(name, `triggers_replace = ${value}`, ...more);
const id = (name: string) => `terraform_data.${name}.id`;

/** The views of the plan that sets `var.round` from 1 to 2. */
async function views(main: string, files: Readonly<Record<string, string>> = {}) {
  const project = await open({
    files: { "main.tf": `variable "round" {}\n${main}`, ...files },
    backend: memoryBackend(),
  });
  await project.apply({ variables: { round: 1 } });
  const plan = await project.plan({ variables: { round: 2 } });
  const shown = { summary: await plan.summaryText(), markdown: await plan.markdown() };
  await project.close();
  return shown;
}

it("starts with the new range of a network, and names each consequence once", async () => {
  const tiers = ["database", "private", "public"];
  const network = [
    'variable "cidr" {}\n',
    replacedWith("vpc", "var.cidr"),
    ...["default_acl", "default_route_table", "default_security_group"].map((name) => replacedWith(name, id("vpc"))),
    data("internet_gateway", `input = ${id("vpc")}`),
    replacedWith("nat_gateway", id("public_subnet[0]")),
    ...tiers.flatMap((tier) => [
      replacedWith(`${tier}_subnet`, `[${id("vpc")}, cidrsubnet(var.cidr, 8, count.index)]`, "count = 3"),
      replacedWith(`${tier}_table`, id("vpc")),
      replacedWith(`${tier}_route`, id(`${tier}_table`)),
      replacedWith(`${tier}_association`, `element(terraform_data.${tier}_subnet[*].id, count.index)`, "count = 3"),
    ]),
  ];
  const call = 'module "vpc" {\nsource = "./vpc"\ncidr = "10.${var.round}.0.0/16"\n}';
  const { summary, markdown } = await views(call, { "vpc/main.tf": network.join("") });
  expect(summary).toMatchInlineSnapshot(`
    "
    Plan: 29 to add, 1 to change, 29 to destroy.

    Replace (1), leading to Replace (28 more)
    -/+ module.vpc.terraform_data.vpc: triggers_replace "10.1.0.0/16" → "10.2.0.0/16"
          triggers_replace can't be changed in place
            vpc/main.tf:3  triggers_replace = var.cidr
          causes 29 more changes:
            -/+ 28 in module.vpc: 3 instances of terraform_data.database_association, terraform_data.database_route,
                3 instances of terraform_data.database_subnet (also for triggers_replace[1]), terraform_data.database_table,
                terraform_data.default_acl, terraform_data.default_route_table, terraform_data.default_security_group,
                terraform_data.nat_gateway, 3 instances of terraform_data.private_association, terraform_data.private_route,
                3 instances of terraform_data.private_subnet (also for triggers_replace[1]), terraform_data.private_table,
                3 instances of terraform_data.public_association, terraform_data.public_route,
                3 instances of terraform_data.public_subnet (also for triggers_replace[1]), terraform_data.public_table
              ~ module.vpc.terraform_data.internet_gateway: input (known after apply)
    "
  `);
  expect(markdown.match(/terraform_data\.\w+/)?.[0]).toBe("terraform_data.vpc");
  expect(markdown.match(/<summary>.*/)?.[0]).toContain("terraform_data.vpc");
});

it("puts what leads to a destruction first, and folds only what follows", async () => {
  const { summary, markdown } = await views(
    data("alone", "input = var.round") +
      data("source", "input = var.round") +
      replacedWith("follower", "terraform_data.source.output") +
      data("last", `input = [${id("follower")}, ${id("independent")}]`) +
      replacedWith("independent", "var.round", "input = terraform_data.source.output") +
      data("new", "count = var.round - 1") +
      replacedWith("user", 'join(",", terraform_data.new[*].id)'),
  );
  expect(summary).toMatchInlineSnapshot(`
    "
    Plan: 4 to add, 3 to change, 3 to destroy.

    Replace (1)
    -/+ terraform_data.independent: triggers_replace 1 → 2
          triggers_replace can't be changed in place
            main.tf:15  triggers_replace = var.round

    Update (2), leading to Replace (1)
      main.tf:1  variable "round"
        ~ terraform_data.source: input 1 → 2
            causes 2 more changes:
              -/+ terraform_data.follower (only if triggers_replace changes)
                ~ terraform_data.last: input (known after apply)
        ~ terraform_data.alone: input 1 → 2

    Create (1), leading to Replace (1)
      + terraform_data.new[0]
          causes 1 more change:
            -/+ terraform_data.user
    "
  `);
  expect(markdown.slice(0, markdown.indexOf("<details>"))).toMatchInlineSnapshot(`
    "### Plan: 4 to add, 3 to change, 3 to destroy.

    **Replace (1)**

    - \`terraform_data.independent\`: \`triggers_replace 1 → 2\`
      - \`triggers_replace\` can't be changed in place: \`main.tf:15  triggers_replace = var.round\`

    **Update (2), leading to Replace (1)**

    - \`main.tf:1  variable "round"\`
      - \`terraform_data.source\`: \`input 1 → 2\`
        - causes 2 more changes:
          - Replace \`terraform_data.follower\` (only if triggers_replace changes)
          - Update \`terraform_data.last\`: \`input (known after apply)\`
      - \`terraform_data.alone\`: \`input 1 → 2\`

    **Create (1), leading to Replace (1)**

    - \`terraform_data.new[0]\`
      - causes 1 more change:
        - Replace \`terraform_data.user\`

    "
  `);
});

it("states the cause of a module's destruction once", async () => {
  const { summary } = await views('module "m" {\nsource = "./m"\ncount = 2 - var.round\n}', {
    "m/main.tf": data("a") + data("b"),
  });
  expect(summary).toMatchInlineSnapshot(`
    "
    Plan: 0 to add, 0 to change, 2 to destroy.

    Destroy (2)
      - module.m[0].terraform_data.a
      - module.m[0].terraform_data.b
          its module instance is not in the configuration
            main.tf:4  count = 2 - var.round
    "
  `);
});
