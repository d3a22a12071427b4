import type { Invariant } from './invariant.ts';

/** The number of zxids in one epoch. */
const EPOCH_SPAN = 4294967296;

interface KnownZnode {
  readonly version: number;
  readonly owner: string | null;
}

/**
 * Checks the znode rules. An ephemeral znode lives exactly as long as its session, which a committed transaction ends.
 * A session expires only under a leader of that epoch. The controller znode has one owner, and each owner increments
 * the controller epoch. A version counts the changes since creation.
 */
export function znodesKeepTheirRules(): Invariant {
  const znodes = new Map<string, KnownZnode>();
  /** The znodes owned by each session, or null once it is closed. */
  const sessions = new Map<string, Set<string> | null>();
  const leaderEpochs = new Set<number>();
  let lastZxid = 0;
  return {
    id: 'znodes-keep-their-rules',
    events: [
      'ZooKeeperLeaderEstablished',
      'ZooKeeperTransactionApplied',
      'ZooKeeperSessionClosed',
      'ControllerElected',
    ],
    onTrace(record, checkerState) {
      const { event } = record;
      const fail = (detail: string): void => {
        checkerState.violations.push({ invariant: 'znodes-keep-their-rules', at: record.id, detail });
      };
      const forget = (path: string): void => {
        const owner = znodes.get(path)?.owner ?? null;
        if (owner !== null) sessions.get(owner)?.delete(path);
        znodes.delete(path);
      };
      switch (event.type) {
        case 'ZooKeeperLeaderEstablished':
          leaderEpochs.add(event.epoch);
          // A new leader may start with transactions that no server has applied, so their changes are unknown.
          if (event.zxid > lastZxid) {
            znodes.clear();
            sessions.clear();
          }
          lastZxid = Math.max(lastZxid, event.zxid);
          return;
        case 'ZooKeeperTransactionApplied': {
          // Every server applies the transaction, so check only the first.
          if (event.zxid <= lastZxid) return;
          lastZxid = event.zxid;
          for (const { event: what, path, version, owner } of event.changes) {
            const known = znodes.get(path);
            if (what === 'created' && known !== undefined) fail(`${path} is created and was there`);
            if (what === 'dataChanged' && known !== undefined && version !== known.version + 1)
              fail(`${path} went from version ${known.version} to ${version}`);
            forget(path);
            if (what === 'deleted') continue;
            znodes.set(path, { version, owner });
            if (owner === null) continue;
            const owned = sessions.get(owner);
            if (owned === null) fail(`${path} belongs to session ${owner}, which is over`);
            else if (owned === undefined) sessions.set(owner, new Set([path]));
            else owned.add(path);
          }
          const isElection = event.changes.some(
            (change) => change.path === '/controller_epoch' && change.event === 'dataChanged',
          );
          if (
            isElection &&
            !event.changes.some((change) => change.path === '/controller' && change.event === 'created')
          )
            fail('/controller_epoch rises without a new /controller');
          return;
        }
        case 'ZooKeeperSessionClosed': {
          const owned = sessions.get(event.sessionId);
          if (owned !== undefined && owned !== null && owned.size > 0)
            fail(`session ${event.sessionId} is over, ${[...owned].join(' ')} is not`);
          sessions.set(event.sessionId, null);
          if (event.expired && !leaderEpochs.has(Math.floor(lastZxid / EPOCH_SPAN)))
            fail(`session ${event.sessionId} expires without a leader`);
          return;
        }
        case 'ControllerElected': {
          const epoch = znodes.get('/controller_epoch');
          if (epoch !== undefined && event.controllerEpoch > epoch.version)
            fail(`controller epoch ${event.controllerEpoch} is not in ZooKeeper, which has ${epoch.version}`);
          return;
        }
        default:
          return;
      }
    },
  };
}
