/** Three nodes that `image` replaces, and a balancer that lists them. */
export const fleet = (image: string) => `resource "terraform_data" "node" {
  count            = 3
  triggers_replace = ${image}
}
resource "terraform_data" "balancer" { input = terraform_data.node[*].id }
`;

export const rolloutRule = 'lifecycle "terraform_data.node" { rollout = 1 }\n';

/** The waves, deletions and finished creations in the output of an apply. */
export function stepsIn(output: string): readonly string[] {
  return output.match(/wave \d of \d|node\[\d\]: (?:Destroying|Creation complete)|balancer: Modifying/g) ?? [];
}

/** What `stepsIn` finds if the nodes are replaced one at a time. */
export const rollingSteps = [
  ...[0, 1, 2].flatMap((key) => [
    `wave ${key + 1} of 3`,
    `node[${key}]: Destroying`,
    `node[${key}]: Creation complete`,
  ]),
  "balancer: Modifying",
];
