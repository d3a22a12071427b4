import type { TraceRecord } from '../../engine/machine/contract.ts';
import { matches } from '../../scenario/claims/values.ts';
import type { EvaluationContext } from './evaluation-context.ts';
import type { ExpressionFunction } from './functions.ts';
import { parseEventPattern } from './pattern.ts';
import { isList, type Scalar, type Value } from './value.ts';

/** Expression functions for the events since the lesson opened. */
export const EVENT_FUNCTIONS = {
  now: { min: 0, max: 0, read: ({ view, openedUs }) => secondsBetween(openedUs, view.nowUs) },
  count: { min: 1, max: 1, pattern: 1, read: (evidence, [event]) => eventsOf(evidence, event).length },
  first: {
    min: 2,
    max: 2,
    pattern: 1,
    read: (evidence, [event, field]) => fieldOf(eventsOf(evidence, event).at(0), field),
  },
  latest: {
    min: 2,
    max: 2,
    pattern: 1,
    read: (evidence, [event, field]) => fieldOf(eventsOf(evidence, event).at(-1), field),
  },
  sum: {
    min: 2,
    max: 2,
    pattern: 1,
    read: (evidence, [event, field]) =>
      eventsOf(evidence, event).reduce((sum, record) => sum + Number(fieldOf(record, field) ?? 0), 0),
  },
  since: {
    min: 1,
    max: 1,
    pattern: 1,
    read: (evidence, [event]) => {
      const last = eventsOf(evidence, event).at(-1);
      return last === undefined ? null : secondsBetween(last.id.atUs, evidence.view.nowUs);
    },
  },
  quiet: {
    min: 1,
    max: 1,
    pattern: 1,
    read: (evidence, [event]) =>
      secondsBetween(eventsOf(evidence, event).at(-1)?.id.atUs ?? evidence.openedUs, evidence.view.nowUs),
  },
  firstAt: {
    min: 1,
    max: 2,
    pattern: 1,
    read: (evidence, [event, from = 0]) => timesOf(evidence, event).find((atS) => atS >= Number(from)) ?? null,
  },
  latestAt: {
    min: 1,
    max: 2,
    pattern: 1,
    read: (evidence, [event, until = Infinity]) =>
      timesOf(evidence, event).findLast((atS) => atS <= Number(until)) ?? null,
  },
  seconds: {
    min: 2,
    max: 2,
    pattern: 2,
    read: (evidence, [event, next]) => {
      const from = eventsOf(evidence, event).at(0)?.id.atUs;
      const to =
        from === undefined ? undefined : eventsOf(evidence, next).find((record) => record.id.atUs >= from)?.id.atUs;
      return from === undefined || to === undefined ? null : secondsBetween(from, to);
    },
  },
  milliseconds: {
    min: 2,
    max: 2,
    pattern: 2,
    read: (evidence, [event, next]) => {
      const from = eventsOf(evidence, event).at(-1)?.id.atUs;
      const to = eventsOf(evidence, next).at(-1)?.id.atUs;
      return from === undefined || to === undefined || to < from ? null : Math.round((to - from) / 1000);
    },
  },
} satisfies Readonly<Record<string, ExpressionFunction>>;

/** Returns the events since the opening that match a pattern. */
export function eventsOf(
  evidence: Pick<EvaluationContext, 'happened'>,
  source: Scalar | readonly Scalar[] | undefined,
): readonly TraceRecord[] {
  const pattern = parseEventPattern(String(source));
  if (typeof pattern === 'string') throw new Error(pattern);
  return evidence.happened(pattern.event).filter((record) => matches(record, pattern));
}

/** Returns the exact seconds from the opening to each matching event. */
function timesOf(evidence: EvaluationContext, source: Scalar | readonly Scalar[] | undefined): readonly number[] {
  return eventsOf(evidence, source).map(({ id }) => (id.atUs - evidence.openedUs) / 1_000_000);
}

function fieldOf(record: TraceRecord | undefined, field: Scalar | readonly Scalar[] | undefined): Value {
  const fields: Readonly<Record<string, unknown>> = record === undefined ? {} : { host: record.host, ...record.event };
  const value = fields[String(field)];
  if (typeof value === 'number' || typeof value === 'string' || typeof value === 'boolean') return value;
  return Array.isArray(value) && isList(value) ? value : null;
}

/** Returns the interval in seconds, rounded to one decimal place. */
function secondsBetween(fromUs: number, toUs: number): number {
  return Math.round((toUs - fromUs) / 100_000) / 10;
}
