// An expression without calls and assignments can still reach those of the program, in a getter, a conversion or a trap.
import { types } from "node:util";
import { checkedForm, descriptorOf } from "../api/outer-code.js";
import { isChecked } from "./is-checked.js";

let isTentative = false;

/** Evaluate an expression that JavaScript might skip. It throws before it could have an effect. */
export function tentatively(expression: () => unknown): unknown {
  const outer = isTentative;
  isTentative = true;
  try {
    return expression();
  } finally {
    isTentative = outer;
  }
}

/** In compiled code: a call, an assignment, or what could hide the error below. */
const effects = /\.(?:callee|constructorOf|method|methodFrom|place|remove)\(|[^=!<>]=(?![=>])|\+\+|--|\bcatch\b/;

/** JavaScript is about to call `hook` by itself. */
export function beforeHook(hook: unknown): void {
  if (
    isTentative &&
    typeof hook === "function" &&
    isChecked(hook) &&
    effects.test(Function.prototype.toString.call(hook))
  )
    throw new Error("It may have an effect.");
}

/** The same for the getter or the trap that a read may call. */
export function beforeRead(object: unknown, key: PropertyKey): void {
  if (!isTentative) return;
  if (types.isProxy(object) && !("__esModule" in Object(object))) throw new Error("It may have an effect.");
  beforeHook(checkedForm(Reflect.get(descriptorOf(object, key) ?? {}, "get")));
}
