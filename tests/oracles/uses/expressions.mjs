// Random expressions, each with the model of its value. No choice depends on a model, so one seed always gives one text.
import { doubtedForms } from "./exceptions.mjs";
import { adding, both, constant, mapParts, nullTest, oneOf, suspicion, whole } from "./values.mjs";

/** The shapes that a variable can have, with their types. Lists have two elements, and maps the keys `p` and `q`. */
export const types = {
  string: "string",
  list: "list(string)",
  pair: "object({ p = string, q = string })",
  nest: "map(map(string))",
};

export const term = (text, value) => ({ text, value });

/** `value`, in which the parts of `suspected` may be doubted as long as `form` is listed. */
function blurredIfListed(form, value, suspected = value) {
  return doubtedForms.some(({ cases }) => cases.includes(form)) ? adding(value, suspicion(suspected)) : value;
}

/** `symbols` has the terms that are in scope, by their shapes. The result gives a term of a shape. */
export function expressionsOver(symbols, random) {
  const key = () => random.pick(["p", "q"]);
  const attribute = () => random.pick(["id", "input"]);
  const index = () => random.below(2);

  const selections = (of, outer) => [
    ...(outer === "keyed" ? [] : [(x = of(outer), k = key()) => term(`${x.text}.${k}`, x.value[k])]),
    (x = of(outer), k = key()) => term(`${x.text}["${k}"]`, x.value[k]),
    (x = of(outer), k = key()) => term(`lookup(${x.text}, "${k}", null)`, x.value[k]),
    (x = of(outer), k = key()) => term(`try(${x.text}["${k}"], null)`, x.value[k]),
    (x = of(outer), text = random.pick([`${x.text}[var.key]`, `lookup(${x.text}, var.key, null)`])) =>
      term(text, oneOf(x.value.p, x.value.q)),
  ];
  const choices = (of, shape) => [
    (a = of(shape), b = of(shape)) => term(`(var.key == "p" ? ${a.text} : ${b.text})`, both(a.value, b.value)),
    (test = of("string"), a = of(shape), b = of(shape)) =>
      term(`(${test.text} == "" ? ${a.text} : ${b.text})`, adding(both(a.value, b.value), test.value)),
  ];
  const objects = (of, shape, inner) => [
    (p = of(inner), q = of(inner)) => term(`{ p = ${p.text}, q = ${q.text} }`, { p: p.value, q: q.value }),
    (x = of(shape), k = key(), y = of(inner)) =>
      term(`merge(${x.text}, { ${k} = ${y.text} })`, {
        ...x.value,
        [k]: blurredIfListed("merge", y.value, x.value[k]),
      }),
    (p = of(inner), q = of(inner)) => term(`merge({ p = ${p.text} }, { q = ${q.text} })`, { p: p.value, q: q.value }),
    (x = of(shape)) => term(`{ for k, v in ${x.text} : k => v }`, x.value),
  ];
  const attributes = (instances, name) => mapParts(instances, (instance) => instance[name]);

  // The first form of a shape needs only simpler shapes.
  const forms = {
    string: (of) => [
      () => term('"text"', constant),
      (x = of("instance"), name = attribute()) => term(`${x.text}.${name}`, x.value[name]),
      (x = of("instance"), name = attribute()) => term(`${x.text}.${name}`, x.value[name]),
      (x = of("list"), i = index()) => term(`${x.text}[${i}]`, x.value[i]),
      (a = of("string"), b = of("string")) => term(`"\${${a.text}}-\${${b.text}}"`, whole(a.value, b.value)),
      (x = of(random.pick(["list", "pair", "nest", "instance"]))) => term(`jsonencode(${x.text})`, whole(x.value)),
      (x = random.pick(symbols.instance), a = of("string")) =>
        term(`(${x.text} != null ? ${a.text} : "none")`, whole(nullTest(x.value), a.value)),
      ...selections(of, "pair"),
      ...choices(of, "string"),
    ],
    list: (of) => [
      (a = of("string"), b = of("string")) => term(`[${a.text}, ${b.text}]`, [a.value, b.value]),
      (x = of("counted"), name = attribute()) => term(`(${x.text}[*].${name})`, attributes(x.value, name)),
      (x = of("counted"), name = attribute()) => term(`(${x.text}.*.${name})`, attributes(x.value, name)),
      (x = of("keyed"), name = attribute()) =>
        term(
          `[for v in ${x.text} : v.${name}]`,
          blurredIfListed("for over a map", Object.values(attributes(x.value, name))),
        ),
      (x = of("list")) => term(`[for v in ${x.text} : upper(v)]`, x.value),
      (x = of("pair")) => term(`values(${x.text})`, blurredIfListed("values", [x.value.p, x.value.q])),
      ...choices(of, "list"),
    ],
    pair: (of) => [
      ...objects(of, "pair", "string"),
      (x = of("keyed"), name = attribute()) =>
        term(`{ for k, v in ${x.text} : k => v.${name} }`, attributes(x.value, name)),
      (x = of("pair")) => term(`{ for k, v in ${x.text} : (k == "p" ? "q" : "p") => v }`, swapped(x.value)),
      (x = of("pair")) => term(`jsondecode(jsonencode(${x.text}))`, blurredIfListed("jsondecode", x.value)),
      ...selections(of, "nest"),
      ...choices(of, "pair"),
    ],
    nest: (of) => objects(of, "nest", "pair"),
    instance: (of) => [
      (x = of("counted"), i = index()) => term(`${x.text}[${i}]`, x.value[i]),
      ...selections(of, "keyed"),
    ],
  };

  const generate = (shape, depth = 2) => {
    const known = symbols[shape];
    if (known.length > 0 && (depth <= 0 || forms[shape] === undefined || random.chance(0.3))) return random.pick(known);
    const possible = forms[shape]((inner) => generate(inner, depth - 1));
    return (depth <= 0 ? possible[0] : random.pick(possible))();
  };
  return generate;
}

/** A block may use a value "if a key is not known" (docs/guides/many-states.md), and these keys are computed. */
function swapped({ p, q }) {
  return adding({ p: q, q: p }, suspicion(p, q));
}
