import type { TraceRecord } from '../../engine/machine/contract.ts';
import { brokerHost } from '../../engine/metadata/hosts.ts';
import type { Oracle } from './oracle.ts';
import { ownRecordOf, type OwnRecord } from './record-oracle.ts';
import type { Screen } from './screen.ts';
import { numbersIn, type Statement, type Subject } from './statements.ts';

type TraceEvent = TraceRecord['event'];

/** A property that the page breaks, and the details. */
export type Violation = readonly [property: string, detail: string];

/** A request with acks=0 has arrived or failed after this long, unless a fault holds it. */
const ARRIVAL_US = 2_000_000;
const HOLDING: readonly TraceEvent['type'][] = ['LinkCut', 'LinkChanged', 'ProcessPaused'];

/** Returns a statement about the learner's record, which holds if the oracle cannot identify that. */
function about(pattern: RegExp, isTrue: (own: OwnRecord, oracle: Oracle, ...groups: string[]) => boolean): Statement {
  return [
    pattern,
    ({ oracle }, ...groups) => {
      const own = ownRecordOf(oracle);
      return own === null || isTrue(own, oracle, ...groups);
    },
  ];
}

function hasResult({ results }: OwnRecord, matches: (event: TraceEvent) => boolean): boolean {
  return results?.some(({ event }) => matches(event)) ?? true;
}

function eventsSince({ trace }: Oracle, { sentUs }: OwnRecord, host: string): readonly TraceEvent[] {
  return trace.filter((record) => record.id.atUs >= sentUs && record.host === host).map(({ event }) => event);
}

/** What the narrator and the card say about the fate of the learner's record. */
export const RECORD_STATEMENTS: readonly Statement[] = [
  about(/Your record was lost/g, ({ places }) => (places?.length ?? 0) === 0),
  about(/Your record has been deleted/g, ({ places }) => (places?.length ?? 0) === 0),
  about(/and the producer does not know/g, (own) => hasResult(own, (event) => 'acks' in event && event.acks === 0)),
  about(/lost after its acknowledgment/g, (own) => hasResult(own, (event) => 'acks' in event && event.acks !== 0)),
  about(
    /lost with its producer/g,
    (own, oracle) =>
      (own.results?.length ?? 0) === 0 &&
      eventsSince(oracle, own, own.client).some(({ type }) =>
        ['ProcessKilled', 'ProcessExited', 'PoweredOff'].includes(type),
      ),
  ),
  about(/gave up on your record|The producer gave up:/g, (own) =>
    hasResult(own, ({ type }) => type === 'RecordsFailed'),
  ),
  about(
    /Your record is stored (?:twice|(\d+) times)/g,
    ({ places }, _, count = '2') => places === null || places.length === +count,
  ),
  about(
    /(?:It is at offsets|stored all the same, at offset) ((?:\d|, | and )+)/g,
    ({ places }, _, offsets) =>
      places === null || places.map(({ offset }) => offset).join() === numbersIn(offsets).join(),
  ),
  about(
    /Your record survived/g,
    ({ places, sentUs }, { trace }) =>
      (places?.length ?? 1) === 1 && trace.some(({ id, event }) => id.atUs > sentUs && event.type === 'BecameLeader'),
  ),
  about(/broker (\d+) had already been sent it/g, (own, oracle, id) =>
    eventsSince(oracle, own, brokerHost(+id)).some(
      (event) => event.type === 'RecordsAppended' && event.role === 'follower',
    ),
  ),
  about(/broker (\d+) (?:took over without it|had it when it took over)/g, (own, oracle, id) =>
    eventsSince(oracle, own, brokerHost(+id)).some(({ type }) => type === 'BecameLeader'),
  ),
];

