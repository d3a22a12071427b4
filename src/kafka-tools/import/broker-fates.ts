import type { DescribedPartition, DescribedTopic } from './described-cluster.ts';

/** What must have happened to the brokers for the leaders and ISRs that were described. */
export interface BrokerFates {
  /** They host replicas, lead nothing and are in the ISR of nothing that is led. */
  readonly dead: readonly number[];
  /** They live, and host replicas of partitions without a leader from whose ISR they are missing: they must be away when its last leader goes. */
  readonly awayMeanwhile: readonly number[];
  /** `from` does not reach `to`, and so is in the ISR of nothing that `to` leads. */
  readonly cuts: readonly { readonly from: number; readonly to: number }[];
  /** Partitions, as `orders-0`, whose ISR comes out otherwise. */
  readonly otherwise: readonly { readonly partition: string; readonly isr: readonly number[] }[];
}

interface Row extends DescribedPartition {
  readonly key: string;
}

export function fatesOf(topics: readonly DescribedTopic[]): BrokerFates {
  const rows = topics.flatMap(({ topic, partitions }) =>
    partitions.map((one): Row => ({ ...one, key: `${topic}-${one.partition}` })),
  );
  const led = rows.filter((row) => row.leader !== null);
  const alive = new Set(led.flatMap((row) => [row.leader ?? -1, ...row.isr]));
  const hosts = [...new Set(rows.flatMap((row) => row.replicas))].sort((a, b) => a - b);
  const offline = rows.filter((row) => row.leader === null);
  const cuts = cutsOf(led, alive);
  const isCut = (from: number, to: number): boolean =>
    cuts.some((cut) => (cut.from === from && cut.to === to) || (cut.from === to && cut.to === from));
  const missing = (row: Row): number[] => row.replicas.filter((id) => !row.isr.includes(id) && alive.has(id));
  return {
    dead: hosts.filter((id) => !alive.has(id)),
    awayMeanwhile: hosts.filter((id) => alive.has(id) && offline.some((row) => missing(row).includes(id))),
    cuts,
    otherwise: led
      .filter((row) => missing(row).some((id) => !isCut(id, row.leader ?? -1)))
      .map((row) => ({ partition: row.key, isr: row.isr })),
  };
}

/** A cable explains a replica that is missing when it explains all that runs over it. */
function cutsOf(led: readonly Row[], alive: ReadonlySet<number>): { from: number; to: number }[] {
  const pairs = new Map<string, { from: number; to: number }>();
  for (const { leader, replicas, isr } of led)
    for (const from of replicas)
      if (leader !== null && alive.has(from) && !isr.includes(from))
        pairs.set(`${from} ${leader}`, { from, to: leader });
  const isInSync = (follower: number, leader: number): boolean =>
    led.some((row) => row.leader === leader && row.isr.includes(follower));
  return [...pairs.values()]
    .filter(({ from, to }) => !isInSync(from, to) && !isInSync(to, from))
    .sort((a, b) => a.from - b.from || a.to - b.to);
}
