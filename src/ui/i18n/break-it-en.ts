import { zonesEn } from './zones-en.ts';
import { pluralize } from '../../projection/words-en.ts';

const number = (count: number): string => count.toLocaleString('en');
const steps = (count: number): string =>
  ['The set-up', 'One step', 'Two steps', 'Three steps', 'Four steps', 'Five steps'][count] ?? `${count} steps`;
const verb = (count: number, stem: string): string => (count > 1 ? stem : `${stem}s`);
const ELR_LIMIT = 'This tolerates min ISR − 1 unclean shutdowns, and a kill counts as one, just like a power cut.';

/** English strings for "Try to break it". They are loaded with its view. */
export const breakItEn = {
  intro: 'Highwater runs your cluster through random fault schedules until a guarantee fails.',
  guarantee: 'Guarantee',
  guarantees: {
    'no-loss': 'No acknowledged record is lost',
    'no-duplicates': 'No record is written twice',
    ordered: 'Records stay in order',
    'no-divergence': 'Replicas never diverge',
    'processed-at-least-once': 'Records are processed at least once',
    'processed-exactly-once': 'Records are processed exactly once',
  },
  faultsLabel: 'Faults it may use',
  faults: {
    kill: 'Kill and restart brokers',
    cut: 'Cut network links',
    pause: 'Pause brokers',
    zone: 'Power off or isolate a zone',
    power: 'Cut power (loses unflushed data)',
    disk: 'Fail, fill or slow disks',
    controller: 'Kill, pause or isolate controllers',
    client: 'Kill or pause consumers and processors',
  },
  needsFault: 'Choose at least one fault.',
  start: 'Start search',
  again: 'Search again',
  phases: {
    booting: 'Starting the cluster…',
    searching: 'Trying fault schedules…',
    shrinking: 'Searching for fewer steps…',
    fixing: 'Testing config changes…',
    done: 'Search finished',
    cancelled: 'Search cancelled',
  },
  number,
  tried: (all: number) => `of ${number(all)} schedules tried`,
  perSecond: 'per second',
  firstFailure: (seed: number) => `First failure: schedule ${number(seed)}`,
  questions: {
    'no-loss': 'Can these settings lose data?',
    'no-duplicates': 'Can these settings write a record twice?',
    ordered: 'Can these settings reorder records?',
    'no-divergence': 'Can replicas diverge with these settings?',
    'processed-at-least-once': 'Can a group skip a record?',
    'processed-exactly-once': 'Can a group repeat or skip a record?',
  },
  topics: {
    searched: (topics: readonly string[]) => `Topics searched: ${topics.join(', ')}.`,
    withDefaultProducer: (topics: readonly string[]) =>
      `Added a producer with Kafka’s defaults (acks=all) for: ${topics.join(', ')}. The result may differ with other producer configs.`,
    similar: (count: number) =>
      `Not searched: ${pluralize(count, 'topic')} with the same replication factor, min ISR and unclean election setting as a topic that has a producer.`,
    unacknowledged: (topics: readonly string[]) =>
      `Not searched: ${pluralize(topics.length, 'topic')} whose producer gets no acknowledgment even without faults (${topics.join(', ')}).`,
    groups: (groups: readonly string[]) => `Groups searched: ${groups.join(', ')}.`,
    idleGroups: (groups: readonly string[]) =>
      `Not searched: groups that process no record even without faults (${groups.join(', ')}).`,
    onlyProcessors:
      'In a cluster with processors, their committed output is checked, and plain consumers are left out.',
  },
  howTo: 'Choose a guarantee and the faults to allow, then start the search.',
  shownHere: 'The first schedule that violates the guarantee is shrunk to a few steps and shown here.',
  cluster: (title: string, brokers: number, mode: string) => `${title} · ${pluralize(brokers, 'broker')} · ${mode}`,
  served:
    'The search runs on a simulated copy of the served cluster’s brokers and topics, and does not affect it. Your real clients are not copied: producers with Kafka’s defaults (acks=all) write instead.',
  changed: 'Searching with these changes. The cluster on the stage does not have them.',
  openChanged: 'Open this cluster',
  undoChanges: 'Undo changes',
  noViolation: 'No violation found',
  held: (count: number) => `The guarantee held in ${number(count)} ${count === 1 ? 'schedule' : 'schedules'}`,
  noVerdict: 'No verdict',
  notAllSearched: 'The search found no violation, but could not test the whole cluster',
  gaps: {
    names: (names: readonly string[]) => `It could not test ${names.join(', ')}.`,
    input:
      'The imported files were not all read, or describe a cluster that does not work. The failure drill has the details.',
  },
  notAProof: 'This is not a proof. Other schedules, or faults that you did not allow, may still violate it.',
  failed: 'The search could not run',
  errors: {
    'no-topic': 'This cluster has no topic to write to. Add a topic, then search again.',
    'not-ready':
      'This cluster never became ready to accept writes, even without faults. Check its brokers, replication factor and configs.',
    'not-read': 'It gives no verdict on input that was not read.',
    crash: 'An unexpected error stopped it.',
    'no-group':
      'No consumer group or processor in this cluster processes records, even without faults. Add one, then search again.',
  },
  found: 'Counterexample found',
  allowed: 'Allowed by these settings',
  engineBug: 'Engine bug',
  engineBugNote: 'Kafka would not allow this, so it is a bug in Highwater. Please report it with the link.',
  headlines: {
    neverArrived: (count: number) => `${steps(count)} ${verb(count, 'lose')} a record without any error`,
    'no-loss': (count: number) => `${steps(count)} ${verb(count, 'lose')} an acknowledged record`,
    'no-duplicates': (count: number) => `${steps(count)} ${verb(count, 'write')} a record twice`,
    ordered: (count: number) => `${steps(count)} ${verb(count, 'put')} records out of order`,
    'no-divergence': (count: number) => `${steps(count)} ${verb(count, 'make')} the replicas diverge`,
    repeated: (count: number) => `${steps(count)} ${verb(count, 'make')} a group process a record twice`,
    skipped: (count: number) => `${steps(count)} ${verb(count, 'make')} a group skip a record`,
    repeatedOutput: (count: number) => `${steps(count)} ${verb(count, 'duplicate')} a processor’s output`,
    skippedOutput: (count: number) => `${steps(count)} ${verb(count, 'lose')} a processor’s output`,
  },
  shrunkFrom: (count: number) => `Shrunk from ${count} steps`,
  settings: (brokers: number, replicationFactor: number, minIsr: number) =>
    `${pluralize(brokers, 'broker')}, replication factor ${replicationFactor}, min ISR ${minIsr}`,
  tabs: { search: 'Random faults', drill: 'Failure drill' },
  drill: {
    intro:
      'Highwater fails each broker, each controller and each zone of your cluster, one at a time, and does a rolling restart.',
    question: 'Which single failures does this cluster survive?',
    howTo: 'Start the drill to get one row for each failure. Each row comes from a run that you can play.',
    start: 'Start drill',
    again: 'Drill again',
    phases: { searching: 'Playing failures…', done: 'Drill finished', cancelled: 'Drill cancelled' },
    tried: (all: number) => `of ${all} failures played`,
    failed: 'The drill could not run',
  },
  addBrokers: (count: number) => `after adding ${pluralize(count, 'broker')}`,
  replay: 'Replay',
  backToResult: 'Back to the result',
  play: 'Play',
  share: 'Share link',
  copied: 'Link copied',
  copyYourself: 'The link could not be copied. Copy it from here.',
  storyboard: 'Steps of the counterexample',
  omitted: (count: number) => `${pluralize(count, 'earlier step')} not shown`,
  broker: (id: number) => `broker ${id}`,
  controller: (id: number) => `controller ${id}`,
  commands: {
    killProcess: (machine: string) => `Kill ${machine}`,
    stopProcess: (machine: string) => `Stop ${machine}`,
    pauseProcess: (machine: string) => `Pause ${machine}`,
    resumeProcess: (machine: string) => `Resume ${machine}`,
    powerOff: (machine: string) => `Cut the power of ${machine}`,
    start: (machine: string) => `Restart ${machine}`,
    fillDisk: (machine: string) => `Fill the disk of ${machine}`,
    freeDisk: (machine: string) => `Free the disk of ${machine}`,
    failDisk: (machine: string) => `Fail the disk of ${machine}`,
    replaceDisk: (name: string) => `Replace the disk of ${name}`,
    healDisk: (machine: string) => `Repair the disk of ${machine}`,
    slowDisk: (machine: string) => `Change the disk speed of ${machine}`,
    corruptPage: (machine: string) => `Corrupt a file on ${machine}`,
    cutLink: (link: string) => `Cut the link ${link}`,
    healLink: (link: string) => `Restore the link ${link}`,
    slowLink: (link: string) => `Change the delay ${link}`,
    produce: (value: string) => `Send “${value}”`,
    zone: zonesEn.command,
    siteReload: 'Cut the power of the whole cluster',
  },
  events: {
    appended: (brokerId: number, value: string, offset: number) =>
      `Broker ${brokerId} appends “${value}” at offset ${offset}.`,
    appendedByOldLeader: (brokerId: number, value: string, offset: number) =>
      `Broker ${brokerId} still acts as the leader, and appends “${value}” at offset ${offset}.`,
    replicated: (brokerId: number, offset: number) => `Broker ${brokerId} replicates offset ${offset}.`,
    beforeAndAfter: (before: string, after: string) => `Before this step: ${before} After it: ${after}`,
    sent: 'The application passes the record to the producer.',
    acknowledged: (client: string) => `${client} gets the acknowledgment.`,
    retried: (client: string) => `${client} sends a batch again.`,
    elected: (brokerId: number) => `Broker ${brokerId} is elected leader.`,
    electedUncleanly: (brokerId: number) => `Broker ${brokerId} is elected leader from outside the ISR.`,
    leaderless: 'The partition has no leader.',
    isrShrunk: (isr: string) => `The ISR shrinks to [${isr}].`,
    truncated: (brokerId: number, offset: number) => `Broker ${brokerId} truncates its log to offset ${offset}.`,
    recovered: (brokerId: number, offset: number) =>
      `Broker ${brokerId} recovers only the records below offset ${offset}.`,
    none: 'The leader and the ISR stay the same.',
  },
  group: {
    lostPartition: (client: string) => `${client} has dropped out of the group, and loses the partition.`,
    received: (client: string, offset: number) => `${client} receives offset ${offset}.`,
    processed: (client: string, offset: number) => `${client} processes offset ${offset}.`,
    processedAgain: (client: string, offset: number) => `${client} processes offset ${offset} again.`,
    resumed: (client: string, offset: number) => `${client} resumes at the committed offset, ${offset}.`,
    reset: (client: string, offset: number) => `${client} resets its position to offset ${offset}.`,
    wrote: (client: string, value: string) => `${client} writes “${value}”.`,
    wroteAgain: (client: string, value: string) => `${client} writes “${value}” again.`,
    committed: (offset: number) => `The group commits offset ${offset}.`,
    none: (offset: number) => `The group does nothing with offset ${offset}.`,
    lane: (key: string) => `Times processed, by offset of ${key}`,
    times: (offset: number, times: number) =>
      `Offset ${offset} ${['not processed', 'processed once', 'processed twice'][times] ?? `processed ${times} times`}`,
    committedOffset: (offset: number | null) =>
      offset === null ? 'No committed offset' : `Committed offset ${offset}`,
    outcomes: {
      repeated: (offset: number) => `Offset ${offset} is processed twice`,
      skipped: (offset: number) => `Offset ${offset} is skipped`,
    },
    outputs: {
      repeated: (value: string) => `“${value}” is written twice`,
      skipped: (value: string) => `“${value}” is lost`,
    },
  },
  roles: { leader: 'leader', isr: 'in the ISR', out: 'out of the ISR' },
  replica: (logEndOffset: number) => `log end offset ${logEndOffset}`,
  hasRecord: (offset: number) => `has the affected record at offset ${offset}`,
  lostRecord: (offset: number) => `lost the record at offset ${offset}`,
  cut: (a: number, b: number) => `Link ${a} – ${b} cut`,
  notWritten: (value: string) => `No replica has “${value}”`,
  stored: (count: number, all: number) => `On ${count} of ${pluralize(all, 'replica')}`,
  acknowledged: 'acknowledged',
  outcomes: {
    'no-loss': (value: string) => `“${value}” is lost`,
    'no-duplicates': (value: string) => `“${value}” is written twice`,
    ordered: (value: string) => `“${value}” is out of order`,
    'no-divergence': (value: string) => `Not all replicas have “${value}”`,
  },
  fix: (count: number): string =>
    count === 1 ? 'This change would have prevented it' : 'These changes would have prevented it',
  verified: 'A rerun of these steps kept the guarantee and still acknowledged records. Retry to test other schedules.',
  noFix: 'None of the config changes that Highwater tries prevents this counterexample.',
  noFixForConsumers:
    'No consumer config gives exactly-once processing, because a crash can separate the work from its commit. Commit after processing and make the work idempotent, or use a transactional processor if the output goes to Kafka.',
  retry: 'Retry with this fix',
  changeTo: 'changes to',
  scopes: { producer: 'Producer', group: 'Group', topic: 'Topic', cluster: 'Cluster' },
  otherChanges: {
    truncation: { before: 'Legacy log truncation', after: 'Current log truncation' },
    mode: { before: 'Kafka 3.9, ZooKeeper', after: 'Kafka 4.4, KRaft' },
    eligibleLeaderReplicas: { before: 'Eligible leader replicas off', after: 'Eligible leader replicas on' },
    commit: { before: 'Commit before processing', after: 'Commit after processing' },
  },
  reasons: {
    acks: 'With acks=all, the leader acknowledges a record only after every in-sync replica has it. The cost is higher latency for each write.',
    'enable.idempotence':
      'An idempotent producer numbers its batches, so the leader rejects one that is repeated or out of order.',
    retries: 'Idempotence requires retries.',
    'max.in.flight.requests.per.connection': 'Idempotence allows at most five requests in flight.',
    'unclean.leader.election.enable':
      'A replica that has fallen behind cannot become the leader. The cost is that the partition is unavailable until one that was in sync returns.',
    'min.insync.replicas':
      'A write with acks=all needs two in-sync replicas. The cost is that writes are rejected while there is only one.',
    'replication.factor': 'More brokers store each record. The cost is more disk space and network traffic.',
    'flush.messages':
      'Each record is flushed to disk when it is appended, so it survives a power cut. The cost is much lower throughput.',
    truncation: 'A follower uses leader epochs to find where its log diverges from the leader’s, as in current Kafka.',
    mode: `Kafka 4.4 tracks eligible leader replicas (KIP-966), so it prefers a replica with every committed record to one that shut down uncleanly. ${ELR_LIMIT}`,
    eligibleLeaderReplicas: `With eligible leader replicas (KIP-966), the controller prefers a replica with every committed record to one that shut down uncleanly. ${ELR_LIMIT}`,
    commit: 'An offset is committed only after its record is processed. The cost is that a crash can repeat records.',
    'auto.offset.reset':
      'A member without a committed offset starts at the oldest record. The cost is that a new group reads the whole log.',
    'transactional.id':
      'A transaction commits the output and the input offsets together. Each instance gets its name as its id. Readers of the output need isolation.level=read_committed, and wait for each commit.',
  },
};

export type BreakItStrings = typeof breakItEn;
