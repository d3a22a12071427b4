import { partitionsWith } from '../../projection/story/narration/names-en.ts';
import { listWithAnd, nounFor, pluralize } from '../../projection/words-en.ts';
import { countText } from './controllers-en.ts';

function controllers(ids: readonly number[], noun = 'controller'): string {
  return `${nounFor(ids.length, noun)} ${listWithAnd(ids)}`;
}

function stillWorks(keys: readonly string[]): string {
  return keys.length === 0
    ? ''
    : ` ${partitionsWith(keys, 'still takes', 'still take')} writes, which need no controller.`;
}

/** What the narrator says in the Controllers close-up, in English. */
export const controllersReportsEn = {
  raft: {
    idle: (id: number, needed: number, count: number) => ({
      headline: `Controller ${id} is active, and the others fetch its metadata log.`,
      detail: `A record is committed once a majority has it, which is any ${needed} of the ${count} voters. A broker that only fetches it does not count.`,
    }),
    alone: (id: number) => ({
      headline: `Controller ${id} is the only voter, so it commits each record alone.`,
      detail: 'If it fails, no metadata can change until it is back.',
    }),
    reduced: (have: number, count: number, missing: readonly number[]) => ({
      headline: `${have} of ${count} controllers are still a majority.`,
      detail: `Records are committed without ${controllers(missing)}. Unlike an ISR, the set of voters does not shrink.`,
    }),
    nonVoter: (id: number) => ({
      headline: `Controller ${id} fetches the metadata log, but has no vote.`,
      detail: 'It does not count towards a majority until it is added to the voters.',
    }),
    lostVote: (id: number) => ({
      headline: `Controller ${id} has a new disk, so it has no vote.`,
      detail:
        'A voter is a node id with a directory id. Remove the old disk from the voters, and then add the new one.',
    }),
    observer: (id: number, offset: number) => ({
      headline: `Broker ${id} has replayed the metadata log through offset ${offset}.`,
      detail: 'A broker fetches the records after its own offset, and applies those that are committed.',
    }),
    uncommitted: (title: string, needed: number, count: number, missing: readonly number[]) => ({
      headline:
        count === 1
          ? `“${title}” will be committed once the only voter has flushed it.`
          : `“${title}” will be committed once ${needed} of ${count} controllers are known to have it.`,
      detail:
        needed === count
          ? 'The metadata log has no ISR. With fewer than three voters, a majority is all of them.'
          : missing.length === 0
            ? 'The metadata log has no ISR. Any majority will do, so the slowest controller delays nothing.'
            : `The metadata log has no ISR. Any majority will do, so nothing waits for ${controllers(missing)}.`,
    }),
    committed: (title: string, hasAllBrokers: boolean) => ({
      headline: `“${title}” is committed, because a majority has it.`,
      detail: hasAllBrokers
        ? 'Every running broker has fetched it and applied it.'
        : 'Each broker applies it when a Fetch response brings the new high watermark.',
    }),
    cannotFetch: (id: number) => ({
      headline: `The standbys cannot fetch from controller ${id}.`,
      detail: 'Each starts an election when controller.quorum.fetch.timeout.ms passes without a response.',
    }),
    noLeader: (keys: readonly string[]) => ({
      headline: 'No controller is active.',
      detail: `The first whose random election timeout ends will ask for votes.${stillWorks(keys)}`,
    }),
    preVote: (ids: readonly number[], keys: readonly string[]) => ({
      headline: `${controllers(ids, 'Controller')} ${ids.length === 1 ? 'asks' : 'ask'} for pre-votes.`,
      detail: `A pre-vote shows whether an election could be won, and raises no epoch.${stillWorks(keys)}`,
    }),
    lonePreVote: (ids: readonly number[], leaderId: number) => ({
      headline: `${controllers(ids, 'Controller')} ${ids.length === 1 ? 'asks' : 'ask'} for pre-votes, but controller ${leaderId} stays active.`,
      detail: 'A controller that still fetches from the active one rejects a pre-vote, so the epoch does not rise.',
    }),
    vote: (ids: readonly number[], epoch: number) => ({
      headline: `${controllers(ids, 'Controller')} ${ids.length === 1 ? 'asks' : 'ask'} for votes in epoch ${epoch}.`,
      detail: 'Each voter has one vote in an epoch, for a candidate whose log is at least as up to date as its own.',
    }),
    split: (ids: readonly number[], epoch: number) => ({
      headline: `The vote in epoch ${epoch} is split between ${controllers(ids)}.`,
      detail:
        'Each voted for itself, and none has a majority. They try again after random timeouts, so that one asks first.',
    }),
    won: (id: number, epoch: number, votes: number, count: number) => ({
      headline: `Controller ${id} won epoch ${epoch} with ${votes} of ${count} votes.`,
      detail:
        'It already has the metadata log, so it has nothing to load. It starts by committing one record of its own epoch.',
    }),
    noMajority: (needed: number, count: number, keys: readonly string[]) => ({
      headline:
        count === 1
          ? 'There is no quorum without the only voter.'
          : `There is no quorum, which needs ${needed} of ${count} controllers.`,
      detail: `No metadata record can be committed, so no topic, leader or ISR can change.${stillWorks(keys)}`,
    }),
    diverged: (id: number, offset: number) => ({
      headline: `The log of controller ${id} diverges at offset ${offset}.`,
      detail:
        'A later epoch has other records there. It will truncate its own when it fetches from the active controller.',
    }),
    truncated: (id: number, count: number, offset: number) => ({
      headline: `Controller ${id} truncated ${pluralize(count, 'record')} of its metadata log.`,
      detail: `The active controller has other records from offset ${offset} on. A record that only a minority has can be replaced.`,
    }),
    snapshot: (name: string, endOffset: number) => ({
      headline: `${name} fetched a snapshot in place of the records below offset ${endOffset}.`,
      detail:
        'A snapshot holds the metadata that those records result in. Only the later records are fetched one by one.',
    }),
  },
  zookeeper: {
    idle: (id: number) => ({
      headline: `Broker ${id} is the controller, because its session owns /controller.`,
      detail:
        'It watches /brokers/ids to learn of failed brokers. Every live broker watches /controller, ready to take over.',
    }),
    ensemble: (needed: number, count: number, have: number) => ({
      headline: `ZooKeeper commits a write once ${needed} of its ${count} servers have it.`,
      detail: `Its leader proposes each write, and counts the acknowledgments. ${have} of ${count} are in the quorum.`,
    }),
    state: (key: string) => ({
      headline: `ZooKeeper stores the leader and the ISR of ${key}.`,
      detail: 'The controller reads that ISR when it has to elect a new leader.',
    }),
    session: {
      headline: 'Each broker keeps its session alive with pings.',
      detail: 'Its znode under /brokers/ids lasts only as long as that session.',
    },
    noMajority: (needed: number, count: number, keys: readonly string[]) => ({
      headline:
        count === 1
          ? 'ZooKeeper’s only server is not serving.'
          : `ZooKeeper has no quorum, which needs ${needed} of ${count} servers.`,
      detail: `No znode changes and no session expires, so no topic, leader or ISR can change.${stillWorks(keys)}`,
    }),
    electing: (keys: readonly string[]) => ({
      headline: 'ZooKeeper has no leader with a majority yet.',
      detail: `Each server that notices this votes for the one with the newest transaction. No znode changes meanwhile.${stillWorks(keys)}`,
    }),
    silent: (id: number, isController: boolean) => ({
      headline: `ZooKeeper gets no pings from ${isController ? `the controller, broker ${id}` : `broker ${id}`}.`,
      detail: isController
        ? 'Its session owns /controller until zookeeper.session.timeout.ms has passed, so no other broker can take over yet.'
        : 'Its znode stays until zookeeper.session.timeout.ms has passed, so the controller knows nothing yet.',
    }),
    brokerGone: (id: number, hasExpired: boolean, controllerId: number) => ({
      headline: hasExpired
        ? `Broker ${id}’s session expired, so ZooKeeper deleted its znode.`
        : `Broker ${id} closed its session, so ZooKeeper deleted its znode.`,
      detail: `A watch tells the controller, broker ${controllerId}, which then reads the list of live brokers.`,
    }),
    controllerGone: (hasExpired: boolean) => ({
      headline: hasExpired
        ? 'The controller’s session expired, so ZooKeeper deleted /controller.'
        : 'The controller closed its session, so ZooKeeper deleted /controller.',
      detail: 'A watch tells each of the other brokers. Until one of them takes over, no leader can be elected.',
    }),
    race: (ids: readonly number[]) => ({
      headline:
        ids.length === 1
          ? `Broker ${ids.join()} tries to create /controller.`
          : `Brokers ${listWithAnd(ids)} race to create /controller.`,
      detail: 'There is no vote. ZooKeeper puts the requests in one order, and only the first succeeds.',
    }),
    won: (id: number, epoch: number) => ({
      headline: `Broker ${id} created /controller first.`,
      detail: `The same write raised the controller epoch to ${epoch}. Any later attempt fails with NODEEXISTS.`,
    }),
    loading: (id: number, total: number) => ({
      headline: `The new controller, broker ${id}, loads the cluster’s state.`,
      detail: `It starts with nothing, and needs ${countText(total)} reads: one for each broker, topic and partition, and five lists. It elects no leader until then.`,
    }),
    writing: (isOfTopic: boolean) => ({
      headline: 'The controller writes each changed partition’s state to ZooKeeper.',
      detail: isOfTopic
        ? 'A new partition’s leader is its first live replica.'
        : 'Dead brokers leave the stored ISR, but its last member stays. A new leader comes from that ISR, unless the election is unclean.',
    }),
    sending: {
      headline: 'The controller tells the brokers with LeaderAndIsr.',
      detail: 'Brokers do not read partition states from ZooKeeper. Each request carries the controller epoch.',
    },
    replaced: (id: number) => ({
      headline: `Broker ${id} is no longer the controller, and does not know it.`,
      detail:
        'Its controller epoch is out of date once another broker takes over, so its writes and requests are then rejected.',
    }),
    rejected: (id: number, oldId: number) => ({
      headline: `Broker ${id} rejected a request from the old controller, broker ${oldId}.`,
      detail: 'The request has a lower controller epoch than one that the broker has already seen.',
    }),
    fenced: (id: number) => ({
      headline: `ZooKeeper rejected a write from the old controller, broker ${id}.`,
      detail: 'Every write of a controller checks that /controller_epoch has not changed since its election.',
    }),
  },
  failovers: {
    zookeeper: {
      headline: 'With ZooKeeper, a new controller first reads every partition’s state.',
      detail: 'Its work grows with the number of partitions, and no leader is elected until it has read them all.',
    },
    kraft: {
      headline: 'With KRaft, a standby already has the metadata log.',
      detail: 'It only commits the start of its epoch, however many partitions there are.',
    },
  },
};
