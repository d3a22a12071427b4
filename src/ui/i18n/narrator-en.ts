import { actionsEn } from '../../projection/story/narration/actions-en.ts';
import { situationEn } from '../../projection/story/narration/situation-en.ts';
import { recordEn } from '../../projection/story/narration/record-en.ts';
import { stepsEn } from '../../projection/story/narration/steps-en.ts';
import { applicationEn } from '../../projection/story/narration/application-en.ts';

/** English strings for the narrator, the event log and the stage's screen reader text. */
export const narratorEn = {
  label: 'Narrator',
  why: 'Why?',
  sending: 'Sending your command…',
  stepList: {
    button: 'Steps',
    title: 'Steps of the latest action',
    close: 'Close the steps',
    replay: 'Replay this step',
    empty: 'Nothing has been done to the cluster by this time.',
    after: (seconds: string) => `+${seconds}\u00a0s`,
  },
  welcome: {
    headline: 'See how Apache Kafka works, then break it',
    detail: 'A working model of a Kafka cluster runs in this tab. Send a message, then kill the leader.',
  },
  startCourse: 'Start the course',
  electPreferred: 'Run preferred leader election',
  electAllPreferred: 'Elect preferred leaders',
  experiments: {
    restoreZone: (rack: string) => `Next: restore zone ${rack}`,
    restart: (name: string) => `Next: restart ${name}`,
    resume: (name: string) => `Next: resume ${name}`,
    restoreLinks: () => 'Next: restore the network',
    removeDelays: () => 'Next: remove the delay',
    holdFollowers: () => 'Next: cut the followers’ links',
    killHeldLeader: () => 'Kill the leader now',
    killLeader: () => 'Kill the leader',
    stopConsumer: () => 'Next: stop the consumer',
    loseAcknowledgment: () => 'Next: lose an acknowledgment',
    addPartition: () => 'Next: add a partition',
    addConsumer: () => 'Next: add a consumer',
    killConsumer: (host: string) => `Next: kill ${host}`,
    slowConsumer: (host: string) => `Next: slow ${host} down`,
  },
  actions: actionsEn,
  application: applicationEn,
  situation: situationEn,
  record: recordEn,
  steps: stepsEn,
  logSubject: 'Kind',
  logSearch: 'Search the log',
  anySubject: 'kind',
  noneFound: 'No matching events.',
  showAll: 'Show all',
  earlier: (count: number) => `Show ${count} earlier`,
  toMoment: 'Show this moment',
  subjects: {
    machines: 'machines',
    network: 'network',
    disks: 'disks and logs',
    zookeeper: 'ZooKeeper',
    kraft: 'KRaft controllers',
    replication: 'leaders and ISR',
    topics: 'topics and configs',
    clients: 'clients',
    groups: 'consumer groups',
    transactions: 'transactions',
  },
  health: {
    whole: 'All replicas are in sync.',
    lost: (count: number) => `${count} acknowledged ${count === 1 ? 'record was' : 'records were'} lost.`,
    leaderless: (key: string, isDecidable: boolean) =>
      `${key} is unavailable: ${isDecidable ? 'no working leader.' : 'no leader can be elected.'}`,
    manyLeaderless: (count: number, isDecidable: boolean) =>
      `${count} partitions are unavailable: ${isDecidable ? 'no working leaders.' : 'no leader can be elected.'}`,
    belowMinIsr: (what: string, inSync: number, wanted: number) =>
      `${what}: ${inSync} in sync, ${wanted} needed for acks=all.`,
    waiting: (what: string, ids: readonly number[]) =>
      `${what}: commits are waiting for ${ids.length === 1 ? `broker ${ids[0]}` : `${ids.length} brokers`}.`,
    underReplicated: (what: string, inSync: number, wanted: number) =>
      `${what}: under-replicated, ISR ${inSync}/${wanted}.`,
    partitions: (count: number) => `${count} partitions`,
  },
  stageLabel: 'Partition summary',
  leads: (key: string, broker: number, epoch: number) =>
    `${key}: broker ${broker} is the leader in leader epoch ${epoch}.`,
  hasNoLeader: (key: string) => `${key} has no leader.`,
  inSync: (brokers: string) => `In sync: ${brokers}.`,
  committed: (highWatermark: number, end: number) =>
    highWatermark === end
      ? `All records are committed; the log end offset is ${end}.`
      : `Records below offset ${highWatermark} are committed; the log end offset is ${end}.`,
  brokersDown: (brokers: string) => `Down: ${brokers}.`,
};
