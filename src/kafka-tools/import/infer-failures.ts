import type { DescribedPartition, DescribedTopic } from './described-cluster.ts';

/** The broker failures that would explain the described leaders and ISRs. */
export interface InferredFailures {
  /** Brokers that host replicas but lead nothing and are in no ISR of a partition with a leader. */
  readonly dead: readonly number[];
  /**
   * Live brokers that host a replica of an offline partition but are not in its ISR. They must be down when its last
   * leader fails.
   */
  readonly temporarilyDown: readonly number[];
  /** Network cuts. `from` cannot reach `to`, so it is in no ISR of the partitions that `to` leads. */
  readonly cuts: readonly { readonly from: number; readonly to: number }[];
  /** Partitions, such as `orders-0`, whose ISR will differ from the described one. */
  readonly otherwise: readonly { readonly partition: string; readonly isr: readonly number[] }[];
}

interface Row extends DescribedPartition {
  readonly key: string;
}

export function inferFailures(topics: readonly DescribedTopic[]): InferredFailures {
  const rows = topics.flatMap(({ topic, partitions }) =>
    partitions.map((one): Row => ({ ...one, key: `${topic}-${one.partition}` })),
  );
  const led = rows.filter((row) => row.leader !== null);
  const alive = new Set(led.flatMap((row) => [row.leader ?? -1, ...row.isr]));
  const hosts = [...new Set(rows.flatMap((row) => row.replicas))].sort((a, b) => a - b);
  const offline = rows.filter((row) => row.leader === null);
  const cuts = inferCuts(led, alive);
  const isCut = (from: number, to: number): boolean =>
    cuts.some((cut) => (cut.from === from && cut.to === to) || (cut.from === to && cut.to === from));
  const missing = (row: Row): number[] => row.replicas.filter((id) => !row.isr.includes(id) && alive.has(id));
  return {
    dead: hosts.filter((id) => !alive.has(id)),
    temporarilyDown: hosts.filter((id) => alive.has(id) && offline.some((row) => missing(row).includes(id))),
    cuts,
    otherwise: led
      .filter((row) => missing(row).some((id) => !isCut(id, row.leader ?? -1)))
      .map((row) => ({ partition: row.key, isr: row.isr })),
  };
}

/**
 * Infers network cuts. A cut explains a missing replica only if that follower is out of sync for every partition with
 * the same leader.
 */
function inferCuts(led: readonly Row[], alive: ReadonlySet<number>): { from: number; to: number }[] {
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
