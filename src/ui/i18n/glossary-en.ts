import type { Explanations } from './terms.ts';

/** English definitions of Kafka terms, in one or two sentences each. */
export const glossaryEn: Explanations = {
  broker: {
    name: 'Broker',
    text: 'A server of Kafka. It keeps replicas on its disk, answers producers and consumers, and copies from other brokers.',
  },
  controller: {
    name: 'Controller',
    text: 'The one broker that decides for the cluster: it elects leaders and tells every broker of changes. Whoever first creates the znode /controller is it.',
  },
  controllerEpoch: {
    name: 'Controller epoch',
    text: 'It grows by one with each new controller. Brokers refuse orders that carry an older one, so a controller that was replaced can do no harm.',
  },
  topic: {
    name: 'Topic',
    text: 'A named stream of records. It is cut into partitions, so that several brokers share its load.',
  },
  partition: {
    name: 'Partition',
    text: 'One part of a topic: a log to which records are only appended. Order holds within a partition, not between two of them.',
  },
  replica: {
    name: 'Replica',
    text: 'A copy of a partition on one broker. One replica leads, the others follow and copy from it.',
  },
  leader: {
    name: 'Leader',
    text: 'The replica that takes all writes of a partition, and usually all reads. When its broker dies, the controller elects another one out of the ISR.',
  },
  follower: {
    name: 'Follower',
    text: 'A replica that fetches from the leader, as a consumer would. It can take over when the leader is gone.',
  },
  preferredLeader: {
    name: 'Preferred leader',
    text: 'The replica that stands first in the list of replicas. Kafka gives it the lead back from time to time, so that leaders stay spread over the brokers.',
  },
  uncleanElection: {
    name: 'Unclean election',
    text: 'A replica outside the ISR becomes leader, because nobody in the ISR is alive. The partition works again, and committed records that this replica lacks are lost.',
  },
  isr: {
    name: 'ISR, the in-sync replicas',
    text: 'The replicas that keep up with the leader, the leader included. A record is committed when all of them have it, and a new leader is taken from them.',
  },
  highWatermark: {
    name: 'High watermark',
    text: 'Up to this offset every in-sync replica has the records. Consumers read only below it, because what is below survives the loss of the leader.',
  },
  logEndOffset: {
    name: 'Log end offset',
    text: 'One past the last record in a replica: the offset that the next record gets. Between the high watermark and here, records are written but not committed.',
  },
  leaderEpoch: {
    name: 'Leader epoch',
    text: 'It grows when the controller elects or removes a leader, or changes the ISR or the replicas; a new controller first removes the dead and then elects, so it can jump by two or more. Every batch has it: so replicas find where their logs part.',
  },
  truncation: {
    name: 'Truncation',
    text: 'A replica cuts off the end of its log where it differs from the leader’s. Committed records go only if the leader lacks them, as after an unclean election or a power cut.',
  },
  log: {
    name: 'Log',
    text: 'The records of a replica in the order of their offsets. New ones go to its end, and none is ever changed.',
  },
  segment: {
    name: 'Segment',
    text: 'A log is cut into files, and each is a segment with its indexes. Kafka writes to the last one only, and deletes old ones as a whole.',
  },
  offset: {
    name: 'Offset',
    text: 'The number of a record in its partition, from 0 on. It never changes, and a consumer remembers where it stands by it.',
  },
  batch: {
    name: 'Record batch',
    text: 'Records that travel and are stored together, with one checksum and one compression. Larger batches cost less for each record.',
  },
  acks: {
    name: 'acks',
    text: 'How much a producer waits for: 0 for nothing, 1 for the leader, all for every in-sync replica. Only with all does an answered record survive the leader, provided another replica was in sync, as min.insync.replicas=2 demands.',
  },
  minIsr: {
    name: 'min.insync.replicas',
    text: 'How many replicas must be in sync for a write with acks=all to be taken. With fewer, it gets NOT_ENOUGH_REPLICAS; records with acks=0 or 1 are still written, but not committed until enough are back.',
  },
  pageCache: {
    name: 'Page cache',
    text: 'Memory in which the operating system keeps what was written to files. It outlives a killed process, and is gone when the power goes.',
  },
  flush: {
    name: 'Flush',
    text: 'The operating system is told to write to the disk what is only in its cache. Kafka seldom does this by itself: it relies on replicas on other machines.',
  },
  checkpoint: {
    name: 'Checkpoint',
    text: 'A small text file with an offset for each partition. A broker reads it at its start, to know from where its logs must be checked and what was committed.',
  },
  retention: {
    name: 'Retention',
    text: 'How long, or up to which size, a log keeps its records. Past that, whole segments are deleted, read or not.',
  },
  compaction: {
    name: 'Compaction',
    text: 'The cleaner keeps the newest record of each key and removes older ones. Offsets stay as they were, so holes remain.',
  },
  tombstone: {
    name: 'Tombstone',
    text: 'A record with a key and no value: it says that the key is deleted. Compaction removes it last, when readers had time to see it.',
  },
  zooKeeper: {
    name: 'ZooKeeper',
    text: 'A small group of servers that agree on a tree of data. Kafka 3.9 keeps there who is alive, who controls, and who leads each partition.',
  },
  znode: {
    name: 'Znode',
    text: 'A node of ZooKeeper’s tree, with a path, some bytes and a version. Whoever writes can demand a version, so nobody overwrites unseen news.',
  },
  ephemeral: {
    name: 'Ephemeral znode',
    text: 'A znode that disappears when the session of its creator ends. That is how the cluster learns that a broker or the controller is gone.',
  },
  watch: { name: 'Watch', text: 'A wish to be told once when a znode changes. After the news it must be set again.' },
  session: {
    name: 'Session',
    text: 'The tie between a broker and ZooKeeper, kept alive by pings. It ends when none arrives for zookeeper.session.timeout.ms, and only then does a dead broker count as dead.',
  },
  quorum: {
    name: 'Quorum',
    text: 'More than half of the ZooKeeper servers. Without it nothing can be written there, and the cluster keeps the leaders that it has.',
  },
  zombie: {
    name: 'Zombie',
    text: 'A process that was replaced and does not know it, for example after a long pause. Epochs fence it, but a write names no leader epoch: a zombie leader still takes records with acks=0 or 1, which are then lost.',
  },
  fencing: {
    name: 'Fencing',
    text: 'Refusing whoever comes with an old epoch. It keeps a replaced controller or producer from writing, and a replaced leader from committing.',
  },
  producer: {
    name: 'Producer',
    text: 'A client that writes records. It gathers them in batches and sends each batch to the leader of its partition.',
  },
  consumer: {
    name: 'Consumer',
    text: 'A client that reads records in the order of their offsets. It asks for them, the broker never pushes.',
  },
  consumerGroup: {
    name: 'Consumer group',
    text: 'Consumers that share the work of reading topics. Each partition is read by one member at a time.',
  },
  coordinator: {
    name: 'Coordinator',
    text: 'The broker that looks after a consumer group or a transaction. It leads the partition of __consumer_offsets or __transaction_state in which their state is kept.',
  },
  rebalance: {
    name: 'Rebalance',
    text: 'Partitions are shared out anew because a member came, left or fell silent. Members of the classic protocol join again, and one of them makes the plan.',
  },
  generation: {
    name: 'Generation',
    text: 'It grows by one with each rebalance of a group. A member with an older one cannot commit offsets any more.',
  },
  assignor: {
    name: 'Assignor',
    text: 'The rule by which a group’s partitions are shared among its members. Some spread evenly, some leave as much as possible where it was.',
  },
  lag: {
    name: 'Lag',
    text: 'How many records a group has still to read: the high watermark (LOG-END-OFFSET in Kafka’s tool) less the committed offset. It grows when consumers are slower than producers.',
  },
  heartbeat: {
    name: 'Heartbeat',
    text: 'A short sign of life from a member to its coordinator. When none arrives for session.timeout.ms, the member is put out and the group rebalances.',
  },
  idempotence: {
    name: 'Idempotence',
    text: 'A batch that is sent twice is written once. The broker knows it again by the producer id and the sequence number.',
  },
  producerId: {
    name: 'Producer id',
    text: 'A number that the cluster gives to an idempotent producer. With it brokers keep the sequences of different producers apart.',
  },
  sequence: {
    name: 'Sequence number',
    text: 'Counts the records of a producer for each partition. A repeat of one of the last five batches is a duplicate; any other number out of turn is refused.',
  },
  transaction: {
    name: 'Transaction',
    text: 'Records in several partitions, and the offsets read for them, that count all together or not at all. Markers in the logs say which it was.',
  },
  lastStableOffset: {
    name: 'Last stable offset',
    text: 'Below it every transaction is decided. Consumers with isolation.level=read_committed read no further.',
  },
  purgatory: {
    name: 'Purgatory',
    text: 'Where a broker keeps requests that it cannot answer yet. A write with acks=all waits there for followers, a fetch for enough bytes.',
  },
  reassignment: {
    name: 'Reassignment',
    text: 'The replicas of a partition move to other brokers. New ones copy first, and the old ones leave when the new ones are in sync.',
  },
  rack: {
    name: 'Rack',
    text: 'Where a broker stands, as its config says. Kafka spreads replicas over racks, so that one power cut does not take them all.',
  },
  metadata: {
    name: 'Metadata',
    text: 'Who leads which partition, and where brokers are. The controller tells the brokers, and clients ask any broker when theirs is out of date.',
  },
  linger: {
    name: 'linger.ms',
    text: 'How long a producer waits for more records before it sends a batch that is not full. More waiting makes larger batches and later answers.',
  },
};
