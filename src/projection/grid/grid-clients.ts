import type { HostName } from '../../engine/kernel/units.ts';
import { highWatermarkOf } from '../committed.ts';
import { readersOf, type Member, type Reader } from '../lanes/readers.ts';
import { shareReadersOf } from '../lanes/share-readers.ts';
import { memoize } from '../memoize.ts';
import { shareLagOf } from '../share-groups-view.ts';
import type { PartitionKey, ProcessView, View } from '../view.ts';
import type { GridTopic } from './grid-view.ts';

export interface GridProducer {
  readonly host: HostName;
  readonly name: string;
  /** Null for a real client that has produced nothing yet. */
  readonly topic: string | null;
  /** Null for a real client, whose process the page does not see. */
  readonly process: ProcessView | null;
  /** The records that it holds back while a broker that it needs is down or out of reach. */
  readonly bufferedCount: number;
  /** The records that it has given up on. */
  readonly failedCount: number;
}

/** A group, or a consumer without one. */
export interface GridReader {
  readonly id: string;
  readonly kind: 'group' | 'shareGroup' | 'processor' | 'consumer' | 'external';
  readonly topics: readonly string[];
  readonly state: Reader['state'];
  /** Null if it is unknown. */
  readonly lag: number | null;
  readonly members: readonly GridMember[];
}

export interface GridMember extends Pick<Member, 'host' | 'name' | 'status'> {
  readonly keys: readonly PartitionKey[];
}

/** A producer with fewer unsent records than this is only filling its next batch. */
const MIN_BACKLOG = 10;

/** Returns the producers of the shown topics, and those whose topic does not exist. */
export const gridProducersOf = memoize((topics: readonly GridTopic[], view: View): readonly GridProducer[] => {
  const isHidden = (name: string | null): boolean =>
    view.topics.some(({ topic }) => topic === name) && !topics.some(({ topic }) => topic === name);
  return [
    ...view.producers.map(({ host, name, topic, process, waitingRecordCount, waitsFor, failedCount }) => {
      const isHeld = waitsFor.length > 0 || waitingRecordCount >= MIN_BACKLOG;
      return { host, name, topic, process, bufferedCount: isHeld ? waitingRecordCount : 0, failedCount };
    }),
    ...view.externals
      .filter(({ side, produced }) => side === 'producer' || produced !== null)
      .map(({ host, name, produced }) => ({
        host,
        name,
        topic: produced?.topic ?? null,
        process: null,
        bufferedCount: 0,
        failedCount: 0,
      })),
  ].filter(({ topic }) => !isHidden(topic));
});

/** Returns the readers of the shown topics, and those whose topic does not exist. */
export const gridReadersOf = memoize((topics: readonly GridTopic[], view: View): readonly GridReader[] => {
  const missing = view.consumers.flatMap(({ topic }) =>
    view.topics.some((one) => one.topic === topic) ? [] : [topic],
  );
  const readers = new Map<string, GridReader>();
  for (const topic of new Set([...topics.map((one) => one.topic), ...missing]))
    for (const reader of [...readersOf(view, topic), ...shareReadersOf(view, topic)]) {
      const name = `${reader.isGroup} ${reader.id}`;
      const known = readers.get(name) ?? gridReaderOf(view, reader);
      readers.set(name, { ...known, topics: [...known.topics, topic] });
    }
  const listed = [...readers.values()].flatMap(({ members }) => members.map(({ host }) => host));
  const others = view.externals.flatMap(({ host, name, side, fetched }): GridReader[] => {
    if (listed.includes(host) || (side !== 'consumer' && fetched === null)) return [];
    const members = [{ host, name, status: 'reading' as const, keys: [] }];
    return [
      {
        id: name,
        kind: 'external',
        topics: fetched === null ? [] : [fetched.topic],
        state: 'stable',
        lag: null,
        members,
      },
    ];
  });
  return [...readers.values(), ...others];
});

function gridReaderOf(view: View, reader: Reader): GridReader {
  const { id, isGroup, share, state, members } = reader;
  const isProcessor = view.consumers.some(({ group, processor }) => group === id && processor !== undefined);
  return {
    id,
    kind: share !== undefined ? 'shareGroup' : !isGroup ? 'consumer' : isProcessor ? 'processor' : 'group',
    topics: [],
    state: isGroup ? state : 'stable',
    lag: lagOf(view, reader),
    members: members.map(({ host, name, status, partitions }) => ({
      host,
      name,
      status,
      keys: partitions.map(({ key }) => key),
    })),
  };
}

/** A partition's lag counts from its consumer's position, and without one from the group's committed offset. */
function lagOf(view: View, { share, members, committed }: Reader): number | null {
  const lags = new Map<PartitionKey, number | null>([
    ...committed.map(({ key, offset }) => [key, Math.max(0, highWatermarkOf(view, key) - offset)] as const),
    ...(share?.partitions ?? []).map((row) => [row.key, shareLagOf(row, highWatermarkOf(view, row.key))] as const),
    ...members.flatMap(({ partitions }) =>
      partitions.flatMap(({ key, lag }) => (lag === null ? [] : [[key, lag] as const])),
    ),
  ]);
  const known = [...lags.values()].filter((lag) => lag !== null);
  return known.length === 0 ? null : known.reduce((sum, lag) => sum + lag);
}
