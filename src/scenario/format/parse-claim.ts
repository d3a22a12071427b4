import * as v from 'valibot';
import {
  type Claim,
  type ClaimOf,
  type EventPattern,
  type PatternValue,
  GUARANTEES,
  LOAD_LIMITS,
  isAboutProcessing,
} from '../../engine/world/claim.ts';
import { traceFieldsOf, type TraceField } from '../../projection/trace-fields.ts';
import { instantMs, machineName } from './parse-command.ts';
import { refine, flag, integer, list, object, oneOf, optional, record, tagged, text, type Parser } from './schema.ts';
import { COMMANDS } from '../../engine/world/command.ts';
import { LIMITS } from '../../engine/kernel/limits.ts';

const MAX_RECORDS = 100_000;
const MAX_EVENTS = 100;
const MAX_FIELDS = 20;

const atMs = instantMs;
const topic = text({ min: 1, max: LIMITS.nameChars });
const partition = integer({ min: 0, max: LIMITS.partitions });
const onPartition = { atMs, topic, partition } as const;
const count = integer({ min: 0, max: Number.MAX_SAFE_INTEGER });
const brokerId = integer({ min: 0, max: LIMITS.brokerId });
const brokerIdOrNone = integer({ min: -1, max: LIMITS.brokerId });
const brokerIds = list(brokerId, LIMITS.replicas);
const recordValue = text({ max: LIMITS.textChars });
const bounds = { atLeast: optional(count), atMost: optional(count) } as const;
const span = { atMs, sinceMs: optional(instantMs) } as const;
const errorName = text({ min: 1, max: LIMITS.nameChars });
const event = text({ min: 1, max: 100 });

const always: Parser<true> = v.literal(true, 'must be true or omitted');

const patternValue: Parser<PatternValue> = v.union(
  [
    v.string(),
    v.pipe(v.number(), v.finite()),
    v.boolean(),
    list(v.string(), MAX_RECORDS),
    list(v.number(), MAX_RECORDS),
  ],
  'expected a string, a number, a boolean, or a list of strings or numbers',
);

const where = optional(record(patternValue, MAX_FIELDS));
const pattern: Parser<EventPattern> = refine(object({ event, where }), validatePattern);

/** One parser per claim type. */
const CLAIM_PARSERS = {
  leader: object({ type: oneOf('leader'), ...onPartition, leader: brokerIdOrNone, leaderEpoch: optional(count) }),
  isr: object({ type: oneOf('isr'), ...onPartition, isr: brokerIds, anyOrder: optional(always) }),
  replica: refine(
    object({
      type: oneOf('replica'),
      ...onPartition,
      brokerId,
      role: optional(oneOf('leader', 'follower', 'offline', 'none')),
      leader: optional(brokerIdOrNone),
      leaderEpoch: optional(integer({ min: -1, max: Number.MAX_SAFE_INTEGER })),
      highWatermark: optional(count),
      logEndOffset: optional(count),
    }),
    (claim) =>
      (claim.role ?? claim.leader ?? claim.leaderEpoch ?? claim.highWatermark ?? claim.logEndOffset) === undefined
        ? { path: '', reason: 'needs at least one of role, leader, leaderEpoch, highWatermark or logEndOffset' }
        : null,
  ),
  highWatermark: bounded(
    object({ type: oneOf('highWatermark'), ...onPartition, ...bounds, brokerId: optional(brokerId) }),
  ),
  highWatermarkUnchanged: object({
    type: oneOf('highWatermarkUnchanged'),
    ...onPartition,
    fromMs: instantMs,
    brokerId: optional(brokerId),
  }),
  logEquals: object({
    type: oneOf('logEquals'),
    ...onPartition,
    records: list(recordValue, MAX_RECORDS),
    brokerId: optional(brokerId),
  }),
  logsAgree: object({ type: oneOf('logsAgree'), ...onPartition }),
  recordLost: object({ type: oneOf('recordLost'), ...onPartition, value: recordValue }),
  acknowledged: bounded(
    object({
      type: oneOf('acknowledged'),
      ...span,
      ...bounds,
      client: optional(machineName),
      topic: optional(topic),
      partition: optional(partition),
      acks: optional(oneOf(-1, 0, 1)),
    }),
  ),
  consumed: bounded(object({ type: oneOf('consumed'), ...onPartition, ...bounds, client: machineName })),
  controller: refine(
    object({
      type: oneOf('controller'),
      atMs,
      brokerId: optional(brokerIdOrNone),
      epoch: optional(count),
      epochAtLeast: optional(count),
    }),
    (claim) =>
      (claim.brokerId ?? claim.epoch ?? claim.epochAtLeast) === undefined
        ? { path: '', reason: 'needs at least one of brokerId, epoch or epochAtLeast' }
        : null,
  ),
  activeControllers: object({ type: oneOf('activeControllers'), atMs, count, brokerId: optional(brokerId) }),
  liveBrokers: object({ type: oneOf('liveBrokers'), atMs, brokerIds }),
  zooKeeperQuorum: object({
    type: oneOf('zooKeeperQuorum'),
    atMs,
    holds: flag,
    leader: optional(integer({ min: 1, max: 255 })),
  }),
  process: object({
    type: oneOf('process'),
    atMs,
    machine: machineName,
    is: oneOf('starting', 'running', 'paused', 'stopping', 'stopped', 'killed', 'off'),
  }),
  traceCount: bounded(refine(object({ type: oneOf('traceCount'), ...span, ...bounds, event, where }), validatePattern)),
  inOrder: refine(object({ type: oneOf('inOrder'), ...span, events: list(pattern, MAX_EVENTS) }), (claim) =>
    claim.events.length < 2 ? { path: 'events', reason: 'needs at least two events' } : null,
  ),
  refused: object({ type: oneOf('refused'), ...span, error: errorName, client: optional(machineName) }),
  commandRefused: refine(
    object({
      type: oneOf('commandRefused'),
      ...span,
      command: text({ min: 1, max: 100 }),
      because: optional(recordValue),
    }),
    (claim) =>
      Object.hasOwn(COMMANDS, claim.command)
        ? null
        : { path: 'command', reason: `there is no command named ${JSON.stringify(claim.command)}` },
  ),
  bottleneck: object({
    type: oneOf('bottleneck'),
    atMs,
    sinceMs: instantMs,
    is: oneOf('network', ...LOAD_LIMITS),
    machines: optional(list(machineName, LIMITS.replicas)),
  }),
  throughput: refine(
    object({
      type: oneOf('throughput'),
      atMs,
      sinceMs: instantMs,
      fromMs: instantMs,
      is: oneOf('higher', 'lower', 'unchanged'),
    }),
    (claim) =>
      claim.sinceMs - claim.fromMs >= claim.atMs - claim.sinceMs
        ? null
        : { path: 'fromMs', reason: 'must be so early that the two intervals do not overlap' },
  ),
  noAcknowledgedRecordLost: object({
    type: oneOf('noAcknowledgedRecordLost'),
    atMs,
    topic: optional(topic),
    acks: optional(oneOf(-1, 1)),
  }),
  promiseVoided: object({
    type: oneOf('promiseVoided'),
    ...onPartition,
    kind: oneOf(
      'unclean election',
      'power cut of every in-sync copy',
      'power cut of a replica counted in sync',
      'replaced disk',
      'corruption on disk',
      'truncation by an older rule',
    ),
  }),
  guaranteeHolds: refine(
    object({
      type: oneOf('guaranteeHolds'),
      atMs,
      guarantee: oneOf(...GUARANTEES),
      group: optional(text({ min: 1, max: LIMITS.nameChars })),
    }),
    ({ guarantee, group }) =>
      group === undefined || isAboutProcessing(guarantee)
        ? null
        : { path: 'group', reason: 'applies only to the processed-* guarantees' },
  ),
  invariantsHold: object({ type: oneOf('invariantsHold'), atMs }),
} satisfies { readonly [Type in Claim['type']]: Parser<ClaimOf<Type>> };

