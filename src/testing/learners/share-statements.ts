import { hasServerFault } from './application-oracle.ts';
import type { TOPIC_CARD_STATEMENTS } from './application-statements.ts';
import type { Oracle } from './oracle.ts';
import { hasChanged, shareMemberCount, tracedShare, type TracedShare } from './share-oracle.ts';
import type { Statement } from './statements.ts';

/** The trace does not tell the state of a share partition that no leader has loaded. */
function ifLoaded(oracle: Oracle, groupId: string, key: string, holds: (share: TracedShare) => boolean): boolean {
  const share = tracedShare(oracle, groupId, key);
  return share === null || holds(share);
}

function wasLoaded({ trace }: Oracle, groupId: string, key: string): boolean {
  return trace.some(
    ({ event }) =>
      event.type === 'SharePartitionLoaded' && event.groupId === groupId && `${event.topic}-${event.partition}` === key,
  );
}

function hasMembers(oracle: Oracle, groupId: string, count: string): boolean {
  return hasServerFault(oracle) || shareMemberCount(oracle, groupId) === +count;
}

/** Statements about share groups, by the narrator and in Why?. */
export const SHARE_STATEMENTS: readonly Statement[] = [
  [/Share group (\S+) has (\d+) member/g, ({ oracle }, groupId, count) => hasMembers(oracle, groupId, count)],
  [
    /Offset (\d+)(?: of \S+)? was released by (\S+) in delivery (\d+)/g,
    ({ oracle }, offset, clientId, count) =>
      hasChanged(oracle, +offset, { cause: 'release', clientId, deliveryCount: +count }),
  ],
  [
    /Offset (\d+)(?: of \S+)? was taken back from (\S+): its (\w+)/g,
    ({ oracle }, offset, clientId, what) =>
      hasChanged(oracle, +offset, { cause: what === 'lock' ? 'lockExpired' : 'sessionClosed', clientId }),
  ],
  [
    /Offset (\d+)(?: of \S+)? was archived after (\d+)/g,
    ({ oracle }, offset, count) => hasChanged(oracle, +offset, { state: 'archived', deliveryCount: +count }),
  ],
  [
    /(\S+) (?:lost power|is paused)\. Offset (\d+) is still locked/g,
    ({ oracle }, clientId, offset) =>
      oracle.status(clientId) !== 'running' && hasChanged(oracle, +offset, { state: 'acquired', clientId }),
  ],
  [
    /Why is offset (\d+) of (\S+) (\w+) in share group (\S+)\?/g,
    ({ oracle }, offset, key, state, groupId) =>
      ifLoaded(oracle, groupId, key, ({ records }) => (records.get(+offset)?.state ?? 'available') === state),
  ],
];

export const SHARE_CARD_STATEMENTS: typeof TOPIC_CARD_STATEMENTS = {
  shares: [
    [
      /Start offset (\d+)/g,
      ({ oracle, name, groupId }, offset) =>
        ifLoaded(oracle, groupId, name, ({ startOffset }) => startOffset === +offset),
    ],
    [/No start offset/g, ({ oracle, name, groupId }) => tracedShare(oracle, groupId, name) === null],
    [
      /Offset (\d+)\|(\w+)(?:\|(?!Offset|delivery \d)[^|]+)?(?:\|delivery (\d+))?/g,
      ({ oracle, name, groupId }, offset, state, count = '1') =>
        ifLoaded(oracle, groupId, name, ({ records, startOffset }) => {
          const record = records.get(+offset);
          if (record === undefined) return state === 'Available' && +offset >= startOffset;
          return record.state === state.toLowerCase() && Math.max(1, record.deliveryCount) === +count;
        }),
    ],
    [
      /Offset (\d+)\|Acquired\|([^|]+)(?:\|delivery \d+)?\|(\d+) s/g,
      ({ oracle, name, groupId }, offset, client, seconds) =>
        ifLoaded(oracle, groupId, name, ({ records }) => {
          const record = records.get(+offset);
          return (
            record?.clientId === client && Math.ceil((record.lockedUntilUs - oracle.world.nowUs) / 1e6) === +seconds
          );
        }),
    ],
  ],
  'share-group': [
    [/\|(\d+) members?\|/g, ({ oracle, groupId }, count) => hasMembers(oracle, groupId, count)],
    [
      /(\d+)\| (acknowledged|archived|to do)/g,
      ({ oracle, name, groupId }, count, state) => {
        let sum = 0;
        for (const { key } of oracle.image.partitions.filter(({ topic }) => topic === name)) {
          const share = tracedShare(oracle, groupId, key);
          if (share === null && (hasServerFault(oracle) || wasLoaded(oracle, groupId, key))) return true;
          // An added partition starts at offset 0, so all its records are to do before its leader has loaded it.
          if (share === null) sum += state === 'to do' ? oracle.logs(key).highWatermark : 0;
          else if (state !== 'to do') sum += [...share.records.values()].filter((one) => one.state === state).length;
          else
            for (let offset = oracle.logs(key).highWatermark - 1; offset >= share.startOffset; offset--)
              sum += Number(['available', 'acquired'].includes(share.records.get(offset)?.state ?? 'available'));
        }
        return sum === +count;
      },
    ],
  ],
  'share-member': [
    [
      /Offset (\d+)\|(?:[^|]+\|)?Delivery (\d+) of/g,
      ({ oracle, name, groupId }, offset, count) =>
        hasChanged(oracle, +offset, { groupId, cause: 'fetch', clientId: name, deliveryCount: +count }),
    ],
    [
      /(?:([\w-]+) · )?Offset (\d+)\|.*(Its lock is gone|Lock expires)/g,
      ({ oracle, name, groupId }, key, offset, text) =>
        ifLoaded(oracle, groupId, key ?? 'orders-0', ({ records }) => {
          const record = records.get(+offset);
          return (record?.state === 'acquired' && record.clientId === name) === (text === 'Lock expires');
        }),
    ],
    [/Waiting for a record/g, ({ oracle, name }) => oracle.status(name) === 'running'],
  ],
};
