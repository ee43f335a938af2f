// The findings that do not fail the oracle, on the command line, with `--store` and with `--server`. They are still counted.

const omittedElements =
  "A summary omits the old elements of a collection that becomes unknown, with or without a secret.";
const sensitiveVariable =
  "The edit passes a plain value to a module's sensitive variable. Terraform shows the provider's copy of it.";

export const terminalExceptions = [
  {
    cases: [1002, 1008, 1010, 1011, 1014, 1016, 1021, 1025, 1034, 1036, 1038, 1040, 1047, 1049, 1056],
    fault: /^mask in show -markdown,/,
    reason: omittedElements,
  },
  { cases: [1003, 1021], fault: /^mask in show,/, reason: sensitiveVariable },
];

/** For `--store=http,s3,s3-limited,server`. */
export const pipelineExceptions = [
  {
    cases: [2003, 2014, 2017, 2019, 2021, 2023, 2026, 2027, 2030, 2031, 2032, 2035, 2037, 2038, 2040],
    fault: /^mask in show -markdown,/,
    reason: omittedElements,
  },
];

export const serverExceptions = [
  { cases: [1002], fault: /^mask in comment,/, reason: omittedElements },
  { cases: [1003], fault: /^mask in state pages,/, reason: sensitiveVariable },
];