/**
 * Parses an untrusted claim. Unknown events and fields and impossible values are rejected, because they would make the
 * claim vacuous.
 */
export const claimParser: Parser<Claim> = tagged('a claim', CLAIM_PARSERS);

function bounded<T extends { readonly atLeast?: number; readonly atMost?: number }>(parser: Parser<T>): Parser<T> {
  return refine(parser, ({ atLeast, atMost }) => {
    if (atLeast === undefined && atMost === undefined) return { path: '', reason: 'needs atLeast or atMost' };
    if (atLeast === 0 && atMost === undefined)
      return { path: 'atLeast', reason: 'must be greater than 0, because at least 0 is always true' };
    return atLeast !== undefined && atMost !== undefined && atLeast > atMost
      ? { path: 'atLeast', reason: `must not be greater than atMost` }
      : null;
  });
}

export function validatePattern(asked: EventPattern): { path: string; reason: string } | null {
  const fields = traceFieldsOf(asked.event);
  if (fields === null) return { path: 'event', reason: `there is no event named ${JSON.stringify(asked.event)}` };
  for (const [name, value] of Object.entries(asked.where ?? {})) {
    const field = Object.hasOwn(fields, name) ? fields[name] : undefined;
    if (field === undefined)
      return {
        path: `where.${name}`,
        reason: `${asked.event} has no such field; valid fields: ${Object.keys(fields).join(', ')}`,
      };
    const expected = validateField(field, value);
    if (expected !== null)
      return { path: `where.${name}`, reason: `expected ${expected}, got ${JSON.stringify(value)}` };
  }
  return null;
}

/** Returns the expected type if the field can never equal `value`, otherwise null. */
function validateField(field: TraceField, value: PatternValue): string | null {
  const every = (type: 'string' | 'number'): boolean =>
    Array.isArray(value) ? value.every((item) => typeof item === type) : typeof value === type;
  switch (field) {
    case 'flag':
      return typeof value === 'boolean' ? null : 'true or false';
    case 'number':
      return typeof value === 'number' ? null : 'a number';
    case 'text':
      return typeof value === 'string' ? null : 'text';
    case 'numbers':
      return every('number') ? null : 'a number or a list of numbers';
    case 'texts':
      return every('string') ? null : 'a string or a list of strings';
    case 'structure':
      return 'no value (claims cannot check this field)';
    default:
      return typeof value === 'string' && field.includes(value)
        ? null
        : field.map((one) => JSON.stringify(one)).join(' or ');
  }
}
