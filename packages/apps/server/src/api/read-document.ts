import { isRecord } from "@landform/diagnostics";
import { plainUtf8 } from "@landform/system";
import { z } from "zod";
import { RequestError } from "../errors.js";
import { noteLinks } from "../http/audit-trail.js";
import { readBody, validated } from "../http/input.js";
import type { IncomingRequest } from "../http/route.js";
import { parseJson } from "../store/state-file.js";

/** An empty body counts as an empty object. */
export async function readDocument<T>(request: IncomingRequest, schema: z.ZodType<T>, mostBytes?: number): Promise<T> {
  const body = Buffer.from(plainUtf8(await readBody(request, mostBytes)));
  const document = body.toString().trim() === "" ? {} : parseJson(body);
  if (document === undefined) throw new RequestError(400, "The request's body is not JSON.");
  noteLinks(request.trail, document);
  return validated(schema, document ?? {});
}

/** Read a document with one resource. */
export async function readResource<Attributes extends z.ZodRawShape, Relationships extends z.ZodRawShape>(
  request: IncomingRequest,
  shape: { readonly attributes: Attributes; readonly relationships: Relationships },
  mostBytes?: number,
) {
  const part = z.record(z.string(), z.unknown()).nullish();
  const document = z.object({ data: z.object({ attributes: part, relationships: part }).default({}) });
  const { data } = await readDocument(request, document, mostBytes);
  const given = {
    ...validated(members(shape.attributes), data.attributes ?? {}),
    ...validated(members(shape.relationships), data.relationships ?? {}),
  };
  request.trail.members = Object.keys({ ...data.attributes, ...data.relationships }).filter((name) => name in given);
  return given;
}

/** An object whose unknown members are refused by name. Clients send many that are null or empty, which ask for nothing. */
export function members<Shape extends z.ZodRawShape>(shape: Shape) {
  const isMeant = ([name, value]: [string, unknown]): boolean => {
    const schema = Object.hasOwn(shape, name) ? shape[name] : undefined;
    return schema === undefined ? !isEmpty(value) : value !== null || z.safeParse(schema, null).success;
  };
  return z.preprocess(
    (input) => (isRecord(input) ? Object.fromEntries(Object.entries(input).filter(isMeant)) : input),
    z.strictObject(shape, {
      error: (issue) =>
        issue.code === "unrecognized_keys" ? `This server does not support ${issue.keys.join(", ")}` : undefined,
    }),
  );
}

/** `false` is not empty: it may be what turns a protection on. */
function isEmpty(value: unknown): boolean {
  return typeof value === "object" && value !== null ? Object.values(value).every(isEmpty) : (value ?? "") === "";
}

/** A setting of which this server has only one value. */
export function only<const Value extends string | boolean | number>(value: Value, advice?: string) {
  const error = `This server supports only ${JSON.stringify(value)}${advice ? `. ${advice}` : ""}`;
  return z.literal(value, { error }).optional();
}

export const switchable = z.boolean().optional();

/** `Date` alone would read February 30 as a day of March. */
export const timestamp = z
  .unknown()
  .refine((given) => {
    const [day] = (typeof given === "string" && /^\d{4}-\d\d-\d\d/.exec(given)) || [];
    return day === undefined || z.iso.date().safeParse(day).success;
  }, "There is no such day")
  .pipe(z.coerce.date());

const identifier = z.object({ id: z.string() });

/** A relationship to one resource, as its ID. */
export const linkedId = z.object({ data: identifier.nullable() }).transform(({ data }) => data?.id);

export const linkedIds = z
  .object({ data: z.array(identifier).max(1000) })
  .transform(({ data }) => data.map(({ id }) => id));

/** The members of `given` that `shape` has. */
export function pick(given: object, shape: z.ZodRawShape): Record<string, unknown> {
  return Object.fromEntries(Object.entries(given).filter(([name]) => Object.hasOwn(shape, name)));
}

export function named(name: string | undefined, what: string): string {
  if (name === undefined) throw new RequestError(422, `${what} needs a name.`);
  return name;
}

export const displayName = z
  .string()
  .trim()
  .min(1, "Give a name")
  .regex(/^[^\p{C}]{0,90}$/u, "Use up to 90 characters");
