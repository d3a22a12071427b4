/** English strings for topic and partition operations. */
export const operatorEn = {
  menuOf: (key: string) => `Menu of ${key}`,
  reassign: 'Move its replicas…',
  reassignHint: 'to other brokers',
  cancelMove: 'Take back the move',
  cancelMoveHint: 'what was there stays',
  elect: 'Elect its leader…',
  electHint: 'preferred, or unclean',
  znode: 'Its znode',
  znodeHint: 'what ZooKeeper says of it',
  topicHead: (topic: string) => `Topic ${topic}`,
  addPartitions: 'More partitions…',
  deleteTopic: 'Delete the topic…',
  deleteTopicHint: 'with all its records',

  reassignOf: (key: string) => `Move the replicas of ${key}`,
  move: 'Move',
  pickBrokers: 'Brokers that shall have it',
  pickHint: 'In the order in which you pick them; the first is the preferred leader.',
  dead: 'down',
  onRack: (rack: string) => `rack ${rack}`,
  comes: (ids: string) => `Broker ${ids} copies all of it first, and then joins the ISR.`,
  goes: (ids: string) => `Broker ${ids} leaves when the others are in sync, and deletes its log.`,
  sameReplicas: 'These have it already.',
  deadRefused: (ids: string) => `Broker ${ids} is down: Kafka refuses to move anything there.`,
  deadAwaited: (ids: string) => `Broker ${ids} is down: the move waits for it.`,
  oneRack: (rack: string) => `All of them are on rack ${rack}: if that loses power, nothing of it is left.`,
  factorChanges: (before: number, after: number) => `The replication factor goes from ${before} to ${after}.`,

  moving: 'Replicas on the move',
  moved: 'Moved',
  takenBack: 'The move is taken back',
  epochSteps: {
    copies: 'a new epoch, so that all hear who comes and who goes',
    leads: (leader: number) => `broker ${leader} leads, one of those that stay`,
    told: 'the leader stays, and all hear what is left',
    leaves: (ids: string) => `broker ${ids} is out, and deletes its log`,
  },
  catchesUp: (id: number, has: number, end: number) => `broker ${id} has ${has} of ${end}`,
  waitsToCatchUp: 'waits until all that are wanted are in sync',

  electOf: (key: string) => `Elect the leader of ${key}`,
  electNow: 'Elect',
  electWithoutQuorum: 'ZooKeeper has no majority now: nobody can be elected before it has one again.',
  preferred: 'The preferred one',
  preferredFree: (id: number) => `Broker ${id}, the first replica. It is in sync: nothing is lost.`,
  preferredLeads: (id: number) =>
    `Broker ${id}, the first replica, leads already: Kafka will say that no election is needed.`,
  preferredOut: (id: number) => `Broker ${id}, the first replica, is not in sync or not alive: Kafka will refuse.`,
  unclean: 'An unclean one',
  uncleanNotNeeded: (id: number) => `Broker ${id} leads and is alive: Kafka will say that no election is needed.`,
  uncleanInSync: (id: number) => `Broker ${id} is in sync and alive, so it will lead and nothing is lost.`,
  uncleanNobody: 'No replica is alive, so nobody can lead.',
  uncleanCosts: (id: number, lost: number) =>
    `Broker ${id} was not in sync. It lacks at least ${lost} committed record${lost === 1 ? '' : 's'}: ${lost === 1 ? 'it is' : 'they are'} lost for good, though the producer was told that ${lost === 1 ? 'it was' : 'they were'} safe.`,
  uncleanCheap: (id: number) =>
    `Broker ${id} was not in sync, but its log has all that is known to be committed. What it lacks beyond that is lost.`,

  addPartitionsOf: (topic: string) => `More partitions for ${topic}`,
  partitionsTotal: 'Partitions in all',
  partitionsNote: 'Partitions can only be added. The same key may go to another partition from then on.',
  grow: 'Add',

  deleteTopicOf: (topic: string) => `Delete ${topic}`,
  deleteNow: 'Delete',
  deleteNote: (partitions: number) =>
    `All records of its ${partitions} partition${partitions === 1 ? '' : 's'} go, on every broker. The controller begins at once and is done when every replica has answered.`,
  deleteWaits: (ids: string) => `Broker ${ids} is down and has replicas of it: the deletion will wait for it.`,
  beingDeleted: (topic: string) => `${topic} is being deleted`,
  deletionRuns: 'Its replicas delete their logs.',
  deletionWaits: (ids: string) =>
    `It waits for broker ${ids}, which has replicas of it and is not alive. Start it, and the deletion goes on.`,
  deletionWaitsForMove: 'It waits until its replicas are no longer on the move.',

  spread: (topic: string) => `${topic} over racks`,
  someWithoutRack:
    'Some brokers would have a rack and some none: Kafka then places no replicas, and answers UNKNOWN_SERVER_ERROR to new topics and partitions.',
  noRack: 'no rack',
  spreadGood: (racks: number) => `Every partition is on ${racks} racks.`,
  spreadPoor: (keys: string) => `${keys}: all replicas on one rack.`,
};

export type OperatorStrings = typeof operatorEn;
