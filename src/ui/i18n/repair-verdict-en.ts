import type { GuaranteeConfig, WeakerConfig } from '../../lessons/on-call/config-rules.ts';
import type { GuaranteeName, WeakerGuarantee } from '../../lessons/on-call/guarantees.ts';
import { pluralize } from '../../projection/words-en.ts';

const guarantees: Readonly<Record<GuaranteeName, (guarantee: WeakerGuarantee) => string>> = {
  running: ({ subject: [name] }) => `${name} is not in service.`,
  link: ({ subject: [from, to] }) => `The link between ${from?.toLowerCase()} and ${to?.toLowerCase()} is still cut.`,
  inSyncReplicas: ({ subject: [topic], value, intendedValue }) =>
    `A partition of ${topic} has ${pluralize(value, 'in-sync replica')} instead of ${intendedValue}, so it survives fewer failures.`,
  preferredLeaders: ({ value }) =>
    `One broker is the preferred leader of ${value} partitions of orders, so the load stays uneven.`,
  replicationRate: ({ subject: [topic], value }) =>
    `A replica of ${topic} that falls behind is throttled to ${value} bytes a second.`,
  batchInPollInterval: () =>
    'A full batch takes billing longer than max.poll.interval.ms, so a backlog is billed repeatedly.',
  deletedOrders: ({ value }) =>
    `The topic no longer has ${pluralize(value, 'billed order')}, which no group can read again.`,
  inventedOrders: ({ value }) => `billing has billed ${pluralize(value, 'record')} that no customer ordered.`,
  unreadOrders: ({ value }) => `analytics has not read ${pluralize(value, 'order')}.`,
  rereadOrders: ({ value, intendedValue }) =>
    `analytics has read ${pluralize(value, 'order')} again, instead of ${intendedValue}.`,
};

/** What each config permits once it is weaker. */
const consequences: Readonly<Record<GuaranteeConfig, string>> = {
  'eligible.leader.replicas.version': 'fewer replicas can safely take over after several failures',
  'min.insync.replicas': 'an acknowledged record may be on only one broker',
  'unclean.leader.election.enable': 'a replica that lacks committed records may become the leader',
  'max.message.bytes': 'a broker rejects a full batch',
  'retention.ms': 'orders are deleted sooner',
  'retention.bytes': 'orders are deleted sooner',
  'cleanup.policy': 'other records are kept than its readers rely on',
  acks: 'an order can be lost without an error',
  'enable.idempotence': 'a retry can store an order twice',
  retries: 'a send gives up sooner',
  'delivery.timeout.ms': 'a shorter outage makes orders fail',
  'partitioner.class': 'the orders of one key may go to other partitions, and lose their order',
  'partitioner.ignore.keys': 'the orders of one key go to several partitions, and lose their order',
  'auto.offset.reset': 'it can skip orders when it has no valid committed offset',
  'enable.auto.commit': 'it commits no offsets, and loses its place when it restarts',
  'auto.commit.interval.ms': 'a crash repeats more orders',
  'session.timeout.ms': 'a crashed instance blocks its partitions for longer',
  'max.poll.interval.ms': 'a stuck instance blocks its partitions for longer',
};

/** The comparison of a learner's repair with the intended one, in the debrief of an on-call case. */
export const repairVerdictEn = {
  checks: {
    alerts: 'No alert returned.',
    guarantee: 'All machines, replicas and stored orders are there.',
    config: 'No config is weaker.',
    stress: 'The shop survived each broker’s failure and a burst of orders.',
    damage: 'The damage is within the margin of the intended repair.',
  },
  doubts: {
    backlog: 'billing had not caught up after 90 minutes, so its remaining orders were not checked.',
    intendedRepair: 'The intended repair did not work at the time of yours, so there was nothing to compare with.',
  },
  unknownConfig: (name: string) =>
    `You changed ${name}, whose effect a case cannot check. Try again without that change.`,
  weakerConfig: ({ subject, name, value, intendedValue }: WeakerConfig, consequence: string) =>
    `${subject || 'The cluster'} has ${name}=${value} instead of ${intendedValue || 'the default'}, so ${consequence}.`,
  consequences,
  weaker: 'Weaker than after the intended repair',
  guarantees,
  stress: (when: string, symptom: string) => `${when}, ${symptom}.`,
  brokerEvents: {
    brokerLeads: (id: number) => `When a test made broker ${id} the leader`,
    brokerFails: (id: number) => `When a test killed broker ${id}`,
    brokerReturns: (id: number) => `When a test restarted broker ${id}`,
  },
  traffic: { usualTraffic: 'With the usual traffic', burst: 'When a test sent a burst of orders' },
  symptoms: {
    lost: 'orders went missing',
    failed: 'orders failed',
    repeated: 'orders were billed twice',
    delayed: 'orders were still late four minutes on',
    writes: 'orders waited over 20 s for an acknowledgment',
    commits: 'billing committed no new offset for 20 s',
    replication: 'replicas were still out of sync two minutes later',
  },
  damage: {
    heading: 'Damage',
    yours: 'Yours',
    intended: (time: string) => `Intended repair at ${time}`,
    kinds: { lost: 'Orders missing', failed: 'Orders failed', repeated: 'Billed again' },
    trade: 'Each missing order that you rescue makes up for one that fails or is billed again.',
    tooMany: (count: number) => `${count} (too many)`,
  },
};
