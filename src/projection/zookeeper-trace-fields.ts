/** The part of `TRACE_FIELDS` for ZooKeeper servers. */
export const ZOOKEEPER_TRACE_FIELDS = {
  ZooKeeperLooking: { server: 'number', round: 'number' },
  ZooKeeperVoted: {
    server: 'number',
    forServer: 'number',
    round: 'number',
    epoch: 'number',
    zxid: 'number',
    ownEpoch: 'number',
    ownZxid: 'number',
  },
  ZooKeeperLeaderEstablished: {
    server: 'number',
    epoch: 'number',
    followers: 'numbers',
    zxid: 'number',
    digest: 'number',
  },
  ZooKeeperFollowing: { server: 'number', leader: 'number', epoch: 'number', zxid: 'number', digest: 'number' },
  ZooKeeperQuorumLost: { server: 'number' },
  ZooKeeperDiskRefused: { server: 'number', path: 'text', error: ['EIO', 'ENOSPC'] },
  ZooKeeperTransactionApplied: {
    server: 'number',
    zxid: 'number',
    kind: 'text',
    path: 'text',
    digest: 'number',
    changes: 'structure',
  },
  ZooKeeperSessionCreated: { server: 'number', sessionId: 'text', timeoutMs: 'number' },
  ZooKeeperSessionExpiring: { server: 'number', sessionId: 'text' },
  ZooKeeperSessionClosed: { server: 'number', sessionId: 'text', expired: 'flag', ephemerals: 'texts' },
} as const;
