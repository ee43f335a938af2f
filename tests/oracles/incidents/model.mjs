// What the player knows of one root. Code is a Map from names to inputs. A state is a Map from names to
// `{ input, birth, isTainted }`, where `birth` tells an object from its replacement.

export const addressOf = (name) => `terraform_data.${name}`;

/** The actions of a plan, by name, in Terraform's words. */
export function planOf(code, state) {
  const actions = new Map([...state.keys()].filter((name) => !code.has(name)).map((name) => [name, "delete"]));
  for (const [name, input] of code) {
    const object = state.get(name);
    if (object === undefined) actions.set(name, "create");
    else if (object.isTainted) actions.set(name, "replace");
    else if (object.input !== input) actions.set(name, "update");
  }
  return actions;
}

export function applied(code, state) {
  const actions = planOf(code, state);
  const objectOf = (name, input) =>
    ["create", "replace"].includes(actions.get(name)) ? { input, birth: Symbol(name) } : { ...state.get(name), input };
  return new Map([...code].map(([name, input]) => [name, objectOf(name, input)]));
}

export function renamed(map, from, to) {
  return new Map([...map].map(([name, value]) => [name === from ? to : name, value]));
}

/** As `state history` names them, without moves. */
export function changesBetween(before, after) {
  return [...new Set([...before.keys(), ...after.keys()])].flatMap((name) => {
    const [old, now] = [before.get(name), after.get(name)];
    if (old === undefined || now === undefined) return `${old === undefined ? "added" : "removed"} ${addressOf(name)}`;
    const isSame = old.birth === now.birth && old.input === now.input && old.isTainted === now.isTainted;
    return isSame ? [] : `changed ${addressOf(name)}`;
  });
}

/** Whether going back to `earlier` would forget an object. One that has moved and changed since counts as another. */
export function forgetsObjects(state, earlier) {
  const isIn = ([name, { birth, input }]) =>
    [...earlier].some(([old, object]) => object.birth === birth && (old === name || object.input === input));
  return ![...state].every(isIn);
}

export function configurationOf(code) {
  return [...code].map(([name, input]) => `resource "terraform_data" "${name}" { input = "${input}" }\n`).join("");
}
