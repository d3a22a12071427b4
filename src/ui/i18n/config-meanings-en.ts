/**
 * A one-sentence description of each supported config. Broker defaults for topic configs use the topic config's
 * description.
 */
export const configMeaningsEn = {
  topic: {
    'segment.bytes': 'A segment that would grow beyond this is closed, and a new one begins.',
    'segment.ms': 'Once a segment’s first record is this old, the next append closes it, full or not.',
    'segment.jitter.ms': 'Up to this much is taken off segment.ms by chance, so that not all logs roll at once.',
    'segment.index.bytes': 'Room for a segment’s offset index; when that is full, the segment is closed.',
    'index.interval.bytes': 'The index gets an entry after so many bytes: more entries, shorter searches.',
    'flush.messages': 'After so many records the log is forced to the device (fsync).',
    'flush.ms': 'A log that was not forced to the device for so long is, at the next look.',
    'retention.bytes': 'The oldest segments of a partition go as long as at least this much remains; -1: no limit.',
    'retention.ms': 'A segment whose newest record is older than this is deleted; -1: never.',
    'file.delete.delay.ms': 'Files of a deleted segment stay this long, renamed to .deleted.',
    'max.message.bytes': 'The largest batch that is taken, as it arrives: compressed.',
    'cleanup.policy':
      'delete: old segments go by age and size. compact: of each key the last record stays. Both work together.',
    'delete.retention.ms': 'A tombstone stays this long after cleaning, so that readers still learn of the deletion.',
    'min.compaction.lag.ms': 'A record is not compacted away before it is this old.',
    'max.compaction.lag.ms':
      'A record that has waited this long makes its log due for cleaning; the cleaner may come later.',
    'min.cleanable.dirty.ratio': 'The cleaner begins when this share of the log has not been cleaned yet.',
    'min.insync.replicas': 'Writes with acks=all are refused while fewer replicas than this are in sync.',
    'unclean.leader.election.enable':
      'When no replica in sync is left, another may lead: available again, and records may be lost.',
    'compression.type': 'What the log is compressed with; producer keeps each batch as it was sent.',
    'compression.gzip.level': 'How hard gzip works where the broker compresses: 1 is fast, 9 is small.',
    'compression.lz4.level': 'How hard lz4 works where the broker compresses: higher is smaller and slower.',
    'compression.zstd.level': 'How hard zstd works where the broker compresses: higher is smaller and slower.',
    'message.timestamp.type':
      'Whose clock stamps a record: the producer’s (CreateTime) or the broker’s (LogAppendTime).',
    'message.timestamp.difference.max.ms':
      'Older name for the two limits on a producer’s timestamps; it counts where those are not set.',
    'message.timestamp.before.max.ms': 'A producer’s timestamp may lie this far behind the broker’s clock.',
    'message.timestamp.after.max.ms': 'A producer’s timestamp may lie this far ahead of the broker’s clock.',
    'leader.replication.throttled.replicas':
      'Whose records their leaders send no faster than the quota allows: * for all, or partition:broker.',
    'follower.replication.throttled.replicas':
      'Which followers fetch no faster than the quota allows: * for all, or partition:broker.',
  },
  broker: {
    'broker.id': 'The broker’s number in the cluster.',
    'node.id': 'The same number, by the name that KRaft has for it.',
    'broker.rack': 'Where the broker stands; replicas of a partition are spread over racks.',
    listeners: 'Where the broker takes connections.',
    'zookeeper.connect': 'The ZooKeeper servers that the broker may turn to.',
    'zookeeper.session.timeout.ms': 'A broker that ZooKeeper has not heard of for so long counts as dead.',
    'zookeeper.connection.timeout.ms':
      'How long a starting broker waits for ZooKeeper; without a value, as long as a session lasts.',
    'zookeeper.max.in.flight.requests': 'How many requests to ZooKeeper a broker has under way before it waits.',
    'log.dir': 'The directory of all logs, where log.dirs names none.',
    'log.dirs': 'The directories of the logs, each thought of as a disk of its own.',
    'auto.create.topics.enable': 'Whether a topic is created when a client asks for one that is not there.',
    'num.partitions': 'Partitions of a topic that is created without saying how many.',
    'default.replication.factor': 'Replicas of a topic that is created without saying how many.',
    'delete.topic.enable': 'Whether topics can be deleted.',
    'auto.leader.rebalance.enable': 'Whether the controller gives leadership back to preferred replicas by itself.',
    'leader.imbalance.check.interval.seconds': 'How often the controller looks whether preferred replicas lead.',
    'leader.imbalance.per.broker.percentage':
      'It acts when others lead more than this share of a broker’s preferred partitions.',
    'controlled.shutdown.enable': 'Whether a broker hands its leaderships over before it stops.',
    'controlled.shutdown.max.retries': 'How often it asks the controller for that again.',
    'controlled.shutdown.retry.backoff.ms': 'How long it waits before it asks again.',
    'controller.socket.timeout.ms': 'How long controller and broker wait for each other’s answers.',
    'request.timeout.ms': 'How long the broker waits for an answer where it is the one that asks.',
    'fetch.max.bytes': 'The most that a consumer’s fetch brings; a first batch that is larger comes all the same.',
    'replica.lag.time.max.ms': 'A follower that was not caught up for so long leaves the ISR.',
    'replica.fetch.wait.max.ms': 'How long a leader may hold a follower’s fetch while there is nothing new.',
    'replica.fetch.min.bytes': 'A follower’s fetch waits until there is this much.',
    'replica.fetch.max.bytes':
      'The most that a follower’s fetch brings of one partition; a first batch that is larger comes all the same.',
    'replica.fetch.response.max.bytes':
      'The most that a follower’s fetch brings, all partitions together; a first batch that is larger comes all the same.',
    'replica.fetch.backoff.ms': 'A follower leaves a partition alone for so long after an error.',
    'replica.socket.timeout.ms': 'How long a follower waits for the answer to its fetch.',
    'replica.selector.class':
      'Who picks the replica that a consumer reads from; RackAwareReplicaSelector picks one in its rack, without a class it is the leader.',
    'num.replica.fetchers': 'How many threads copy from each other broker.',
    'leader.replication.throttled.rate':
      'How many bytes a second a leader sends to throttled followers that are not in sync.',
    'follower.replication.throttled.rate': 'How many bytes a second throttled replicas that are not in sync may fetch.',
    'replication.quota.window.num': 'Over how many windows of time throttled bytes are averaged.',
    'replication.quota.window.size.seconds': 'How long one of these windows is.',
    'max.incremental.fetch.session.cache.slots':
      'How many fetch sessions a broker remembers, so that fetches name only what changed.',
    'replica.high.watermark.checkpoint.interval.ms': 'How often high watermarks are written to the disk.',
    'log.flush.scheduler.interval.ms': 'How often the broker looks for logs that are due to be flushed.',
    'log.flush.offset.checkpoint.interval.ms':
      'How often the broker notes how far its logs are flushed: after a crash it reads on from there.',
    'log.flush.start.offset.checkpoint.interval.ms': 'How often the broker notes where its logs begin.',
    'log.retention.check.interval.ms': 'How often the broker looks for segments that are to be deleted.',
    'log.initial.task.delay.ms': 'How long after its start a broker begins with these rounds.',
    'log.cleaner.enable': 'Whether compacted topics are compacted.',
    'log.cleaner.backoff.ms': 'How long the cleaner sleeps when there is nothing to clean.',
    'log.cleaner.dedupe.buffer.size': 'Memory for the keys of one cleaning; what does not fit waits for the next.',
    'log.cleaner.io.buffer.size': 'Memory that a cleaning reads and writes through.',
    'log.cleaner.io.buffer.load.factor': 'How full the memory for keys may get.',
    'offsets.topic.num.partitions':
      'Over how many partitions, and so how many brokers, groups and their offsets are spread.',
    'offsets.topic.replication.factor': 'How many copies there are of what groups have committed.',
    'offsets.topic.segment.bytes':
      'Segments of __consumer_offsets are this small, so that they are soon compacted and quick to load.',
    'offsets.retention.minutes': 'Offsets of a group without members are forgotten after this time.',
    'offsets.retention.check.interval.ms': 'How often a coordinator looks for offsets that nobody needs any more.',
    'offsets.commit.timeout.ms': 'How long a commit may wait for the replicas of __consumer_offsets.',
    'offset.metadata.max.bytes': 'The longest note that a consumer may leave with an offset.',
    'group.min.session.timeout.ms': 'The shortest session.timeout.ms that a consumer may ask for.',
    'group.max.session.timeout.ms': 'The longest session.timeout.ms that a consumer may ask for.',
    'group.initial.rebalance.delay.ms':
      'An empty group waits this long for more members before it assigns for the first time.',
    'group.max.size': 'How many members a group may have.',
    'group.consumer.session.timeout.ms':
      'In groups of the next generation protocol: a member that is silent for so long is out.',
    'group.consumer.heartbeat.interval.ms':
      'In groups of the next generation protocol: how often members are to tell where they are.',
    'group.consumer.max.size': 'How many members a group of the next generation protocol may have.',
    'transaction.state.log.num.partitions':
      'Over how many partitions, and so how many brokers, transactional ids are spread.',
    'transaction.state.log.replication.factor': 'How many copies there are of what transactions have come to.',
    'transaction.state.log.min.isr': 'So many replicas must have what a transaction coordinator decides.',
    'transaction.state.log.segment.bytes':
      'Segments of __transaction_state are this small, so that they are soon compacted and quick to load.',
    'transaction.max.timeout.ms': 'The longest transaction.timeout.ms that a producer may ask for.',
    'producer.id.expiration.ms': 'A producer that sent nothing for this long is forgotten, with its sequences.',
    'producer.id.expiration.check.interval.ms': 'How often a broker looks for producers that it may forget.',
    'transactional.id.expiration.ms': 'A transactional id that nobody has used for this long is forgotten.',
    'transaction.abort.timed.out.transaction.cleanup.interval.ms':
      'How often a coordinator looks for transactions that have been open for too long.',
    'transaction.remove.expired.transaction.cleanup.interval.ms':
      'How often a coordinator looks for transactional ids that nobody uses.',
    'transaction.partition.verification.enable':
      'A leader asks the coordinator whether its partition belongs to a transaction before it writes the first record of it.',
  },
  producer: {
    acks: 'Who must have a record before it counts as sent: 0 nobody, 1 the leader, all every replica in sync.',
    'batch.size': 'Records for one partition travel together up to this size.',
    'linger.ms': 'How long a batch waits for more records before it is sent.',
    'buffer.memory': 'Room for records that are not sent yet; when it is full, sending waits.',
    'max.block.ms': 'How long sending may wait for room or for metadata before it fails.',
    'max.request.size': 'The largest request, and so the largest record.',
    'max.in.flight.requests.per.connection': 'How many requests may be under way to one broker.',
    'delivery.timeout.ms': 'A record that is not acknowledged within this time has failed, whatever was tried.',
    retries: 'How often a failed request is sent again, as long as delivery.timeout.ms allows.',
    'compression.type': 'What batches are compressed with before they are sent.',
    'compression.gzip.level': 'How hard gzip works: 1 is fast, 9 is small.',
    'compression.lz4.level': 'How hard lz4 works: higher is smaller and slower.',
    'compression.zstd.level': 'How hard zstd works: higher is smaller and slower.',
    'enable.idempotence':
      'Numbers each batch, so that a broker knows one that it has already written. On unless acks, retries or the requests under way forbid it.',
    'transactional.id':
      'The name under which a producer’s transactions go on after a restart; whoever starts with it fences the one before.',
    'transaction.timeout.ms': 'A transaction that is open longer is aborted by its coordinator.',
    'partitioner.class':
      'Who chooses the partition; empty is Kafka’s own way, RoundRobinPartitioner takes turns, whatever the key.',
    'partitioner.ignore.keys': 'Records with a key go wherever those without one go.',
    'partitioner.adaptive.partitioning.enable':
      'Records without a key go less often to partitions whose broker lags behind.',
    'partitioner.availability.timeout.ms':
      'A partition whose broker takes nothing for this long gets no records without a key; 0 waits for ever.',
  },
  consumer: {
    'client.rack': 'Where the consumer stands; brokers with a rack-aware selector send it to a replica there.',
    'allow.auto.create.topics':
      'Whether asking for a topic that is not there may create it; the brokers must allow it, too.',
    'auto.offset.reset':
      'Where to begin without a position, or when its records are gone: earliest, latest, or none, which is an error.',
    'group.instance.id':
      'A name that outlives restarts: a consumer that is back within its session gets its partitions again, without a rebalance.',
    'group.protocol':
      'classic: members assign among themselves. consumer: their coordinator assigns (KIP-848); here brokers take it only where a run allows it.',
    'group.remote.assignor': 'With group.protocol=consumer: how the coordinator is to assign, uniform or range.',
    'partition.assignment.strategy':
      'Who gets which partition: the assignors that this consumer knows, the one it likes best first.',
    'session.timeout.ms':
      'A consumer that its group has not heard from for this long is out, and others get its partitions.',
    'heartbeat.interval.ms':
      'How often a consumer tells its coordinator that it is there, and so how soon it learns of a rebalance.',
    'max.poll.interval.ms':
      'Who works longer than this between two polls leaves its group; a rebalance waits as long for each member.',
    'max.poll.records': 'The most records that one poll hands to the application.',
    'enable.auto.commit': 'Whether offsets are committed on the way, by the clock and not by what is processed.',
    'auto.commit.interval.ms': 'How often that happens.',
    'isolation.level':
      'read_committed leaves out records of aborted transactions, and waits for those that are still open.',
    'default.api.timeout.ms': 'How long a call such as a commit may take before it fails.',
    'fetch.min.bytes': 'A fetch waits until there is this much.',
    'fetch.max.wait.ms': 'How long a fetch waits at most.',
    'fetch.max.bytes': 'The most that one fetch brings; a first batch that is larger comes all the same.',
    'max.partition.fetch.bytes':
      'The most that one fetch brings of one partition; a first batch that is larger comes all the same.',
  },
  /** Configs shared by producers and consumers. */
  client: {
    'request.timeout.ms': 'How long the client waits for an answer before it gives the request up.',
    'metadata.max.age.ms': 'Metadata that is this old is asked for anew.',
    'retry.backoff.ms': 'The wait before a first retry; each further one is twice as long.',
    'retry.backoff.max.ms': 'The longest wait between two retries.',
    'reconnect.backoff.ms': 'The wait before a broker that could not be reached is tried again; it doubles each time.',
    'reconnect.backoff.max.ms': 'The longest wait between two attempts to connect.',
    'socket.connection.setup.timeout.ms': 'How long a connection may take to come about.',
  },
} as const;
