import { listWithAnd, pluralize } from '../../projection/words-en.ts';

/** Returns a function that names a part of some brokers. */
const ofBrokers =
  (part: string) =>
  (ids: readonly number[], areAll: boolean): string =>
    areAll
      ? `every broker’s ${part}`
      : ids.length === 1
        ? `broker ${ids[0]}’s ${part}`
        : `${part} on brokers ${listWithAnd(ids)}`;

/** Lists the rates that are not null, or returns nothing if all are. */
function describeParts(start: string, ...parts: readonly (readonly [rate: string | null, of: string])[]): string {
  const present = parts.flatMap(([rate, of]) => (rate === null ? [] : `${rate} ${of}`));
  return present.length === 0 ? '' : `${start} ${listWithAnd(present)}.`;
}

/** The Cluster level under load. Figures arrive as text, with their units. */
export const loadEn = {
  resources: {
    networkIn: 'Network in',
    networkOut: 'Network out',
    disk: 'Disk',
    requestThreads: 'Request threads',
    producerCpu: 'CPU',
    consumerProcessing: 'Processing',
  },
  shortResources: { networkIn: 'In', networkOut: 'Out', disk: 'Disk', requestThreads: 'Threads' },
  gauges: 'How busy each broker is',
  eachWay: (capacity: string) => `of ${capacity} each way`,
  noLimit: 'no limit',
  timeBusy: 'time busy',
  legend: { followers: 'followers', consumers: 'consumers', move: 'move', writing: 'writing', reading: 'reading' },
  notMeasured: 'Measuring…',
  load: 'Load',
  perSecond: (rate: string) => `${rate} records/s`,
  shortPerSecond: (rate: string) => `${rate} /s`,
  records: (size: string, topic: string | null) => (topic === null ? `${size} records` : `${size} records to ${topic}`),
  bufferUsed: (share: string) => `Buffer ${share} used`,
  bufferFull: 'Buffer full',
  sendWaits: 'Buffer full: send() waits',
  throttled: 'Throttled',
  fromDisk: 'From disk',
  fromPageCache: 'from the page cache',
  lagTrends: { rising: 'lag rising', falling: 'lag falling' },
  more: (count: number) => `${count} more`,
  choosePartition: (topic: string) => `Select another partition of ${topic}`,
  allInSync: 'All in sync',
  followerCount: (count: number) => pluralize(count, 'in-sync follower'),
  partition: 'Partition',
  addPartition: (topic: string) => `Add a partition to ${topic}`,

  /** What is the bottleneck, as the headline names it. */
  limits: {
    networkIn: ofBrokers('network in'),
    networkOut: ofBrokers('network out'),
    disk: ofBrokers('disk'),
    requestThreads: ofBrokers('request threads'),
    requestHandling: ofBrokers('time for each request'),
    diskWait: ofBrokers('wait for the disk'),
    followerRoundTrip: () => 'the round trip to followers',
  },
  clientLimits: {
    producerCpu: (client: string) => `${client}’s CPU`,
    consumerProcessing: (client: string) => `${client}’s processing`,
    buffer: (client: string) => `${client}’s buffer`,
    clientRoundTrip: (client: string) => `${client}’s round trip to the leader`,
  },
  bottleneckIs: (limit: string) => `The bottleneck is ${limit}`,
  noBottleneck: 'No bottleneck',
  arithmetic: {
    copies: (count: number, each: string, capacity: string, fill: 'full' | 'nearly' | 'most') =>
      `${count} × ${each} ${{ full: 'fills', nearly: 'nearly fills', most: 'takes most of' }[fill]} ${capacity}.`,
    card: (used: string, capacity: string) => `${used} of ${capacity} are in use.`,
    move: (used: string, brokerId: number, capacity: string) =>
      `moving replicas takes ${used} of broker ${brokerId}’s ${capacity}.`,
    requests: (count: string, ms: string, share: string, threadCount: number) =>
      `${count} requests × ${ms} ms take about ${share} of each second${threadCount === 1 ? '' : ` on ${threadCount} threads`}.`,
    disk: (writing: string, reading: string) => `${writing} of the time goes to writing, and ${reading} to reading.`,
    perRecord: (count: string, ms: string, share: string) =>
      `${count} records × ${ms} ms take about ${share} of each second.`,
    wait: (ms: string) => `each request waits ${ms} ms for it.`,
    longestWait: 'its requests wait longest for that.',
    buffer: (batchCount: number, partitionCount: number) =>
      `it has room for only ${batchCount} ${batchCount === 1 ? 'batch' : 'batches'}, for ${pluralize(partitionCount, 'partition')}.`,
    quota: (client: string, rate: string | null) =>
      rate === null ? `a quota throttles ${client}.` : `a quota holds ${client} to ${rate} on each broker.`,
    keepsUp: (rate: string) => `the cluster keeps up with ${rate} records per second.`,
    idle: 'no producer is sending.',
  },
  bottleneck: 'the bottleneck',
  isStalled: (client: string) => `${client} is stalled`,
  stalled: 'its records do not get through.',
  stalledReader: 'it gets no records.',
  measuring: 'Measuring the load…',
  measuringAgain: 'The bottleneck is named once the figures are steady.',
  causes: {
    copies: (followerCount: number, readerCount: number) =>
      `A leader sends each record to ${listWithAnd([
        ...(followerCount === 0 ? [] : [pluralize(followerCount, 'follower')]),
        ...(readerCount === 0 ? [] : [pluralize(readerCount, 'consumer')]),
      ])}.`,
    networkOut: (followers: string | null, consumers: string | null) =>
      describeParts('A leader sends', [followers, 'to followers'], [consumers, 'to consumers']),
    networkIn: (producers: string | null, followers: string | null) =>
      describeParts('A broker receives', [producers, 'from producers'], [followers, 'as a follower']),
    moving: 'A reassignment adds its own traffic until it ends.',
    buffer: 'When buffer.memory is used up, batches leave before they are full.',
    move: 'A new replica fetches the whole log from its leader, beside the new records.',
    unbatched: (fetchCount: number) =>
      `Without batching, each record costs one Produce${fetchCount === 0 ? '' : ` and about ${fetchCount} Fetch request${fetchCount === 1 ? '' : 's'}`}.`,
    requests: 'Each Produce and each Fetch occupies a thread, however little it carries.',
    replay: (clients: readonly string[]) =>
      `Old records for ${listWithAnd(clients)} are no longer in the page cache, so they come from the disk.`,
    diskReads: 'Records that are no longer in the page cache come from the disk.',
    diskWrites: 'Appends wait while too many dirty pages have yet to reach the disk.',
    producerCpu: 'send() compresses each record on the application’s thread.',
    consumerProcessing: 'The application handles one record at a time.',
    followerRoundTrip:
      'With acks=all, a leader reads a producer’s next request only once the previous one is replicated.',
    clientRoundTrip: 'Too few requests are in flight, or each carries too little.',
    requestHandling: 'A broker handles one request of a connection at a time.',
    diskWait: 'A broker reads a producer’s next request only once the previous one is written.',
    quota: 'The broker delays its requests, and reports no error.',
  },
  shortfall: (done: string, offered: string, client: string | null) =>
    `Only ${done} of ${client === null ? '' : `${client}’s `}${offered} records per second are acknowledged.`,
  shortfallWithoutAcks: (done: string, offered: string, client: string | null) =>
    `Only ${done} of ${client === null ? '' : `${client}’s `}${offered} records per second are sent.`,
  fallingBehind: (client: string, lag: string) => `${client} is ${lag} records behind, and is not catching up.`,
  backlog: (client: string) => `${client} has a backlog of unsent batches.`,
  behind: (client: string, lag: string) => `${client} is ${lag} records behind.`,
  busiest: (limit: string, share: string) => `The busiest part is ${limit}, at ${share}.`,
  stillMoving: 'Replicas are still moving.',
  raiseLoad: 'Raise the load to find the limit.',
  smallOnPurpose: 'These machines are small on purpose.',

  details: {
    why: 'What limits the throughput?',
    whyClient: 'Show the bottleneck that holds it back',
    parts: {
      producers: 'From producers',
      followersIn: 'From leaders, as a follower',
      followersOut: (count: number) => `To ${pluralize(count, 'follower')}`,
      consumers: (names: readonly string[]) =>
        `To ${names.length > 2 ? `${names.length} consumers` : listWithAnd(names)}`,
      move: 'Moving replicas',
      other: 'Headers and other messages',
      writing: 'Writing',
      reading: 'Reading',
      diskWait: 'Waiting for the disk',
    },
    requests: {
      produce: 'Produce',
      followerFetch: 'Fetch from followers',
      consumerFetch: 'Fetch from consumers',
      other: 'Other requests',
    },
    full: 'A resource counts as full from 80%, because it idles between requests. It stays outlined while it is above 70%.',
    mean: 'The headline has the mean of the outlined brokers, and this table the fullest one.',
    notLimiting: 'This is busy, but no client is held back mainly by it.',
    blocked:
      'The latency counts from the moment that send() accepts a record. While the buffer is full, further records wait in the application, and that wait is in no chart.',
    metrics: {
      networkIn: 'Kafka reports this as BytesInPerSec and ReplicationBytesInPerSec.',
      networkOut: 'Kafka reports this as ReplicationBytesOutPerSec and BytesOutPerSec.',
      disk: 'Appends go to the page cache, and reach the disk in bursts. Kafka has no metric for this: use iostat, and watch LocalTimeMs of Produce rise.',
      requestThreads: 'Kafka reports the threads’ idle time as RequestHandlerAvgIdlePercent.',
      producerCpu:
        'In production, the producer’s CPU is full while the brokers are not, and bufferpool-wait-ratio is 0.',
      consumerProcessing: 'In production, records-lag-max rises while poll-idle-ratio-avg is near 0.',
      followerRoundTrip: 'Kafka reports this as RemoteTimeMs of Produce.',
      clientRoundTrip: 'In production, the client’s request latency is far above the broker’s TotalTimeMs.',
      requestHandling: 'Kafka reports this as LocalTimeMs of Produce.',
      diskWait: 'Kafka reports this as LocalTimeMs of Produce.',
      buffer: 'A producer reports this as a high bufferpool-wait-ratio, while batch-size-avg is far below batch.size.',
      quota: 'A client reports this as produce-throttle-time-avg or fetch-throttle-time-avg.',
      stalled: 'Kafka reports the usual causes as OfflinePartitionsCount and UnderMinIsrPartitionCount.',
    },
    try: 'Try',
    nothingToTry: 'One producer can do no more. Add a producer, and divide the load between them.',
  },
  remedies: {
    batch: (bytes: number) => `Use batch.size=${bytes}`,
    partitions: (count: number) => `Use ${count} partitions`,
    threads: (count: number) => `Use ${count} request threads`,
    lz4: 'Compress with lz4',
    buffer: 'Raise buffer.memory',
    lowerLoad: (rate: number) => `Lower the load to ${rate} until the move ends`,
    reassign: 'Spread the replicas evenly',
    elect: 'Elect the preferred leaders',
    quota: (clientId: string, rate: string) => `Give ${clientId} a quota of ${rate}`,
    removeQuota: (clientId: string) => `Remove ${clientId}’s quota`,
    restart: (brokerId: number) => `Restart broker ${brokerId}`,
    addBroker: 'Add a broker',
    addConsumer: 'Add a consumer',
  },
};
