import path from "node:path";

const privateName =
  /^\.(?:env(?:rc|\..*)?|terraform.*|terragrunt-cache|git|npmrc|aws|ssh|DS_Store)$|\.env$|\.tfstate\b|\.tfvars(?:\.json)?$|\btfplan\b/;

/** Whether a file or directory may hold secrets or belongs to one machine. It gets into an archive only by its own name in `include`. */
export function isPrivate(file: string): boolean {
  return privateName.test(path.basename(file)) && !/\.[cm]?[jt]s$/.test(file);
}
