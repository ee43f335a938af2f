// In a version without a record of marks, the dependencies that its objects record stand in for references.

/**
 * A test for whether a block is a source of secrets, or depends on one through any others. Blocks are addresses without keys.
 * The search is a loop, because a chain of dependencies can be longer than the stack.
 */
export function dependencyTest(
  dependenciesOf: (block: string) => readonly string[],
  isSource: (block: string) => boolean,
): (block: string) => boolean {
  const results = new Map<string, boolean>();
  return (start) => {
    // Each block that has been reached, with the one that depends on it. Iteration includes what is added meanwhile.
    const reached = new Map<string, string | undefined>([[start, undefined]]);
    for (const block of reached.keys()) {
      if (results.get(block) === false) continue;
      if (results.has(block) || isSource(block)) {
        for (let each: string | undefined = block; each !== undefined; each = reached.get(each))
          results.set(each, true);
        return true;
      }
      for (const dependency of dependenciesOf(block)) reached.getOrInsert(dependency, block);
    }
    for (const block of reached.keys()) results.set(block, false);
    return false;
  };
}

/** Whether a block is a data source that returns the outputs of another state. */
export function isStateReader(block: string): boolean {
  return /(?:^|\.)data\.(?:terraform_remote_state|tfe_outputs)\.[^.]+$/.test(block);
}
