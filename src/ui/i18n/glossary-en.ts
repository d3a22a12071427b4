import type { Explanations } from './terms.ts';

/** English definitions of Kafka terms, in one or two sentences each. */
export const glossaryEn: Explanations = {
  broker: {
    name: 'Broker',
    text: 'A Kafka server. It stores the records that producers send, and hands them to consumers on request.',
  },
  controller: {
    name: 'Controller',
    text: 'The node that manages the cluster and elects partition leaders. With KRaft, a quorum of controllers elects the active one; with ZooKeeper, it is the first broker to create the znode /controller.',
  },
  controllerEpoch: {
    name: 'Controller epoch',
    text: 'A number that is higher for each new controller, so that a former controller cannot change anything. In KRaft, an election without a winner raises it too.',
  },
  topic: {
    name: 'Topic',
    text: 'A name under which Kafka stores records of one kind, such as orders. Producers write to a topic, and consumers read from it.',
  },
  partition: {
    name: 'Partition',
    text: 'One of the logs that a topic is split into, so that brokers and consumers can share the work. Records keep their order within a partition, but not across partitions.',
  },
  replica: {
    name: 'Replica',
    text: 'A partition’s log as stored on one broker. One replica is the leader, and the followers replicate from it.',
  },
  leader: {
    name: 'Leader',
    text: 'The replica that handles all writes to a partition, and usually all reads. If its broker fails, the controller elects another replica, preferring one that is in sync.',
  },
  follower: {
    name: 'Follower',
    text: 'A replica that fetches records from the leader, much like a consumer. It can take over if the leader fails.',
  },
  preferredLeader: {
    name: 'Preferred leader',
    text: 'The first replica in a partition’s replica list. Kafka periodically returns leadership to it, to keep leaders balanced across brokers.',
  },
  uncleanElection: {
    name: 'Unclean election',
    text: 'Electing a leader that is neither in the ISR nor, in KRaft, an eligible leader replica (ELR). The partition is available again, but committed records that this replica is missing are lost.',
  },
  isr: {
    name: 'ISR, the in-sync replicas',
    text: 'The replicas that are caught up with the leader, including the leader. A record is committed only once all of them have it, so they are the first choice for a new leader.',
  },
  highWatermark: {
    name: 'High watermark',
    text: 'The offset below which every in-sync replica has the records. Consumers read only below it, because those records survive a leader failure.',
  },
  logEndOffset: {
    name: 'Log end offset',
    text: 'The offset that the next record in a replica will get. Records between the high watermark and this offset are written but not committed.',
  },
  leaderEpoch: {
    name: 'Leader epoch',
    text: 'A number that rises when a partition’s leader changes or a replica is removed, and with ZooKeeper also when the controller changes the ISR. Every batch carries it, so replicas can find where their logs diverge.',
  },
  truncation: {
    name: 'Truncation',
    text: 'A replica removes the end of its log where it diverges from the leader’s. Committed records are removed only if the leader is missing them, as after an unclean election or a power cut.',
  },
  log: {
    name: 'Log',
    text: 'A list of records in the order in which they were written. New records are added at the end, and existing ones are never edited.',
  },
  segment: {
    name: 'Segment',
    text: 'One of the files that a log is split into, with its indexes. Kafka writes only to the last segment, and deletes old segments whole.',
  },
  offset: {
    name: 'Offset',
    text: 'A record’s number in its log, starting at 0. It never changes, so consumers use it to remember how far they have read.',
  },
  batch: {
    name: 'Record batch',
    text: 'Records that are sent, compressed, checksummed and stored together. Larger batches have less overhead per record.',
  },
  acks: {
    name: 'acks',
    text: 'Which acknowledgment a producer waits for: 0 for none, 1 for the leader, all for every in-sync replica. Only all guarantees that an acknowledged record survives a leader failure, provided another replica was in sync, as min.insync.replicas=2 requires.',
  },
  minIsr: {
    name: 'min.insync.replicas',
    text: 'The number of in-sync replicas required to accept a write with acks=all. With fewer, the write fails with NOT_ENOUGH_REPLICAS; records with acks=0 or 1 are still written, but not committed until enough replicas are back.',
  },
  pageCache: {
    name: 'Page cache',
    text: 'Memory in which the operating system caches file data, so that writes and recent reads need not wait for the disk. It survives a killed process, but not a power cut.',
  },
  flush: {
    name: 'Flush',
    text: 'Writing data from the page cache to disk. Kafka rarely forces a flush, because it relies on replicas on other machines.',
  },
  checkpoint: {
    name: 'Checkpoint',
    text: 'A small text file with one offset per partition. A broker reads it at startup to learn where log recovery starts and what was committed.',
  },
  retention: {
    name: 'Retention',
    text: 'How long, or up to what size, a log retains records. Beyond that, whole segments are deleted, even if they were never read.',
  },
  compaction: {
    name: 'Compaction',
    text: 'The log cleaner keeps the latest record for each key and removes older ones. Offsets do not change, so gaps remain.',
  },
  tombstone: {
    name: 'Tombstone',
    text: 'A record with a key and a null value, which marks the key as deleted. Compaction removes it later, after consumers have had time to read it.',
  },
  zooKeeper: {
    name: 'ZooKeeper',
    text: 'A small group of servers that stores the cluster’s metadata. Kafka 3.9 uses it to track live brokers, the controller and partition leaders.',
  },
  znode: {
    name: 'Znode',
    text: 'A node in ZooKeeper’s tree, with a path, data and a version. A write can require a specific version, so it cannot overwrite a change it has not seen.',
  },
  ephemeral: {
    name: 'Ephemeral znode',
    text: 'A znode that is deleted when its creator’s session ends. This is how the cluster detects that a broker or the controller has failed.',
  },
  watch: {
    name: 'Watch',
    text: 'A request to be notified once when a znode changes. It must be set again after each notification.',
  },
  session: {
    name: 'Session',
    text: 'A consumer’s membership in its group, or a broker’s in the cluster, kept alive by pings or heartbeats. A crashed process is considered down only once its session has timed out.',
  },
  kraft: {
    name: 'KRaft',
    text: 'Kafka’s own control plane, which replaced ZooKeeper in Kafka 4.0. Controllers replicate a metadata log with the Raft protocol, and brokers fetch it.',
  },
  elr: {
    name: 'Eligible leader replicas (ELR)',
    text: 'Replicas whose departure left the ISR below min.insync.replicas. They still have every committed record, so one of them can be elected without data loss.',
  },
  quorum: {
    name: 'Quorum',
    text: 'A majority of the KRaft controllers or ZooKeeper servers. Without a quorum, metadata cannot change, so the cluster keeps its current leaders.',
  },
  zombie: {
    name: 'Zombie',
    text: 'A process that was replaced but has not noticed, for example after a long pause. A zombie leader still accepts records with acks=0 or 1, and they are lost when it starts to follow the new leader.',
  },
  fencing: {
    name: 'Fencing',
    text: 'Rejecting requests that carry a stale epoch. It keeps a replaced controller or producer from writing, and a replaced leader from committing.',
  },
  producer: {
    name: 'Producer',
    text: 'A program that writes records to Kafka, such as a shop that reports each order. It does not need to know who will read them.',
  },
  consumer: {
    name: 'Consumer',
    text: 'A program that reads records from Kafka at its own pace, such as a billing service. Reading a record does not remove it.',
  },
  consumerGroup: {
    name: 'Consumer group',
    text: 'Consumers that share the work of reading topics. Each partition is read by one member at a time.',
  },
  coordinator: {
    name: 'Group coordinator',
    text: 'The broker that tracks a group’s members and stores its committed offsets. It is the leader of the __consumer_offsets partition for that group.',
  },
  rebalance: {
    name: 'Rebalance',
    text: 'Reassigning a group’s partitions because a member joined, left or timed out. In the classic protocol, all members rejoin and one of them computes the assignment.',
  },
  generation: {
    name: 'Generation',
    text: 'A number that increases with each rebalance of a group. A member from an older generation cannot commit offsets.',
  },
  assignor: {
    name: 'Assignor',
    text: 'The strategy that assigns a group’s partitions to its members. Some balance evenly, and some move as few partitions as possible.',
  },
  lag: {
    name: 'Lag',
    text: 'How many records a consumer has yet to read. The stage counts from its position, and Kafka’s tool from the committed offset, both up to the high watermark.',
  },
  heartbeat: {
    name: 'Heartbeat',
    text: 'A periodic request that tells the coordinator a member is alive. After session.timeout.ms without one, the member is removed and the group rebalances.',
  },
  idempotence: {
    name: 'Idempotence',
    text: 'A batch that is sent twice is written only once. The broker detects the duplicate by its producer id and sequence number.',
  },
  producerId: {
    name: 'Producer id',
    text: 'A number that the cluster assigns to an idempotent producer. Brokers use it to track each producer’s sequence numbers.',
  },
  sequence: {
    name: 'Sequence number',
    text: 'Numbers a producer’s records in each partition. A repeat of one of the last five batches is a duplicate; any other out-of-order number is rejected.',
  },
  transaction: {
    name: 'Transaction',
    text: 'Writes to several partitions, and consumer offsets, that are committed or aborted atomically. Markers in the logs record the outcome.',
  },
  lastStableOffset: {
    name: 'Last stable offset',
    text: 'The offset below which every transaction has been committed or aborted. Consumers with isolation.level=read_committed read no further.',
  },
  committedOffset: {
    name: 'Committed offset',
    text: 'The offset at which a group resumes a partition after a restart or rebalance. Its consumers store it in Kafka by committing.',
  },
  position: {
    name: 'Consumer position',
    text: 'The next offset that a consumer will read. It exists only in the consumer’s memory until it is committed.',
  },
  atLeastOnce: {
    name: 'At-least-once',
    text: 'Committing after processing. A crash skips no record, but can repeat some.',
  },
  atMostOnce: {
    name: 'At-most-once',
    text: 'Committing before processing. A crash repeats no record, but can skip some.',
  },
  exactlyOnce: {
    name: 'Exactly-once',
    text: 'Committing the output records and the input offsets in one transaction. Work may be repeated, but read_committed consumers see its result once.',
  },
  staticMember: {
    name: 'Static member',
    text: 'A consumer with a fixed group.instance.id. If it restarts within its session timeout, it gets its partitions back without a rebalance.',
  },
  hotKey: {
    name: 'Hot key',
    text: 'A key with a large share of the records. They all go to one partition, and so to one member of each consumer group.',
  },
  poisonRecord: {
    name: 'Poison record',
    text: 'A record that an application fails to process every time. In a consumer group it blocks its partition until it is skipped or the application is fixed, while a share group archives it at the delivery limit.',
  },
  shareGroup: {
    name: 'Share group',
    text: 'Consumers that lock and acknowledge single records, so that several can read one partition, in no guaranteed order. The group gets no record before its start offset, which moves past the finished ones.',
  },
  acquisitionLock: {
    name: 'Acquisition lock',
    text: 'Reserves a record for one member of a share group, for 30 seconds by default. If it expires, the record becomes available again, or is archived at the delivery limit.',
  },
  deadLetterTopic: {
    name: 'Dead letter topic',
    text: 'An ordinary topic to which an application writes the records that it cannot process, so that it can move on.',
  },
  purgatory: {
    name: 'Purgatory',
    text: 'Where a broker holds requests that it cannot complete yet. A write with acks=all waits there for followers, and a fetch for enough bytes.',
  },
  reassignment: {
    name: 'Reassignment',
    text: 'Moving a partition’s replicas to other brokers. The new replicas catch up first, and then the old ones are removed.',
  },
  rack: {
    name: 'Rack',
    text: 'A broker’s location, set by broker.rack. Kafka spreads replicas across racks, so that one rack failure does not affect them all.',
  },
  metadata: {
    name: 'Metadata',
    text: 'The cluster’s brokers, topics and partition leaders, which clients request from any broker. In KRaft, brokers fetch it from the active controller; with ZooKeeper, the controller sends it to them.',
  },
  linger: {
    name: 'linger.ms',
    text: 'How long a producer waits for more records before it sends a batch that is not full. Higher values give larger batches and higher latency.',
  },
  record: {
    name: 'Record',
    text: 'One piece of data in Kafka, such as an order, with a value and an optional key. It is also called a message or an event.',
  },
  key: {
    name: 'Key',
    text: 'An optional label on a record, such as a customer’s id. Records with the same key go to the same partition, as long as the number of partitions stays the same.',
  },
  cluster: {
    name: 'Cluster',
    text: 'Kafka servers that work together as one system. They share the work of storing its topics.',
  },
  replicationFactor: {
    name: 'Replication factor',
    text: 'How many brokers store each partition of a topic. It includes the leader, so 3 means a leader and two followers.',
  },
  committedRecord: {
    name: 'Committed record',
    text: 'A record below the high watermark: every in-sync replica has it, so consumers may read it. This says nothing about whether a consumer has read it.',
  },
  commit: {
    name: 'Commit (three meanings)',
    text: 'A consumer commits an offset to save how far it has read. Separately, a record is committed once it has been replicated, and a producer commits a transaction to make all of its writes count.',
  },
  bootstrapServer: {
    name: 'Bootstrap server',
    text: 'A broker that a client contacts first, to learn the addresses of all brokers. The client then connects to those addresses, so it must be able to reach them too.',
  },
  listener: {
    name: 'Listener',
    text: 'A named address and port on which a broker accepts connections. Its advertised address is the one that the broker tells clients to use.',
  },
  poll: {
    name: 'poll()',
    text: 'The call with which an application takes the next records from its consumer. If it is not called again within max.poll.interval.ms, the consumer loses its place in the group.',
  },
  controlPlane: {
    name: 'Control plane',
    text: 'The part of a cluster that tracks brokers and elects leaders: the KRaft controllers, or ZooKeeper and the controller. Producers and consumers do not send records through it.',
  },
  brokerHeartbeat: {
    name: 'Broker heartbeat',
    text: 'A periodic request that tells the active KRaft controller a broker is alive. After broker.session.timeout.ms without one, the controller fences the broker.',
  },
  brokerFencing: {
    name: 'Fenced broker',
    text: 'A broker that the KRaft controller treats as unavailable, for example because its heartbeats stopped. It cannot be elected leader or join an ISR until it is unfenced.',
  },
  idempotentProcessing: {
    name: 'Idempotent processing',
    text: 'Processing a record twice has the same effect as once, for example because the database rejects a second bill for an order. Your application must ensure this; enable.idempotence does not.',
  },
  transactionCoordinator: {
    name: 'Transaction coordinator',
    text: 'The broker that tracks a producer’s transaction and has its commit or abort markers written. It is the leader of the __transaction_state partition for that transactional.id.',
  },
  throughput: {
    name: 'Throughput',
    text: 'The records or bytes that get through in each second. It follows the offered load until a bottleneck is reached, and beyond that only the latency grows.',
  },
  bottleneck: {
    name: 'Bottleneck',
    text: 'The resource or wait that limits the throughput, such as a network card, a disk or a producer’s CPU. A slow cluster gets faster only when that one is relieved, and then another takes its place.',
  },
  requestThread: {
    name: 'Request thread',
    text: 'One of the num.io.threads with which a broker handles requests. Each request takes a thread some time however few records it has, so small batches keep the threads busy.',
  },
  zeroCopy: {
    name: 'Zero-copy',
    text: 'A broker sends records from the page cache to a socket with sendfile, without copying them through the JVM. It cannot do so with TLS, because it must encrypt them first.',
  },
  quota: {
    name: 'Quota',
    text: 'A limit on what a client may use on each broker, such as the bytes that it produces or fetches per second. The broker throttles a client above it with a delay, not with an error.',
  },
};
