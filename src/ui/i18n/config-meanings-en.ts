/**
 * A one-sentence description of each supported config. Broker defaults for topic configs use the topic config's
 * description.
 */
export const configMeaningsEn = {
  topic: {
    'segment.bytes':
      'The maximum size of a segment file. When it is reached, the broker rolls the log: it starts a new segment.',
    'segment.ms': 'The next append rolls a segment whose first record is this old, even if it is not full.',
    'segment.jitter.ms': 'The maximum random time subtracted from segment.ms, so that logs do not all roll at once.',
    'segment.index.bytes': 'The size of a segment’s offset index. A full index rolls the segment.',
    'index.interval.bytes':
      'The number of bytes between index entries. Smaller values give faster lookups and a larger index.',
    'flush.messages': 'The log is flushed to disk (fsync) after this many records.',
    'flush.ms': 'A log that has not been flushed to disk for this long is flushed at the next check.',
    'retention.bytes':
      'A partition’s oldest segments are deleted as long as at least this many bytes remain. -1 means no limit.',
    'retention.ms': 'A segment is deleted when its newest record is older than this. -1 means no limit.',
    'file.delete.delay.ms': 'How long the files of a deleted segment remain on disk, renamed to .deleted.',
    'max.message.bytes': 'The largest record batch that the topic accepts, measured after compression.',
    'cleanup.policy':
      'delete removes old segments by age or size. compact retains the latest record for each key. The two can be combined.',
    'delete.retention.ms':
      'How long a tombstone (a record that deletes a key) remains after compaction, so that consumers can see the deletion.',
    'min.compaction.lag.ms': 'The minimum age of a record before compaction can remove it.',
    'max.compaction.lag.ms':
      'A log becomes eligible for compaction once it has an uncompacted record this old. The log cleaner may run later.',
    'min.cleanable.dirty.ratio': 'A log becomes eligible for compaction when this fraction of it is not compacted yet.',
    'min.insync.replicas': 'Writes with acks=all are rejected while fewer replicas than this are in sync.',
    'unclean.leader.election.enable':
      'Allows an out-of-sync replica to become the leader when no in-sync replica is available. This restores availability but can lose records.',
    'compression.type': 'The codec used to store batches. The value producer retains the codec that the producer used.',
    'compression.gzip.level': 'The gzip level used when the broker compresses: 1 is fastest and 9 compresses best.',
    'compression.lz4.level':
      'The lz4 level used when the broker compresses. Higher levels compress better but are slower.',
    'compression.zstd.level':
      'The zstd level used when the broker compresses. Higher levels compress better but are slower.',
    'message.timestamp.type':
      'Whether a record’s timestamp is set by the producer (CreateTime) or by the broker (LogAppendTime).',
    'message.timestamp.difference.max.ms':
      'Deprecated. It applies where message.timestamp.before.max.ms or message.timestamp.after.max.ms is not set.',
    'message.timestamp.before.max.ms': 'How far a record’s timestamp may be behind the broker’s clock.',
    'message.timestamp.after.max.ms': 'How far a record’s timestamp may be ahead of the broker’s clock.',
    'leader.replication.throttled.replicas':
      'The replicas whose replication is throttled on the leader side: * for all, or a list of partition:broker.',
    'follower.replication.throttled.replicas':
      'The replicas whose replication is throttled on the follower side: * for all, or a list of partition:broker.',
    'internal.segment.bytes': 'Overrides segment.bytes, and may be below its minimum of 1 MiB.',
  },
  broker: {
    'broker.id': 'The broker’s unique id in the cluster.',
    'node.id': 'The KRaft name for broker.id.',
    'broker.rack': 'The broker’s rack or zone. Kafka spreads each partition’s replicas across racks.',
    listeners: 'The addresses on which the broker accepts connections.',
    'zookeeper.connect': 'The ZooKeeper servers that the broker connects to.',
    'zookeeper.session.timeout.ms':
      'The broker is considered down when ZooKeeper receives no heartbeat from it for this long.',
    'zookeeper.connection.timeout.ms':
      'How long a starting broker waits to connect to ZooKeeper. It defaults to the session timeout.',
    'zookeeper.max.in.flight.requests':
      'The maximum number of requests that a broker sends to ZooKeeper before it waits for a response.',
    'log.dir': 'The log directory to use if log.dirs is not set.',
    'log.dirs': 'The directories in which logs are stored, usually one per disk.',
    'auto.create.topics.enable':
      'Whether a topic is created automatically when a client requests one that does not exist.',
    'num.partitions': 'The default number of partitions for a new topic.',
    'default.replication.factor': 'The default number of replicas per partition for a new topic.',
    'delete.topic.enable': 'Whether topics can be deleted.',
    'auto.leader.rebalance.enable':
      'Whether the controller automatically moves leadership back to preferred leaders (the first replica in each assignment).',
    'leader.imbalance.check.interval.seconds':
      'How often the controller checks for partitions whose leader is not the preferred leader.',
    'leader.imbalance.per.broker.percentage':
      'The controller rebalances when more than this percentage of a broker’s preferred partitions have another leader.',
    'controlled.shutdown.enable': 'Whether leadership moves to other brokers before a broker shuts down.',
    'controlled.shutdown.max.retries': 'How many times a broker retries a failed controlled shutdown.',
    'controlled.shutdown.retry.backoff.ms': 'How long a broker waits before it retries a controlled shutdown.',
    'controller.socket.timeout.ms': 'The timeout for requests between the controller and the brokers.',
    'request.timeout.ms': 'How long the broker waits for the response to a request that it sent.',
    'num.io.threads': 'The number of threads that handle requests. It matters only on machines with limits.',
    'queued.max.requests':
      'The number of requests that may wait for a thread. It matters only on machines with limits.',
    'fetch.max.bytes':
      'The maximum size of a response to a consumer’s Fetch request. The first batch is returned even if it is larger.',
    'replica.lag.time.max.ms':
      'A follower that has not caught up with the leader for this long is removed from the ISR (the in-sync replicas).',
    'replica.fetch.wait.max.ms':
      'How long the leader may delay a follower’s Fetch request while there are no new records.',
    'replica.fetch.min.bytes': 'The leader delays a follower’s Fetch request until this many bytes are available.',
    'replica.fetch.max.bytes':
      'The maximum number of bytes that a follower fetches per partition. The first batch is returned even if it is larger.',
    'replica.fetch.response.max.bytes':
      'The maximum size of a response to a follower’s Fetch request. The first batch is returned even if it is larger.',
    'replica.fetch.backoff.ms': 'How long a follower waits after an error before it fetches that partition again.',
    'replica.socket.timeout.ms': 'How long a follower waits for a Fetch response.',
    'replica.selector.class':
      'Selects the replica that a consumer reads from. The default is the leader; RackAwareReplicaSelector prefers the consumer’s rack.',
    'num.replica.fetchers': 'The number of threads that replicate from each other broker.',
    'leader.replication.throttled.rate':
      'The maximum bytes per second that a leader sends to throttled followers outside the ISR.',
    'follower.replication.throttled.rate':
      'The maximum bytes per second that throttled followers outside the ISR fetch.',
    'quota.window.num': 'The number of time windows over which a client’s rate is averaged for its quota.',
    'quota.window.size.seconds': 'The length of each time window for client quotas.',
    'replication.quota.window.num': 'The number of time windows over which the throttled rate is averaged.',
    'replication.quota.window.size.seconds': 'The length of each time window for replication throttling.',
    'max.incremental.fetch.session.cache.slots':
      'The maximum number of fetch sessions on a broker. With a session, a Fetch request lists only the partitions that changed.',
    'replica.high.watermark.checkpoint.interval.ms': 'How often high watermarks are written to disk.',
    'log.flush.scheduler.interval.ms': 'How often the broker checks whether any log needs to be flushed.',
    'log.flush.offset.checkpoint.interval.ms':
      'How often the broker records how far each log is flushed. Crash recovery starts at that offset, the recovery point.',
    'log.flush.start.offset.checkpoint.interval.ms': 'How often the broker writes each log’s start offset to disk.',
    'log.retention.check.interval.ms': 'How often the broker checks for segments to delete.',
    'log.initial.task.delay.ms':
      'How long after startup the broker begins its periodic flush, checkpoint and retention tasks.',
    'log.cleaner.enable':
      'Whether the log cleaner runs. Without it, topics with cleanup.policy=compact are not compacted.',
    'log.cleaner.backoff.ms': 'How long the log cleaner sleeps when there is nothing to compact.',
    'log.cleaner.dedupe.buffer.size':
      'The memory for the keys of one compaction pass. Records that do not fit are left for the next pass.',
    'log.cleaner.io.buffer.size': 'The memory for the log cleaner’s read and write buffers.',
    'log.cleaner.io.buffer.load.factor': 'The fraction of log.cleaner.dedupe.buffer.size that may be filled.',
    'offsets.topic.num.partitions':
      'The number of partitions of __consumer_offsets, which spreads consumer groups across brokers.',
    'offsets.topic.replication.factor':
      'The replication factor of __consumer_offsets, the topic that stores committed offsets.',
    'offsets.topic.segment.bytes':
      'The segment size of __consumer_offsets. Small segments are compacted sooner and load faster.',
    'offsets.retention.minutes': 'How long committed offsets are retained after a group has lost its last member.',
    'offsets.retention.check.interval.ms': 'How often a group coordinator checks for expired offsets.',
    'offsets.commit.timeout.ms': 'How long an offset commit waits to be replicated in __consumer_offsets.',
    'offset.metadata.max.bytes': 'The maximum size of the metadata that a consumer commits with an offset.',
    'group.min.session.timeout.ms': 'The smallest session.timeout.ms that a consumer may use.',
    'group.max.session.timeout.ms': 'The largest session.timeout.ms that a consumer may use.',
    'group.initial.rebalance.delay.ms':
      'How long the coordinator waits for more members before the first rebalance of an empty group.',
    'group.max.size': 'The maximum number of members in a group.',
    'group.consumer.session.timeout.ms':
      'In the consumer protocol (KIP-848), a member that sends no heartbeat for this long is removed.',
    'group.consumer.heartbeat.interval.ms': 'In the consumer protocol (KIP-848), how often members send a heartbeat.',
    'group.consumer.max.size': 'In the consumer protocol (KIP-848), the maximum number of members in a group.',
    'transaction.state.log.num.partitions':
      'The number of partitions of __transaction_state, which spreads transactional ids across brokers.',
    'transaction.state.log.replication.factor':
      'The replication factor of __transaction_state, the topic that stores the state of transactions.',
    'transaction.state.log.min.isr': 'The min.insync.replicas of __transaction_state.',
    'transaction.state.log.segment.bytes':
      'The segment size of __transaction_state. Small segments are compacted sooner and load faster.',
    'transaction.max.timeout.ms': 'The largest transaction.timeout.ms that a producer may use.',
    'producer.id.expiration.ms': 'A producer id and its sequence numbers expire after this long without a write.',
    'producer.id.expiration.check.interval.ms': 'How often a broker checks for expired producer ids.',
    'transactional.id.expiration.ms': 'A transactional id expires after this long without use.',
    'transaction.abort.timed.out.transaction.cleanup.interval.ms':
      'How often a transaction coordinator aborts transactions that have timed out.',
    'transaction.remove.expired.transaction.cleanup.interval.ms':
      'How often a transaction coordinator removes expired transactional ids.',
    'transaction.partition.verification.enable':
      'Whether a leader verifies with the coordinator that its partition is in a transaction before it appends the first record.',
    'process.roles': 'Whether the server is a broker, a controller or both.',
    'max.request.partition.size.limit': 'The most partitions in one DescribeTopicPartitions response.',
    'group.consumer.migration.policy': 'The directions in which a running group may change its protocol.',
    'cordoned.log.dirs': 'The log directories that take no new replicas, or * for all.',
    'controller.listener.names': 'The listeners that controllers use.',
    'controller.quorum.voters': 'The ids and addresses of the voters in a static quorum.',
    'controller.quorum.election.timeout.ms': 'The least time that a candidate waits for votes before it tries again.',
    'controller.quorum.election.backoff.max.ms': 'The longest wait before another election.',
    'controller.quorum.fetch.timeout.ms': 'A standby controller that cannot fetch for this long starts an election.',
    'controller.quorum.request.timeout.ms': 'How long a request to the quorum waits for its response.',
    'controller.quorum.retry.backoff.ms': 'The wait before a failed request to the quorum is retried.',
    'controller.quorum.fetch.max.bytes': 'The bytes that one fetch of the metadata log asks for.',
    'controller.quorum.fetch.snapshot.max.bytes': 'The bytes that one fetch of a metadata snapshot asks for.',
    'controller.quorum.append.linger.ms': 'How long the active controller collects records before it writes them.',
    'controller.quorum.bootstrap.servers': 'The addresses at which a server finds a dynamic quorum.',
    'initial.broker.registration.timeout.ms': 'A starting broker exits if it cannot register within this time.',
    'unclean.leader.election.interval.ms':
      'How often the controller looks for partitions that need and allow an unclean election.',
    'metadata.log.max.snapshot.interval.ms': 'The longest time between metadata snapshots while there are new records.',
    'metadata.log.segment.bytes': 'The maximum size of a segment of the metadata log.',
    'metadata.log.segment.ms': 'The age at which a segment of the metadata log is rolled.',
    'metadata.max.retention.bytes': 'Above this total size, old metadata segments and snapshots are deleted.',
    'metadata.max.retention.ms': 'How long metadata segments and snapshots are kept if a newer snapshot replaces them.',
    'broker.session.timeout.ms': 'The controller fences a broker that sends no heartbeat for this long.',
    'broker.heartbeat.interval.ms': 'How often a broker sends a heartbeat to the active controller.',
    'metadata.max.idle.interval.ms': 'How often the active controller writes a NoOpRecord. 0 disables these records.',
    'metadata.log.max.record.bytes.between.snapshots':
      'A metadata snapshot is written after this many bytes of records.',
    'group.share.session.timeout.ms': 'How long a share group keeps a member that sends no heartbeat.',
    'group.share.heartbeat.interval.ms': 'The time between the heartbeats of a share consumer.',
    'group.share.max.size': 'The maximum number of members in a share group.',
    'group.share.assignment.interval.ms': 'The minimum time between two assignments of a share group.',
    'group.share.initialize.retry.interval.ms': 'When an unfinished initialization of share state is repeated.',
    'group.share.delivery.count.limit': 'The number of failed deliveries after which a record is archived.',
    'group.share.record.lock.duration.ms': 'How long a record stays locked for one share consumer.',
    'group.share.partition.max.record.locks':
      'How many records from its start offset on a share group may have in flight.',
    'group.share.max.share.sessions': 'The maximum number of share sessions on a broker.',
    'share.coordinator.state.topic.num.partitions': 'The number of partitions of __share_group_state.',
    'share.coordinator.state.topic.replication.factor': 'The replication factor of __share_group_state.',
    'share.coordinator.state.topic.min.isr': 'The min.insync.replicas of __share_group_state.',
    'share.coordinator.state.topic.segment.bytes': 'The segment size of __share_group_state.',
    'share.coordinator.state.topic.prune.interval.ms':
      'How often outdated records are deleted from __share_group_state.',
    'share.coordinator.snapshot.update.records.per.snapshot':
      'The number of updates between two snapshots of share state.',
    'share.coordinator.cold.partition.snapshot.interval.ms':
      'The age at which a snapshot of share state is written again.',
    'share.coordinator.write.timeout.ms': 'How long the share coordinator waits for a write to be replicated.',
    'add.partitions.to.txn.retry.backoff.ms':
      'The wait before a broker tries again to add a partition to a transaction.',
    'add.partitions.to.txn.retry.backoff.max.ms': 'How long a broker keeps trying to add a partition to a transaction.',
  },
  producer: {
    'client.id': 'The name that the producer sends with its requests. Producers with the same id share a quota.',
    acks: 'Which acknowledgment the producer waits for: 0 for none, 1 for the leader, all for every in-sync replica.',
    'batch.size': 'The maximum size in bytes of a batch of records for one partition.',
    'linger.ms': 'How long a batch waits for more records before it is sent.',
    'buffer.memory': 'The memory for records that are not acknowledged yet. When it is full, send() blocks.',
    'max.block.ms': 'How long send() may block for buffer memory or metadata before it fails.',
    'max.request.size': 'The maximum size of a request, which also limits the size of a record.',
    'max.in.flight.requests.per.connection':
      'The maximum number of requests to one broker that are waiting for a response.',
    'delivery.timeout.ms': 'A record fails if it is not acknowledged within this time, including all retries.',
    retries: 'How many times a failed request is retried, within delivery.timeout.ms.',
    'compression.type': 'The codec that compresses each batch before it is sent.',
    'compression.gzip.level': 'The gzip level: 1 is fastest and 9 compresses best.',
    'compression.lz4.level': 'The lz4 level. Higher levels compress better but are slower.',
    'compression.zstd.level': 'The zstd level. Higher levels compress better but are slower.',
    'enable.idempotence':
      'Adds sequence numbers to batches, so that brokers discard duplicates. It is on unless acks or retries conflicts with it. More than five requests in flight turn it off in Kafka 3.9, and are an error in Kafka 4 unless it is false.',
    'transactional.id':
      'Identifies a transactional producer across restarts. A new producer with the same id fences the old one, which can no longer write.',
    'transaction.timeout.ms': 'The coordinator aborts a transaction that stays open longer than this.',
    'partitioner.class':
      'Chooses each record’s partition. Leave it unset for the default partitioner. RoundRobinPartitioner rotates through the partitions and ignores keys.',
    'partitioner.ignore.keys': 'Whether the default partitioner treats records with a key like records without one.',
    'partitioner.adaptive.partitioning.enable':
      'Whether fewer records without a key are sent to partitions on slower brokers.',
    'partitioner.availability.timeout.ms':
      'Records without a key avoid a partition whose broker has accepted no requests for this long. 0 disables this.',
  },
  consumer: {
    'client.id': 'The name that the consumer sends with its requests. Consumers with the same id share a quota.',
    'client.rack':
      'The consumer’s rack or zone. Brokers with a rack-aware replica selector direct it to a replica in that rack.',
    'allow.auto.create.topics':
      'Whether subscribing to a topic that does not exist creates it. The brokers must also allow this.',
    'auto.offset.reset':
      'Where to start when there is no committed offset or it is out of range: earliest, latest, or none to throw an exception.',
    'group.instance.id':
      'Makes the consumer a static member. If it restarts within its session timeout, it gets the same partitions without a rebalance.',
    'group.protocol':
      'With classic, one member assigns the partitions. With consumer (KIP-848), the coordinator does; the scenario must enable that protocol.',
    'group.remote.assignor': 'The assignor that the coordinator uses with group.protocol=consumer: uniform or range.',
    'partition.assignment.strategy':
      'The assignors that this consumer supports, in order of preference. An assignor distributes partitions among a group’s members.',
    'session.timeout.ms':
      'A consumer that sends no heartbeat for this long is removed from its group, and its partitions are reassigned.',
    'heartbeat.interval.ms':
      'How often a consumer sends a heartbeat to its coordinator. The response tells it when a rebalance starts.',
    'max.poll.interval.ms':
      'A consumer that does not call poll() for this long leaves its group. A rebalance also waits this long for each member.',
    'share.acknowledgement.mode':
      'With implicit, the next poll() accepts all records of the last one. With explicit, the application acknowledges each.',
    'share.acquire.mode':
      'With record_limit, a share consumer acquires at most max.poll.records. Otherwise it acquires whole batches.',
    'max.poll.records': 'The maximum number of records that one poll() returns.',
    'enable.auto.commit': 'Whether poll() periodically commits the offsets of the records that it has returned.',
    'auto.commit.interval.ms': 'How often offsets are committed with enable.auto.commit=true.',
    'isolation.level':
      'With read_committed, the consumer skips records of aborted transactions and waits for open transactions to end.',
    'default.api.timeout.ms': 'The timeout for blocking calls such as commitSync().',
    'fetch.min.bytes': 'The broker delays a Fetch response until this many bytes are available.',
    'fetch.max.wait.ms': 'How long the broker may delay a Fetch response while it waits for fetch.min.bytes.',
    'fetch.max.bytes': 'The maximum size of a Fetch response. The first batch is returned even if it is larger.',
    'max.partition.fetch.bytes':
      'The maximum number of bytes fetched per partition. The first batch is returned even if it is larger.',
  },
  /** Configs shared by producers and consumers. */
  client: {
    'request.timeout.ms': 'How long the client waits for a response before it retries or fails the request.',
    'metadata.max.age.ms': 'The client refreshes its metadata at least this often.',
    'retry.backoff.ms': 'The delay before the first retry. It doubles with each further retry.',
    'retry.backoff.max.ms': 'The maximum delay between retries.',
    'reconnect.backoff.ms':
      'The delay before reconnecting to a broker. It doubles with each failed attempt, unless it is set without reconnect.backoff.max.ms.',
    'reconnect.backoff.max.ms': 'The maximum delay between connection attempts.',
    'socket.connection.setup.timeout.ms': 'How long the client waits for a connection to be established.',
    'metadata.recovery.strategy':
      'With rebootstrap, a client that can reach no known broker returns to its bootstrap servers.',
    'metadata.recovery.rebootstrap.trigger.ms':
      'A client that gets no metadata for this long returns to its bootstrap servers.',
  },
} as const;
