import type { ShopConfig } from './shop-configs.ts';

/** Returns whether a config's value guarantees as much as the value after the intended repair. */
type Rule = (value: string, intended: string) => boolean;

/** A value beyond `enough` is as good as any higher one. A negative value means no limit. */
function atLeast(enough = Infinity): Rule {
  const amountOf = (value: string): number => Math.min(Number(value) < 0 ? Infinity : Number(value), enough);
  return (value, intended) => amountOf(value) >= amountOf(intended);
}

/** A value up to `enough` is as good as any lower one. */
function atMost(enough: number): Rule {
  return (value, intended) => Number(value) <= Math.max(Number(intended), enough);
}

function oneOf(...safe: readonly string[]): Rule {
  return (value, intended) => value === intended || safe.includes(value);
}

const UNCHANGED = oneOf();

/** The configs that decide a guarantee. */
const RULES = {
  'eligible.leader.replicas.version': atLeast(),
  'min.insync.replicas': atLeast(),
  'unclean.leader.election.enable': oneOf('false'),
  // This is the producer's default batch.size.
  'max.message.bytes': atLeast(16_384),
  'retention.ms': atLeast(),
  'retention.bytes': atLeast(),
  'cleanup.policy': UNCHANGED,
  acks: (value, intended) => value === 'all' || (intended !== 'all' && Number(value) >= Number(intended)),
  'enable.idempotence': oneOf('true'),
  retries: atLeast(),
  'delivery.timeout.ms': atLeast(),
  'partitioner.class': UNCHANGED,
  'partitioner.ignore.keys': UNCHANGED,
  // With `none`, the consumer throws instead of skipping orders.
  'auto.offset.reset': oneOf('earliest', 'none'),
  'enable.auto.commit': UNCHANGED,
  'auto.commit.interval.ms': atMost(30_000),
  'session.timeout.ms': atMost(120_000),
  'max.poll.interval.ms': atMost(900_000),
} as const satisfies Readonly<Record<string, Rule>>;

export type GuaranteeConfig = keyof typeof RULES;

/** The configs that tune speed or timing. What they can break shows in the stress test, or in the guarantee of replication's rate. */
const TUNING = [
  /^(segment|index|flush|compression|fetch|metadata|reconnect|retry|socket)\./,
  /^(leader|follower)\.replication\.throttled\./,
  /^(batch\.size|linger\.ms|buffer\.memory|max\.block\.ms|max\.request\.size|max\.in\.flight\..*)$/,
  /^(request\.timeout\.ms|default\.api\.timeout\.ms|heartbeat\.interval\.ms|max\.poll\.records|max\.partition\.fetch\.bytes)$/,
  /^(group\.(protocol|remote\.assignor|instance\.id)|partition\.assignment\.strategy|client\.rack|isolation\.level)$/,
  /^(num\..*|background\.threads|partitioner\.(adaptive|availability)\..*|allow\.auto\.create\.topics)$/,
];

/** A config whose value guarantees less than after the intended repair. */
export interface WeakerConfig extends ShopConfig {
  readonly kind: 'config';
  readonly name: GuaranteeConfig;
  readonly intendedValue: string;
}

/** A config that the learner has changed, and whose effect no check can judge. */
export interface UnknownConfig extends ShopConfig {
  readonly kind: 'config';
}

/** Sorts every config that differs from the intended shop's. One that has no rule and is no tuning is never taken for harmless. */
export function compareConfigs(
  left: readonly ShopConfig[],
  intended: readonly ShopConfig[],
): { readonly weaker: readonly WeakerConfig[]; readonly unknown: readonly UnknownConfig[] } {
  const weaker: WeakerConfig[] = [];
  const unknown: UnknownConfig[] = [];
  for (const config of left) {
    const { subject, name, value } = config;
    const values = intended.flatMap((other) => (other.subject === subject && other.name === name ? other.value : []));
    const [intendedValue] = values;
    if (values.includes(value) || TUNING.some((pattern) => pattern.test(name))) continue;
    if (!hasRule(name) || intendedValue === undefined) unknown.push({ kind: 'config', ...config });
    else if (!RULES[name](value, intendedValue)) weaker.push({ kind: 'config', ...config, name, intendedValue });
  }
  return { weaker, unknown };
}

function hasRule(name: string): name is GuaranteeConfig {
  return Object.hasOwn(RULES, name);
}
