/** A statement or a part of one. Values travel as parameters, never as text. */
export class Sql {
  readonly #texts: readonly string[];
  readonly #values: readonly unknown[];

  constructor(texts: readonly string[], values: readonly unknown[] = []) {
    this.#texts = texts;
    this.#values = values;
  }

  toQuery(): { readonly text: string; readonly values: unknown[] } {
    const values: unknown[] = [];
    return { text: this.#render(values), values };
  }

  #render(parameters: unknown[]): string {
    const rendered = this.#values.map((value) =>
      value instanceof Sql ? value.#render(parameters) : `$${parameters.push(value)}`,
    );
    return this.#texts.map((text, index) => text + (rendered[index] ?? "")).join("");
  }
}

export function sql(texts: TemplateStringsArray, ...values: readonly unknown[]): Sql {
  return new Sql(texts, values);
}

/** A select list that names the columns of `table` like the members of `Row`. */
export function columns<Row>(table: string, members: readonly (keyof Row & string)[]): Sql {
  return new Sql([members.map((member) => `${table}.${columnName(member)} AS "${member}"`).join(", ")]);
}

/** `a = $1, b = $2`, without the members that are undefined. */
export function assignments(row: object): Sql {
  return joined(
    membersOf(row).map(([column, value]) => sql`${column} = ${value}`),
    ", ",
  );
}

/** `(a, b) VALUES ($1, $2)`, without the members that are undefined. */
export function insertion(row: object): Sql {
  const members = membersOf(row);
  const list = (index: 0 | 1): Sql =>
    joined(
      members.map((member) => member[index]),
      ", ",
    );
  return sql`(${list(0)}) VALUES (${list(1)})`;
}

/** The conditions that are given, joined by `AND`. */
export function allOf(...conditions: readonly (Sql | false)[]): Sql {
  return joined([sql`TRUE`, ...conditions.filter((condition) => condition !== false)], " AND ");
}

function joined(parts: readonly unknown[], separator: string): Sql {
  return new Sql(["", ...parts.map((_, index) => (index < parts.length - 1 ? separator : ""))], parts);
}

function membersOf(row: object): readonly (readonly [column: Sql, value: unknown])[] {
  return Object.entries(row)
    .filter(([, value]) => value !== undefined)
    .map(([member, value]) => [new Sql([columnName(member)]), value]);
}

function columnName(member: string): string {
  return `"${member.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`).replaceAll('"', '""')}"`;
}
