import type { Invariant } from './invariant.ts';
import { trimOldest } from './trim.ts';

/**
 * Checks that each ZooKeeper epoch has one leader with a quorum and all earlier commits, and that a committed
 * transaction gives the same tree on every server, even after restoring a snapshot or log. No server votes for one
 * with an older history.
 */
export function zooKeeperAgreement(): Invariant {
  /** The tree digest after each committed zxid, and the server that first reported it. */
  const digests = new Map<number, { readonly digest: number; readonly server: number }>();
  const leaders = new Map<number, number>();
  const servers = new Set<number>();
  let lastZxid = 0;
  return {
    id: 'zookeeper-agreement',
    events: [
      'ZooKeeperLooking',
      'ZooKeeperVoted',
      'ZooKeeperTransactionApplied',
      'ZooKeeperFollowing',
      'ZooKeeperLeaderEstablished',
    ],
    trim: () => trimOldest(digests),
    onTrace(record, checkerState) {
      const { event } = record;
      const fail = (detail: string): void => {
        checkerState.violations.push({ invariant: 'zookeeper-agreement', at: record.id, detail });
      };
      const agree = ({
        zxid,
        digest,
        server,
      }: {
        readonly zxid: number;
        readonly digest: number;
        readonly server: number;
      }): void => {
        const known = digests.get(zxid);
        if (known === undefined) digests.set(zxid, { digest, server });
        else if (known.digest !== digest)
          fail(`servers ${known.server} and ${server} have different trees at zxid 0x${zxid.toString(16)}`);
        lastZxid = Math.max(lastZxid, zxid);
      };
      switch (event.type) {
        case 'ZooKeeperLooking':
          servers.add(event.server);
          return;
        case 'ZooKeeperVoted':
          if (event.epoch < event.ownEpoch || (event.epoch === event.ownEpoch && event.zxid < event.ownZxid))
            fail(`server ${event.server} voted for ${event.forServer}, whose history is behind its own`);
          return;
        case 'ZooKeeperTransactionApplied':
        case 'ZooKeeperFollowing':
          return agree(event);
        case 'ZooKeeperLeaderEstablished': {
          const known = leaders.get(event.epoch);
          if (known !== undefined && known !== event.server)
            fail(`servers ${known} and ${event.server} both lead ZooKeeper epoch ${event.epoch}`);
          leaders.set(event.epoch, event.server);
          if (2 * (event.followers.length + 1) <= servers.size)
            fail(`server ${event.server} of ${servers.size} leads with followers ${event.followers.join(' ')}`);
          if (event.zxid < lastZxid)
            fail(
              `server ${event.server} leads with zxid 0x${event.zxid.toString(16)}, 0x${lastZxid.toString(16)} is committed`,
            );
          return agree(event);
        }
        default:
          return;
      }
    },
  };
}
