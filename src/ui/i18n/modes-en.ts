import type { ModeStrings, StringsByMode } from './mode-strings.ts';

function legacy(release: string): ModeStrings['legacy'] {
  return {
    title: `Differences from Kafka ${release}`,
    note: `This scenario uses behavior that differs from Kafka ${release}.`,
    replay: `Replay with Kafka ${release} behavior`,
  };
}

export const modesEn: StringsByMode = {
  kraft: {
    source: 'A model of Apache Kafka 4.4 with KRaft',
    servers: 'Controllers',
    eachServer: 'each controller',
    roles: { leading: 'active', following: 'standby', looking: 'electing', none: 'down' },
    controllerFact: (id, epoch) => `${id}, epoch ${epoch}`,
    session: {
      expired: 'fenced',
      cut: 'link cut',
      cutExpired: 'link cut, fenced',
      lost: 'no heartbeats',
      none: 'fenced',
      connecting: 'connecting',
    },
    sessionShort: {
      expired: 'fenced',
      cut: 'cut',
      cutExpired: 'fenced',
      lost: 'lost',
      none: 'fenced',
      connecting: 'joining',
    },
    sessionless: 'fenced',
    sessionEndsIn: (state, seconds) => `${state}, fenced in ${seconds} s`,
    metadataUnknown: 'no controller is running',
    showMetadata: 'Show the metadata log',
    showMetadataHint: '__cluster_metadata',
    electWithoutQuorum: 'There is no active controller. No leader can be elected until there is one.',
    awaitsExpiry: (id, successor) =>
      `The controller fences broker ${id} when its heartbeats time out, then elects ${successor}.`,
    noElection: 'There is no active controller, so no new leader can be elected.',
    noQuorum: 'There is no active controller.',
    noQuorumStatus: 'No active controller: metadata cannot change.',
    legacy: legacy('4.4'),
  },
  zookeeper: {
    source: 'A model of Apache Kafka 3.9 with ZooKeeper',
    servers: 'ZooKeeper',
    eachServer: 'each ZooKeeper server',
    roles: { leading: 'leader', following: 'follower', looking: 'looking', none: 'down' },
    controllerFact: (id, epoch) => `broker ${id}, epoch ${epoch}`,
    session: {
      expired: 'session expired',
      cut: 'link cut',
      cutExpired: 'link cut, session expired',
      lost: 'disconnected',
      none: 'no session',
      connecting: 'connecting',
    },
    sessionShort: {
      expired: 'expired',
      cut: 'cut',
      cutExpired: 'expired',
      lost: 'lost',
      none: 'none',
      connecting: 'joining',
    },
    sessionless: 'no ZooKeeper session',
    sessionEndsIn: (state, seconds) => `${state}, session ends in ${seconds} s`,
    metadataUnknown: 'ZooKeeper unavailable',
    showMetadata: 'Show znode',
    showMetadataHint: 'its state in ZooKeeper',
    electWithoutQuorum: 'ZooKeeper has no quorum. No leader can be elected until it is restored.',
    awaitsExpiry: (id, successor) => `Once broker ${id}’s ZooKeeper session has expired, ${successor} is elected.`,
    noElection: 'ZooKeeper has no quorum, so the controller cannot elect a new leader.',
    noQuorum: 'ZooKeeper has no quorum.',
    noQuorumStatus: 'No ZooKeeper quorum: metadata cannot change.',
    legacy: legacy('3.9'),
  },
};
