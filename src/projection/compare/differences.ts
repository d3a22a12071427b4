import type { BrokerId, LeaderEpoch, Offset } from '../../engine/kernel/units.ts';
import type { LossView, PartitionKey, PartitionView, ProcessView, View } from '../view.ts';
import { brokerHost } from '../../engine/metadata/hosts.ts';

/** A difference between the current branch (`here`) and the compared branch (`there`). */
export type Difference =
  | {
      readonly type: 'process';
      readonly host: string;
      readonly here: ProcessView | null;
      readonly there: ProcessView | null;
    }
  | { readonly type: 'controller'; readonly here: BrokerId | null; readonly there: BrokerId | null }
  | { readonly type: 'leader'; readonly key: PartitionKey; readonly here: Leadership; readonly there: Leadership }
  | {
      readonly type: 'isr';
      readonly key: PartitionKey;
      readonly here: readonly BrokerId[];
      readonly there: readonly BrokerId[];
    }
  | { readonly type: 'highWatermark'; readonly key: PartitionKey; readonly here: Offset; readonly there: Offset }
  /** Acknowledged records from this offset on were lost in only one of the branches. */
  | {
      readonly type: 'lost';
      readonly key: PartitionKey;
      readonly fromOffset: Offset;
      readonly where: 'here' | 'there';
    };

export interface Leadership {
  /** -1 or null if there is no leader. */
  readonly leader: BrokerId | null;
  readonly leaderEpoch: LeaderEpoch;
}

/** Returns the differences between two branches at the same simulated time, most important first. */
export function differencesOf(here: View, there: View): Difference[] {
  return [
    ...processDifferences(here, there),
    ...lossDifferences(here, there),
    ...controllerDifferences(here, there),
    ...here.partitions.flatMap((part) => partitionDifferences(part, here, there)),
  ];
}

/** Returns the hosts to highlight on the stage for these differences. */
export function hostsThatDiffer(differences: readonly Difference[]): ReadonlySet<string> {
  const hosts = new Set<string>();
  for (const one of differences) {
    if (one.type === 'process') hosts.add(one.host);
    else if (one.type === 'leader') for (const { leader } of [one.here, one.there]) hosts.add(brokerHost(leader ?? -1));
    else if (one.type === 'isr')
      for (const id of [...one.here, ...one.there])
        if (one.here.includes(id) !== one.there.includes(id)) hosts.add(brokerHost(id));
  }
  return hosts;
}

function processDifferences(here: View, there: View): Difference[] {
  const machines = (view: View): readonly { readonly host: string; readonly process: ProcessView }[] => [
    ...view.brokers,
    ...view.quorum.servers,
    ...view.producers,
    ...view.consumers,
  ];
  const [own, other] = [machines(here), machines(there)];
  const hosts = new Set([...own, ...other].map((one) => one.host));
  return [...hosts].flatMap((host) => {
    const [a, b] = [own, other].map((list) => list.find((one) => one.host === host)?.process ?? null);
    return a === b || a === undefined || b === undefined ? [] : [{ type: 'process', host, here: a, there: b }];
  });
}

function lossDifferences({ losses: here }: View, { losses: there }: View): Difference[] {
  const only = (own: readonly LossView[], other: readonly LossView[], where: 'here' | 'there'): Difference[] =>
    own
      .filter(
        (loss) =>
          !other.some(
            (one) => one.key === loss.key && one.fromOffset === loss.fromOffset && one.recordCount >= loss.recordCount,
          ),
      )
      .map((loss) => ({ type: 'lost', key: loss.key, fromOffset: loss.fromOffset, where }));
  return [...only(here, there, 'here'), ...only(there, here, 'there')];
}

function controllerDifferences({ metadata: here }: View, { metadata: there }: View): Difference[] {
  return here.controller === there.controller
    ? []
    : [{ type: 'controller', here: here.controller, there: there.controller }];
}

function partitionDifferences(part: PartitionView, here: View, there: View): Difference[] {
  const other = there.partitions.find((one) => one.key === part.key);
  if (other === undefined || part.topic.startsWith('__')) return [];
  const { key } = part;
  const found: Difference[] = [];
  if (part.leader !== other.leader) found.push({ type: 'leader', key, here: part, there: other });
  if (part.isr.slice().sort(ascending).join() !== other.isr.slice().sort(ascending).join())
    found.push({ type: 'isr', key, here: part.isr, there: other.isr });
  const [own, others] = [highWatermarkOf(here, part), highWatermarkOf(there, other)];
  if (own !== others) found.push({ type: 'highWatermark', key, here: own, there: others });
  return found;
}

function highWatermarkOf(view: View, { key, leader }: PartitionView): Offset {
  const replicas = view.brokers.flatMap((broker) =>
    broker.replicas.filter((one) => one.key === key).map((replica) => ({ id: broker.brokerId, replica })),
  );
  const leading = replicas.find((one) => one.id === leader);
  return leading?.replica.highWatermark ?? replicas.reduce((max, one) => Math.max(max, one.replica.highWatermark), 0);
}

function ascending(a: number, b: number): number {
  return a - b;
}
