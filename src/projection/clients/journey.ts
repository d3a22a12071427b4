import { partitionName } from '../../engine/kernel/partition-name.ts';
import type { World } from '../../engine/world/world-state.ts';
import { instantOfDate } from '../clock.ts';
import { presenceOf } from '../records/batch.ts';
import { trailAt, trailOfCommand, type RecordAppend, type RecordTrail } from '../records/fate.ts';
import type { RecordHistory } from '../records/record-history.ts';
import { heldBatch, isProduce, type IssuedProduce } from '../records/sent-records.ts';
import type { JourneyStep, JourneyView, RecordWatch } from './panel-view.ts';

const UNKNOWN = { key: null, offset: null, steps: [], isForgotten: true, transaction: null } as const;

/** Lists what has happened to one record so far. */
export function journeyOf(history: RecordHistory, world: World, watch: RecordWatch): JourneyView {
  if (watch.kind === 'offset') {
    const { key, offset } = watch;
    const trail = trailAt(history, world, key, offset);
    if (trail === null) return { ...UNKNOWN, key, offset };
    return { ...journeyAlong(trail, batchedSteps(world, trail)), offset };
  }
  const { client, value, atUs } = watch;
  const issued = world.commands
    .filter(isProduce)
    .find((sent) => sent.atUs >= atUs && sent.command.client === client && (sent.command.value ?? '') === value);
  if (issued === undefined) return { ...UNKNOWN, steps: [{ type: 'handedOver', client, atUs }], isForgotten: false };
  const trail = trailOfCommand(history, world, issued);
  return trail === null ? UNKNOWN : journeyOfCommand(world, issued, trail);
}

export function journeyOfCommand(world: World, issued: IssuedProduce, trail: RecordTrail): JourneyView {
  const [{ atUs }, { client }] = [issued, trail];
  const handedOver: JourneyStep = { type: 'handedOver', client, atUs };
  const queued = trail.attempts.length === 0 && trail.result === null ? heldBatch(world, issued) : undefined;
  if (queued === undefined) return journeyAlong(trail, [handedOver]);
  const { topic, partition, records, createdUs } = queued;
  return journeyAlong({ ...trail, key: partitionName(topic, partition) }, [
    handedOver,
    { type: 'batched', client, recordCount: records.length, atUs: Math.max(atUs, createdUs) },
  ]);
}

function journeyAlong(trail: RecordTrail, firstSteps: readonly JourneyStep[]): JourneyView {
  const { client, key, batch, attempts, appends } = trail;
  const recordCount = batch?.recordCount ?? 1;
  const stored = appends.findLast((append) => presenceOf(append) === 'stored');
  const steps: JourneyStep[] = [
    ...firstSteps,
    ...attempts.map(({ broker, sentUs: atUs }, attempt) => ({
      type: 'sent' as const,
      client,
      broker,
      recordCount,
      attempt,
      atUs,
    })),
    ...appends.flatMap(appendSteps),
    ...lastSteps(trail),
  ];
  return {
    key,
    offset: stored?.offset ?? null,
    steps: steps.sort((a, b) => a.atUs - b.atUs || ORDER.indexOf(a.type) - ORDER.indexOf(b.type)),
    isForgotten: false,
    transaction: stored?.transaction ?? null,
  };
}

function batchedSteps(world: World, { client, batch, attempts: [first] }: RecordTrail): JourneyStep[] {
  if (batch === null || first === undefined) return [];
  const atUs = Math.min(first.sentUs, instantOfDate(world, batch.baseTimestampMs));
  return [{ type: 'batched', client, recordCount: batch.recordCount, atUs }];
}

function appendSteps({ atUs, broker, copies, commit, changes, reads, offsetCommits }: RecordAppend): JourneyStep[] {
  return [
    { type: 'appended', broker, role: 'leader', atUs },
    ...copies.map((copy): JourneyStep => ({ type: 'appended', role: 'follower', ...copy })),
    ...(commit === null ? [] : [{ type: 'committed' as const, ...commit }]),
    ...changes.flatMap((change): JourneyStep[] =>
      change.presence === 'deleted'
        ? []
        : [{ type: change.presence === 'lost' ? 'missing' : 'restored', broker: change.leader, atUs: change.atUs }],
    ),
    ...reads.map(({ isSkipped, ...read }): JourneyStep => ({ type: isSkipped ? 'passedOver' : 'read', ...read })),
    ...offsetCommits
      .filter(({ group }, i) => offsetCommits.findIndex((other) => other.group === group) === i)
      .map((offsetCommit): JourneyStep => ({ type: 'offsetCommitted', ...offsetCommit })),
  ];
}

function lastSteps({ client, result, fate }: RecordTrail): JourneyStep[] {
  const steps: JourneyStep[] = [];
  if (result?.type === 'failed') steps.push({ type: 'failed', client, error: result.error, atUs: result.atUs });
  if (result?.type === 'acknowledged' && result.acks !== 0)
    steps.push({ type: 'acknowledged', client, acks: result.acks, atUs: result.atUs });
  if (fate.kind === 'lost') steps.push({ type: 'lost', atUs: fate.atUs });
  return steps;
}

/** The causal order of simultaneous steps. */
const ORDER: readonly JourneyStep['type'][] = [
  'handedOver',
  'batched',
  'sent',
  'appended',
  'missing',
  'restored',
  'committed',
  'acknowledged',
  'failed',
  'lost',
  'read',
  'passedOver',
  'offsetCommitted',
];
