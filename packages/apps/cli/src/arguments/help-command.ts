import { isOwnName } from "@landform/dialect";

/** `help [COMMAND]` is another spelling of `-help [COMMAND]`. Terraform and OpenTofu lack it, and so does a link. */
export function withHelpAsOption(argv: readonly string[], program: string): readonly string[] {
  if (!isOwnName(program)) return argv;
  const at = argv.findIndex((word) => !word.startsWith("-"));
  return argv[at] === "help" ? withHelpAsOption(argv.with(at, "-help"), program) : argv;
}
