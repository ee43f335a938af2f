import { expect, it } from "vitest";
import { placePackages } from "./place-packages.js";

/** Lines of a place and its directory, with `~` for `node_modules`. `own` are the user's directories below `/p`. */
function placed(needs, own = ["."]) {
  const long = (text) => text.replaceAll("~", "node_modules");
  const byDirectory = Object.entries(needs).map(([from, names]) => [
    long(from),
    new Map(Object.entries(names).map(([name, directory]) => [name, long(directory)])),
  ]);
  const places = new Map(own.map((place) => [place === "." ? "/p" : `/p/${place}`, place]));
  return placePackages(new Map(byDirectory), places).map(({ place, directory }) =>
    `${place} ${directory}`.replaceAll("node_modules", "~"),
  );
}

it.each([
  {
    rule: "puts a shared dependency at the top, once",
    needs: { "/p": { b: "/b", a: "/a" }, "/a": { c: "/c" }, "/b": { c: "/c" } },
    want: ["~/a /a", "~/b /b", "~/c /c"],
  },
  {
    rule: "nests a second version in the package that needs it",
    needs: { "/p": { "@s/a": "/a", c: "/c1" }, "/a": { c: "/c2" } },
    want: ["~/@s/a /a", "~/c /c1", "~/@s/a/~/c /c2"],
  },
  {
    rule: "gives a version a second place if two packages need it",
    needs: { "/p": { a: "/a", b: "/b", c: "/c1" }, "/a": { c: "/c2" }, "/b": { c: "/c2" }, "/c2": { d: "/d" } },
    want: ["~/a /a", "~/b /b", "~/c /c1", "~/a/~/c /c2", "~/b/~/c /c2", "~/d /d"],
  },
  {
    rule: "keeps a package nested as it is on the disk",
    needs: { "/p": { a: "/p/~/a" }, "/p/~/a": { b: "/p/~/a/~/b", "@s/c": "/p/~/a/~/@s/c" } },
    want: ["~/a /p/~/a", "~/a/~/@s/c /p/~/a/~/@s/c", "~/a/~/b /p/~/a/~/b"],
  },
  {
    rule: "does not hide a version that a package finds further up",
    needs: { "/p": { a: "/a", b: "/b1", c: "/c1" }, "/a": { b: "/b2", c: "/c1" }, "/b2": { c: "/c2" } },
    want: ["~/a /a", "~/b /b1", "~/c /c1", "~/a/~/b /b2", "~/a/~/b/~/c /c2"],
  },
  {
    rule: "ends in a cycle",
    needs: { "/p": { a: "/a" }, "/a": { b: "/b" }, "/b": { a: "/a" } },
    want: ["~/a /a", "~/b /b"],
  },
])("$rule", ({ needs, want }) => expect(placed(needs)).toEqual(want));

// Another layout would change the archive's hash, and so update the function.
it.each([
  [".", "x", "y"],
  ["y", "x", "."],
  ["x", ".", "y"],
])("gives the same layout for the directories %s, %s and %s in any order", (...own) => {
  const needs = { "/p": { a: "/a1" }, "/p/x": { a: "/a2", b: "/b1" }, "/p/y": { b: "/b2" } };
  expect(placed(needs, own)).toEqual(["~/a /a1", "x/~/a /a2", "~/b /b1", "y/~/b /b2"]);
});

it("refuses two packages that need one place", () => {
  const needs = new Map(["/one", "/two"].map((from) => [from, new Map([["a", `${from}/a`]])]));
  const own = new Map([...needs.keys()].map((from) => [from, "."]));
  expect(() => placePackages(needs, own)).toThrow('two packages need the name "a"');
});
