import type { Layout } from './control-plane.ts';
import { TOLERANCE_MS } from './timing.ts';
import { type TimelineLine, type Timeline, numberField, targetsBroker, isCrash } from './timeline.ts';
import { isCall } from './calls.ts';
import { isProduce, producerConfigs, producerOf } from './producers.ts';

/** One step of a replay. A call has two: `send` when it was made, and `play` when its result came. */
export interface Step {
  readonly kind: 'send' | 'play';
  readonly ms: number;
  readonly line: TimelineLine;
}

/** The time that one of our servers takes from its start to its first request. */
const OUR_START_MS = 1000;
const MAX_JVM_START_MS = 8000;
/** The time allowed for a call that did not have to wait for anything. */
const QUICK_CALL_MS = 500;
/** The part of a producer's delivery timeout that is left unused, because our failover may be later than Kafka's. */
const DELIVERY_RESERVE_MS = 5000;

/** Returns the steps of a timeline in the order in which they happened. */
export function scheduleOf(timeline: Timeline, layout: Layout): readonly Step[] {
  const steps = timeline.flatMap((line): Step[] => {
    if (line.event === 'start') return [{ kind: 'play', ms: startMs(line, timeline, layout), line }];
    if (line.event === 'producer') return producerSteps(line, timeline);
    const ms = line.fields[/^(cli$|share)/.test(line.event) ? 'sentMs' : 'committedMs'];
    const play: Step = { kind: 'play', ms: typeof ms === 'number' ? ms : line.ms, line };
    return isCall(line) ? [{ kind: 'send', ms: sentMs(line, timeline, layout), line }, play] : [play];
  });
  return steps.sort((a, b) => a.ms - b.ms);
}

/** Starts a producer once its first topic exists. Ours asks for that topic at once, which would otherwise create it. */
function producerSteps(producer: TimelineLine, timeline: Timeline): Step[] {
  const first = timeline.find((line) => isProduce(line) && producerOf(line, timeline) === producer);
  if (first === undefined) return [];
  const created = timeline.findLast(
    ({ event, line, fields }) =>
      event === 'createTopic' && line < first.line && fields['topic'] === first.fields['topic'],
  );
  // The fraction puts the start before a record that was sent as soon as the creation had finished.
  return [{ kind: 'play', ms: Math.max(producer.ms, (created?.ms ?? 0) - 0.5), line: producer }];
}

/** Delays a start by the time that the JVM took, so that our process comes up when the recorded one did. */
function startMs(start: TimelineLine, timeline: Timeline, layout: Layout): number {
  const next = timeline.find(
    (line) =>
      line.line > start.line &&
      (layout.isSignOfLife(line, start) ||
        (line.event === 'signal' && line.fields['target'] === start.fields['target'])),
  );
  if (next === undefined || next.event === 'signal') return start.ms;
  return Math.max(start.ms, Math.min(next.ms, start.ms + MAX_JVM_START_MS) - OUR_START_MS);
}

/**
 * Returns when a call was made. Without `sentMs`, that was when the previous call or signal had finished, unless the
 * recorder slept in between. It evidently did if nothing in the recording held the call up until shortly before
 * its result.
 */
export function sentMs(line: TimelineLine, timeline: Timeline, layout: Layout): number {
  if (line.fields['sentMs'] !== undefined) return numberField(line, 'sentMs');
  const before = timeline.filter((other) => other.line < line.line);
  const previous = before.findLast((other) => !layout.isChange(other));
  const previousMs = previous?.ms ?? 0;
  const waitedMs = /(\d+) ms has passed/.exec(String(line.fields['message']))?.[1];
  if (waitedMs !== undefined) return Math.max(previousMs, line.ms - Number(waitedMs));
  if (line.fields['error'] === 'TimeoutException') return previousMs;
  if (!isProduce(line)) return Math.max(previousMs, line.ms - TOLERANCE_MS);
  const configs = producerConfigs(producerOf(line, timeline));
  const sofar = before.filter((other) => other.ms <= Math.max(previousMs, line.ms - 2 * TOLERANCE_MS));
  const state = sofar
    .map((other) => layout.partitionState(other))
    .findLast((one) => one?.topic === line.fields['topic'] && one?.partition === line.fields['partition']);
  const needed = ['0', '1'].includes(configs['acks'] ?? 'all') ? [state?.leader ?? -1] : (state?.isr ?? []);
  const isHeldUp = needed.some((id) => {
    const last = sofar.findLast((other) => targetsBroker(other, id));
    return last !== undefined && isCrash(last);
  });
  const longestMs = isHeldUp ? Number(configs['delivery.timeout.ms'] ?? 120_000) - DELIVERY_RESERVE_MS : QUICK_CALL_MS;
  return Math.max(previousMs, line.ms - Math.max(QUICK_CALL_MS, longestMs));
}
