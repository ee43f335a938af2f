import { ref } from "landform/config";

/** The name of an object in AWS. It starts with the workspace, so that environments can share an account. */
export function awsName(name: string): string {
  return `${ref("terraform.workspace")}-${name}`;
}

/** The name of an environment variable, such as `USER_NOTES_TABLE` for "user-notes" and "TABLE". */
export function variableName(name: string, suffix: string): string {
  return `${name.toUpperCase().replaceAll(/\W/g, "_")}_${suffix}`;
}
