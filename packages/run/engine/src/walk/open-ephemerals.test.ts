import { expect, it } from "vitest";
import { apply } from "../operations/apply.js";
import { plan } from "../operations/plan.js";
import { contextFor, planRequest, terraform, tofu } from "../testing/engine-fixture.js";
import { countFromSource, passwordFrom, projectWith, random, resource, source } from "../testing/round-fixture.js";
import { roundProvider } from "../testing/round-provider.js";
import { TestCloud } from "../testing/test-provider.js";

/** How often the plan and the apply open an ephemeral resource, and their errors. */
async function opened(files, { dialect = tofu, providerInApply, ...request } = {}) {
  const cloud = new TestCloud();
  const context = await contextFor(typeof files === "string" ? { "main.tf": files } : files, cloud, dialect);
  const using = (provider = roundProvider(cloud, { waits: true })) => ({
    ...context,
    providers: { get: () => provider },
  });
  const outcome = ({ diagnostics }) => [
    cloud.log.splice(0).length,
    ...diagnostics.filter(({ severity }) => severity === "error").map(({ summary }) => summary),
  ];
  const planned = await plan(using(), { ...planRequest, ...request });
  const inPlan = outcome(planned);
  if (inPlan.length > 1) return { inPlan };
  return {
    inPlan,
    inApply: outcome(await apply(using(providerInApply), { plan: planned.value, variables: new Map() })),
  };
}

const usingAll = resource("vm.user", 'password = join("", [for each in ephemeral.test_random.key : each.result])');
const usingOne = resource("vm.user", passwordFrom("key"));

it.each([
  ["a single one", random("key") + usingOne, 1],
  ["each of a count", random("key", "count = 3") + usingAll, 3],
  ["each of a for_each", random("key", 'for_each = toset(["a", "b"])') + usingAll, 2],
  ["none of a count of zero", random("key", "count = 0") + usingAll, 0],
  [
    "one in each instance of a module",
    { "main.tf": 'module "m" {\nsource = "./m"\ncount = 2\n}', "m/main.tf": random("key") + usingOne },
    2,
  ],
])("opens %s in the plan and again in the apply", async (_, files, count) => {
  expect(await opened(files)).toEqual({ inPlan: [count], inApply: [count] });
});

it.each([
  ["tofu", tofu, 0],
  ["terraform", terraform, 1],
])("in %s, a plan may wait for a dependency that will change", async (_, dialect, count) => {
  const files = resource("net.first") + random("key", "depends_on = [test_net.first]") + usingOne;
  expect(await opened(files, { dialect })).toEqual({ inPlan: [count], inApply: [1] });
});

it("does not open an instance whose precondition fails", async () => {
  const condition = 'lifecycle {\nprecondition {\ncondition = count.index != 1\nerror_message = "No."\n}\n}';
  expect(await opened(random("key", "count = 3", condition) + usingAll)).toEqual({
    inPlan: [2, "Resource precondition failed"],
  });
});

it("reports that the provider has lost the type since the plan", async () => {
  const providerInApply = async () => {
    const provider = await roundProvider(new TestCloud(), { waits: true })();
    const schemas = { ...(await provider.schemas()), ephemeralResourceTypes: new Map() };
    return Object.assign(provider, { schemas: async () => schemas });
  };
  const { inApply } = await opened(random("key") + usingOne, { providerInApply });
  expect(inApply).toEqual([0, "Invalid resource type"]);
});

it("opens nothing in a plan that does not know the count", async () => {
  const project = await projectWith((v) => source(v) + random("key", countFromSource(v)) + usingAll);
  project.cloud.log.length = 0;
  const { diagnostics } = await project.plan(2);
  expect([diagnostics, project.cloud.log]).toEqual([[], []]);
});

it("leaves an ephemeral resource to a later round if it depends on a deferred object", async () => {
  const key = random("key", "depends_on = [test_net.first]");
  const project = await projectWith((v) => source(v) + resource("net.first", countFromSource(v)) + key + usingOne);
  project.cloud.log.length = 0;
  const { deferred } = (await project.plan(2)).plan;
  expect(deferred.map(({ address }) => address).sort()).toEqual(["ephemeral.test_random.key", "test_net.first[*]"]);
  await project.apply(2);
  expect(project.cloud.log).toEqual([]);
});
