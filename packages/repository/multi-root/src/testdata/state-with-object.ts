/** The text of a state in which `terraform_data.x` has this ID, which is also the lineage. */
export function stateWithObject(id: string): string {
  const provider = 'provider["terraform.io/builtin/terraform"]';
  const instances = [{ schema_version: 0, attributes: { id } }];
  const resources = [{ mode: "managed", type: "terraform_data", name: "x", provider, instances }];
  return JSON.stringify({ version: 4, terraform_version: "1.5.0", serial: 1, lineage: id, resources });
}