/** Returns what the page fails to report about the learner's record, or to keep in the tanks. */
export function recordViolations(screen: Screen, subject: Subject): readonly Violation[] {
  const own = ownRecordOf(subject.oracle);
  const hasTanks = screen.level === 'replicas';
  return [
    ...(own === null ? [] : fateViolations(screen, subject.oracle, own)),
    ...subject.partition.replicas.flatMap((id) => (hasTanks ? tankViolations(screen, subject, id, own) : [])),
  ];
}

function fateViolations(
  { text }: Screen,
  { trace, world }: Oracle,
  { places, results }: OwnRecord,
): readonly Violation[] {
  const [result] = results ?? [];
  if (places === null || result === undefined) return [];
  const { id, event } = result;
  const mayArrive =
    'acks' in event &&
    event.acks === 0 &&
    (world.nowUs < id.atUs + ARRIVAL_US || trace.some((record) => HOLDING.includes(record.event.type)));
  const isLost = event.type === 'RecordsAcknowledged' && places.length === 0 && !mayArrive;
  if (isLost && text.includes('No acknowledged record was lost')) return [['no sentence hides a loss', text]];
  const expected =
    event.type === 'RecordsFailed'
      ? 'gave up'
      : isLost
        ? 'Your record was lost'
        : places.length > 1
          ? 'Your record is stored'
          : '';
  return !text.includes('|Your message|') || text.includes(expected) ? [] : [["a record's fate is shown", expected]];
}

function tankViolations(
  screen: Screen,
  { oracle, key, logs }: Subject,
  id: number,
  own: OwnRecord | null,
): readonly Violation[] {
  const card = screen.cards.find(({ host, text }) => host === brokerHost(id) && text.includes(`Broker ${id}`));
  if (card === undefined) return [];
  const drawn = card.records.map(({ offset }) => offset);
  const events = oracle.trace.flatMap(({ event }) =>
    'brokerId' in event && event.brokerId === id && 'partition' in event && `${event.topic}-${event.partition}` === key
      ? event
      : [],
  );
  const appends = events.filter((event) => event.type === 'RecordsAppended');
  const violations: Violation[] = [];
  const verify = (holds: boolean, property: string): void => {
    if (!holds) violations.push([property, `broker ${id} shows ${drawn.join()} and ${card.text}`]);
  };
  verify(
    drawn.every((offset) =>
      appends.some(({ baseOffset, logEndOffset }) => baseOffset <= offset && offset < logEndOffset),
    ),
    'a row is drawn only once its record has arrived',
  );
  // The trace has the log of a killed broker, but not what a power cut or a disk fault has left of it.
  const last = events.findLast(({ type }) => ['RecordsAppended', 'LogTruncated', 'ReplicaStopped'].includes(type));
  const isIntact = !oracle.trace.some(
    ({ host, event }) =>
      host === brokerHost(id) && /PoweredOff|Disk|LogDir|Deleted|Cleaned|StartOffset/.test(event.type),
  );
  if (!isIntact || last?.type !== 'RecordsAppended' || /\bLEO\b/.test(card.text)) return violations;
  const ownOffsets = oracle.isDown(id)
    ? (own?.places ?? [])
        .filter((place) => place.key === key && logs.isCommitted(id, place.offset))
        .map(({ offset }) => offset)
    : (own?.offsetsOn(key, id) ?? []);
  verify(
    ownOffsets.length === 0 || ownOffsets.some((offset) => drawn.includes(offset)),
    "the learner's record stays in view",
  );
  let committedEnd = Math.min(last.logEndOffset, logs.highWatermark);
  while (committedEnd > 0 && !logs.isCommitted(id, committedEnd - 1)) committedEnd--;
  const behindCount = logs.highWatermark - committedEnd;
  verify(
    Number(/\|(?:(\d+) behind|−(\d+))\|/.exec(card.text)?.slice(1).join('') ?? 0) === behindCount,
    'a replica says how far it is behind',
  );
  verify(
    behindCount === 0 || drawn.includes(last.logEndOffset - 1),
    'a replica that is behind keeps its last record in view',
  );
  return violations;
}
