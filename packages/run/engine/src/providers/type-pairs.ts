// Resource types that manage the same remote objects. These are facts about providers: nothing here is guessed.

export interface TypePair {
  readonly oldType: string;
  readonly newType: string;
  /** The attribute of the old type that holds the new type's `id`, which also imports it. An empty one names nothing. */
  readonly idAttribute: string;
  /** If the old type has several successors: the values that its objects have when they belong to this one. */
  readonly when?: Readonly<Record<string, string>>;
}

export const typePairs: readonly TypePair[] = [
  ...["ingress", "egress"].map((type) => ({
    oldType: "aws_security_group_rule",
    newType: `aws_vpc_security_group_${type}_rule`,
    idAttribute: "security_group_rule_id",
    when: { type },
  })),
];
