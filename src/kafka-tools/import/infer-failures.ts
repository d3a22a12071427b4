import {
  isInternalTopic,
  type DescribedCluster,
  type DescribedPartition,
  type DescribedTopic,
} from './described-cluster.ts';

/** The broker failures that would explain the described leaders and ISRs. */
export interface InferredFailures {
  /** Brokers that host replicas but lead nothing and are in no ISR of a partition with a leader. */
  readonly dead: readonly number[];
  /** The dead brokers that are the last leader of an offline partition or in an ELR, in groups that fail one after another. */
  readonly lastToFail: readonly (readonly number[])[];
  /**
   * Live brokers that host a replica of an offline partition but cannot lead it. They must be down when its last
   * leader fails.
   */
  readonly temporarilyDown: readonly number[];
  /** Network cuts. `from` cannot reach `to`, so it is in no ISR of the partitions that `to` leads. */
  readonly cuts: readonly { readonly from: number; readonly to: number }[];
  /** The partitions whose ISR will differ from the described one. */
  readonly otherIsr: readonly Row[];
  /** The partitions whose ELR may differ from the described one. */
  readonly otherElr: readonly Row[];
  /** The offline partitions that will have a leader. */
  readonly notOffline: readonly Row[];
}

export interface Row extends DescribedPartition {
  readonly topic: string;
  readonly minIsr: number;
}

export function rowsOf({ topic, configs, partitions }: DescribedTopic): readonly Row[] {
  return partitions.map((one) => ({ ...one, topic, minIsr: Number(configs['min.insync.replicas'] ?? 1) }));
}

export function inferFailures({ topics, liveBrokers }: DescribedCluster): InferredFailures {
  const all = topics.flatMap(rowsOf);
  const hosts = [...new Set(all.flatMap((row) => row.replicas))].sort((a, b) => a - b);
  const alive = new Set([
    ...liveBrokers,
    ...all.flatMap((row) => (row.leader === null ? [] : [row.leader, ...row.isr])),
  ]);
  // Some broker answered the tool. Only the last leaders of the offline partitions must be down.
  if (alive.size === 0) {
    const down = new Set(
      all.flatMap((row) => (electableOf(row).length > 0 ? electableOf(row) : row.replicas.slice(0, 1))),
    );
    for (const id of hosts) if (!down.has(id)) alive.add(id);
  }
  // Internal topics show which brokers run, but Kafka places them itself.
  const rows = all.filter((row) => !isInternalTopic(row.topic));
  const led = rows.filter((row) => row.leader !== null);
  const leaderless = rows.filter((row) => row.leader === null);
  const offline = leaderless.filter((row) => !alive.has(lastLeaderOf(row, alive)));
  const lastToFail = orderFailures([...offline, ...led.filter(({ elr = [] }) => elr.length > 0)], alive);
  const turnOf = (id: number): number => lastToFail.findIndex((group) => group.includes(id));
  const cuts = inferCuts(led, alive);
  const isCut = (from: number, to: number): boolean =>
    cuts.some((cut) => (cut.from === from && cut.to === to) || (cut.from === to && cut.to === from));
  const missing = (row: Row): number[] => row.replicas.filter((id) => !row.isr.includes(id) && alive.has(id));
  const endsWithItsIsr = ({ replicas, isr: [last, ...others] }: Row): boolean =>
    last !== undefined && others.length === 0 && replicas.every((id) => id === last || turnOf(id) < turnOf(last));
  // A replica joins the ELR if the ISR is below its minimum once the replica has left. Links are cut last.
  const endsWithItsElr = (row: Row): boolean => {
    const { replicas, isr, elr, lastKnownElr = [], leader } = row;
    if (elr === undefined) return true;
    const leftAt = (id: number): number => (alive.has(id) && leader !== null ? lastToFail.length : turnOf(id));
    const others = replicas.filter((id) => !isr.includes(id) && !elr.includes(id));
    return (
      elr.length === Math.max(0, Math.min(row.minIsr, replicas.length) - (leader === null ? 0 : isr.length)) &&
      elr.every((id) => others.every((other) => leftAt(other) < leftAt(id))) &&
      (leader !== null || elr.every((id) => lastKnownElr.includes(id) || leftAt(id) < leftAt(lastKnownElr[0] ?? -1)))
    );
  };
  return {
    dead: hosts.filter((id) => !alive.has(id)),
    lastToFail,
    temporarilyDown: hosts.filter((id) => alive.has(id) && offline.some((row) => row.replicas.includes(id))),
    cuts,
    otherIsr: [
      ...led.filter((row) => missing(row).some((id) => !isCut(id, row.leader ?? -1))),
      ...offline.filter((row) => (row.elr === undefined ? !endsWithItsIsr(row) : row.isr.length > 0)),
    ],
    otherElr: [...led, ...offline].filter((row) => !endsWithItsElr(row)),
    notOffline: leaderless.filter((row) => alive.has(lastLeaderOf(row, alive))),
  };
}

/** Returns the brokers that could lead an offline partition without an unclean election, with its last leader first. */
function electableOf({ isr, elr = [], lastKnownElr = [] }: Row): readonly number[] {
  if (isr.length > 0) return isr;
  return elr.length > 0
    ? elr.toSorted((a, b) => Number(lastKnownElr.includes(b)) - Number(lastKnownElr.includes(a)))
    : lastKnownElr;
}

/** Returns the broker that an offline partition most likely lost last. It is alive only if no dead broker fits. */
function lastLeaderOf(row: Row, alive: ReadonlySet<number>): number {
  const candidates = electableOf(row).length > 0 ? electableOf(row) : row.replicas;
  return candidates.find((id) => !alive.has(id)) ?? candidates[0] ?? -1;
}

/**
 * Orders the failures so that, where possible, each partition loses its ELR after its other replicas, and its last leader
 * after its ELR.
 */
function orderFailures(rows: readonly Row[], alive: ReadonlySet<number>): number[][] {
  const groups: number[][] = [];
  const lastOf = (row: Row): readonly number[] => (row.leader === null ? [lastLeaderOf(row, alive)] : []);
  const rankOf = (row: Row, id: number): number =>
    lastOf(row).includes(id) ? 2 : Number(row.elr?.includes(id) === true);
  const waiting = new Set(rows.flatMap((row) => [...lastOf(row), ...(row.elr ?? [])]).filter((id) => !alive.has(id)));
  const mustWait = (id: number): boolean =>
    rows.some((row) => row.replicas.some((one) => waiting.has(one) && rankOf(row, one) < rankOf(row, id)));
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
