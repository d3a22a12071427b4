import { isInternalTopic, type DescribedCluster, type DescribedPartition } from './described-cluster.ts';

/** The broker failures that would explain the described leaders and ISRs. */
export interface InferredFailures {
  /** Brokers that host replicas but lead nothing and are in no ISR of a partition with a leader. */
  readonly dead: readonly number[];
  /** The dead brokers that were the last leader of an offline partition, in groups that fail one after another. */
  readonly lastLeaders: readonly (readonly number[])[];
  /**
   * Live brokers that host a replica of an offline partition but are not in its ISR. They must be down when its last
   * leader fails.
   */
  readonly temporarilyDown: readonly number[];
  /** Network cuts. `from` cannot reach `to`, so it is in no ISR of the partitions that `to` leads. */
  readonly cuts: readonly { readonly from: number; readonly to: number }[];
  /** The partitions whose ISR will differ from the described one. */
  readonly otherIsr: readonly Row[];
  /** The offline partitions that will have a leader. */
  readonly notOffline: readonly Row[];
}

export interface Row extends DescribedPartition {
  readonly topic: string;
}

export function inferFailures({ topics, liveBrokers }: DescribedCluster): InferredFailures {
  const all = topics.flatMap(({ topic, partitions }) => partitions.map((one): Row => ({ ...one, topic })));
  const hosts = [...new Set(all.flatMap((row) => row.replicas))].sort((a, b) => a - b);
  const alive = new Set([
    ...liveBrokers,
    ...all.flatMap((row) => (row.leader === null ? [] : [row.leader, ...row.isr])),
  ]);
  // Some broker answered the tool. Only the last leaders of the offline partitions must be down.
  if (alive.size === 0) {
    const down = new Set(all.flatMap(({ isr, replicas }) => (isr.length > 0 ? isr : replicas.slice(0, 1))));
    for (const id of hosts) if (!down.has(id)) alive.add(id);
  }
  // Internal topics show which brokers run, but Kafka places them itself.
  const rows = all.filter((row) => !isInternalTopic(row.topic));
  const led = rows.filter((row) => row.leader !== null);
  const leaderless = rows.filter((row) => row.leader === null);
  const offline = leaderless.filter((row) => !alive.has(lastLeaderOf(row, alive)));
  const lastLeaders = orderLastLeaders(offline, alive);
  const turnOf = (id: number): number => lastLeaders.findIndex((group) => group.includes(id));
  const cuts = inferCuts(led, alive);
  const isCut = (from: number, to: number): boolean =>
    cuts.some((cut) => (cut.from === from && cut.to === to) || (cut.from === to && cut.to === from));
  const missing = (row: Row): number[] => row.replicas.filter((id) => !row.isr.includes(id) && alive.has(id));
  const endsWithItsIsr = ({ replicas, isr: [last, ...others] }: Row): boolean =>
    last !== undefined && others.length === 0 && replicas.every((id) => id === last || turnOf(id) < turnOf(last));
  return {
    dead: hosts.filter((id) => !alive.has(id)),
    lastLeaders,
    temporarilyDown: hosts.filter((id) => alive.has(id) && offline.some((row) => row.replicas.includes(id))),
    cuts,
    otherIsr: [
      ...led.filter((row) => missing(row).some((id) => !isCut(id, row.leader ?? -1))),
      ...offline.filter((row) => !endsWithItsIsr(row)),
    ],
    notOffline: leaderless.filter((row) => alive.has(lastLeaderOf(row, alive))),
  };
}

/** Returns the broker that an offline partition most likely lost last. It is alive only if no dead broker fits. */
function lastLeaderOf({ isr, replicas }: Row, alive: ReadonlySet<number>): number {
  const candidates = isr.length > 0 ? isr : replicas;
  return candidates.find((id) => !alive.has(id)) ?? candidates[0] ?? -1;
}

/** Orders the failures so that the last leader of each offline partition outlives its other replicas, where possible. */
function orderLastLeaders(offline: readonly Row[], alive: ReadonlySet<number>): number[][] {
  const groups: number[][] = [];
  const waiting = new Set(offline.map((row) => lastLeaderOf(row, alive)));
  const mustWait = (id: number): boolean =>
    offline.some(
      (row) => lastLeaderOf(row, alive) === id && row.replicas.some((one) => one !== id && waiting.has(one)),
    );
  while (waiting.size > 0) {
    const free = [...waiting].filter((id) => !mustWait(id));
    const group = free.length > 0 ? free : [...waiting].slice(0, 1);
    for (const id of group) waiting.delete(id);
    groups.push(group);
  }
  return groups;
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
