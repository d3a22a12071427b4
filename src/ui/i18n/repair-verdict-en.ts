import type { GuaranteeName, WeakerGuarantee } from '../../lessons/on-call/guarantees.ts';
import { listWithAnd, pluralize } from '../../projection/words-en.ts';

type GuaranteeText = (guarantee: WeakerGuarantee) => string;

/** Returns the sentence of a config, which ends with what its weaker value permits. */
function config(consequence: string): GuaranteeText {
  return ({ name, subject: [owner], value, intendedValue }) =>
    `${owner} has ${name}=${value} instead of ${intendedValue}, so ${consequence}.`;
}

const guarantees: Readonly<Record<GuaranteeName, GuaranteeText>> = {
  running: ({ subject: [name] }) => `${name} is not in service.`,
  link: ({ subject: [from, to] }) => `The link between ${from?.toLowerCase()} and ${to?.toLowerCase()} is still cut.`,
  inSyncReplicas: ({ subject: [topic], value, intendedValue }) =>
    `A partition of ${topic} has ${pluralize(Number(value), 'in-sync replica')} instead of ${intendedValue}, so it survives fewer failures.`,
  'min.insync.replicas': config('an acknowledged record may be on only one broker'),
  'unclean.leader.election.enable': config('a replica that lacks committed records may become the leader'),
  eligibleLeaderReplicas: () =>
    'Eligible leader replicas are off, so fewer replicas can safely take over after several failures.',
  'max.message.bytes': ({ value, intendedValue }) =>
    `A broker limits a batch of orders to ${value} bytes instead of ${intendedValue}, and one uncompressed order has over 1,100.`,
  'retention.ms': config('orders are deleted sooner'),
  'retention.bytes': config('orders are deleted sooner'),
  'cleanup.policy': config('only the latest order of each key is kept'),
  acks: config('an order can be lost without an error'),
  'enable.idempotence': () => 'checkout does not use idempotence, so a retry can store an order twice.',
  'auto.offset.reset': config('it skips orders whenever it has no valid committed offset'),
  deletedOrders: ({ value }) =>
    `The topic no longer has ${pluralize(Number(value), 'billed order')}, which no group can read again.`,
  unreadOrders: ({ value }) => `analytics has not read ${pluralize(Number(value), 'order')}.`,
};

/** The comparison of a learner's repair with the intended one, in the debrief of an on-call case. */
export const repairVerdictEn = {
  passed: (checks: readonly string[]) => `Checked: ${listWithAnd(checks)}.`,
  checks: {
    alerts: 'no alert returned',
    guarantee: 'no guarantee is weaker than after the intended repair',
    stress: 'the shop survived each broker’s failure and a burst of orders',
    damage: 'your repair cost no orders beyond the margin',
  },
  doubts: {
    backlog: 'billing had not caught up after 90 minutes, so its remaining orders were not checked.',
    intendedRepair: 'The intended repair did not work at the time of yours, so there was nothing to compare with.',
  },
  weaker: 'Weaker than after the intended repair',
  guarantees,
  stress: (when: string, symptom: string) => `${when}, ${symptom}.`,
  brokerEvents: {
    brokerLeads: (id: number) => `When a test made broker ${id} the leader`,
    brokerFails: (id: number) => `When a test killed broker ${id}`,
    brokerReturns: (id: number) => `When a test restarted broker ${id}`,
  },
  burst: 'When a test sent a burst of orders',
  symptoms: {
    lost: 'orders went missing',
    failed: 'orders failed',
    repeated: 'orders were billed twice',
    writes: 'orders waited over 20 s for an acknowledgment',
    commits: 'billing committed no new offset for 20 s',
    replication: 'replicas were still out of sync two minutes later',
  },
  damage: {
    heading: 'Damage',
    yours: 'Yours',
    intended: (time: string) => `Intended repair at ${time}`,
    kinds: { lost: 'Orders missing', failed: 'Orders failed', repeated: 'Billed again' },
    tooMany: (count: number) => `${count} (too many)`,
  },
};
