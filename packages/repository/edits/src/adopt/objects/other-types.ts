// Recognizes an object that a state has under another resource type.
import { compareObjects, proofOfData, typePairs } from "@landform/engine";
import { type Data, stringsIn, textAt } from "../../plain/data.js";

interface Typed {
  readonly type: string;
  readonly data: Data;
  readonly identity?: Data | undefined;
}

/** The strings by which an object of a paired type may name this one, besides its `id`. */
export function pairedIds({ type, data }: Typed): readonly string[] {
  return typePairs.flatMap((pair) => (pair.oldType === type ? (textAt(data, pair.idAttribute) ?? []) : []));
}

/** Whether the two have the types of a pair, in either order, and are one object. */
export function isSameUnderOtherType(a: Typed, b: Typed): boolean {
  return isSuccessor(a, b) || isSuccessor(b, a);
}

function isSuccessor(old: Typed, next: Typed): boolean {
  const pair = typePairs.find(({ oldType, newType }) => oldType === old.type && newType === next.type);
  const id = textAt(next.data, "id");
  if (pair === undefined || id === undefined || textAt(old.data, pair.idAttribute) !== id) return false;
  // An ID that is only a name recurs in other clusters, so such objects are compared like two of one type.
  const proofOf = ({ data, identity }: Typed) => proofOfData(next.type, data, identity);
  return pair.idAttribute !== "id" || compareObjects(proofOf(old), proofOf(next)) !== "different";
}

/**
 * Whether two resources stand for a common rule of a security group. An `aws_security_group_rule` with several sources
 * is one rule for each, and records none of their IDs. A group cannot have two rules with the same content.
 */
export function sharesRule(a: Typed, b: Typed): boolean {
  if (a.type === b.type) return false;
  const rules = rulesOf(a);
  return rules.length > 0 && rulesOf(b).some((rule) => rules.includes(rule));
}

const protocolNames: Readonly<Record<string, string>> = { all: "-1", 1: "icmp", 6: "tcp", 17: "udp", 58: "icmpv6" };
const protocolsWithPorts = ["icmp", "tcp", "udp", "icmpv6"];

/** The content of each security group rule that a resource stands for. */
function rulesOf({ type, data }: Typed): readonly string[] {
  const isOld = type === "aws_security_group_rule";
  const direction = isOld ? data.type : /^aws_vpc_security_group_(ingress|egress)_rule$/.exec(type)?.[1];
  if (direction === undefined) return [];
  const group = data.security_group_id;
  const written = textAt(data, isOld ? "protocol" : "ip_protocol")?.toLowerCase() ?? "";
  const protocol = protocolNames[written] ?? written;
  const ports = protocolsWithPorts.includes(protocol) ? [data.from_port ?? -1, data.to_port ?? -1] : [];
  const sources = isOld
    ? [data.cidr_blocks, data.ipv6_cidr_blocks, data.prefix_list_ids, data.source_security_group_id, data.self && group]
    : [data.cidr_ipv4, data.cidr_ipv6, data.prefix_list_id, data.referenced_security_group_id];
  // A group may be written with its account in front.
  return stringsIn(sources).map((source) =>
    [group, direction, protocol, ...ports, source.replace(/^\d+\//, "")].join(),
  );
}
