/** The trace categories that `workPerFrameMs` needs. */
export const TRACE_CATEGORIES = ['devtools.timeline', 'disabled-by-default-devtools.timeline', '__metadata'];

/**
 * The trace events that count as script time, including garbage collection. They nest, and only the outermost is
 * counted.
 */
const SCRIPT = new Set([
  'FunctionCall',
  'EvaluateScript',
  'FireAnimationFrame',
  'TimerFire',
  'EventDispatch',
  'RunMicrotasks',
  'FireIdleCallback',
  'HandlePostMessage',
  'MinorGC',
  'MajorGC',
  'V8.GCScavenger',
  'V8.GCIncrementalMarking',
  'V8.GCFinalizeMC',
]);

interface TraceEvent {
  readonly name: string;
  readonly ph: string;
  readonly pid: number;
  readonly tid: number;
  readonly ts: number;
  readonly dur?: number;
  /** The thread's CPU timestamp and duration, which exclude waiting for a processor. */
  readonly tts?: number;
  readonly tdur?: number;
  readonly args?: { readonly name?: string };
}

/**
 * Returns the main thread's CPU milliseconds per frame, for script only or for all work. A frame lasts until the next
 * one, so it includes Worker messages handled in between. Using CPU time excludes preemption by other processes.
 */
export function workPerFrameMs(traceJson: string, counted: 'script' | 'all'): number[] {
  const { traceEvents } = JSON.parse(traceJson) as { readonly traceEvents: readonly TraceEvent[] };
  const main = mainThread(traceEvents);
  const events = traceEvents
    .filter((event) => event.pid === main.pid && event.tid === main.tid && event.ph === 'X')
    .toSorted((a, b) => a.ts - b.ts || (b.dur ?? 0) - (a.dur ?? 0));
  const starts = frameStarts(events);
  const spent = starts.map(() => 0);
  let frame = -1;
  let coveredUs = 0;
  for (const event of events) {
    if (counted === 'script' ? !SCRIPT.has(event.name) : event.name !== 'RunTask') continue;
    while (frame + 1 < starts.length && (starts[frame + 1] ?? 0) <= event.ts) frame += 1;
    if (event.ts < coveredUs) continue;
    if (frame >= 0) spent[frame] = (spent[frame] ?? 0) + (event.tdur ?? event.dur ?? 0) / 1000;
    coveredUs = event.ts + (event.dur ?? 0);
  }
  return spent.slice(0, -1);
}

/** Returns the renderer thread with the most animation frames. */
function mainThread(events: readonly TraceEvent[]): { pid: number; tid: number } {
  const counts = new Map<string, { pid: number; tid: number; count: number }>();
  for (const { name, pid, tid } of events) {
    if (name !== 'FireAnimationFrame') continue;
    const known = counts.get(`${pid}/${tid}`) ?? { pid, tid, count: 0 };
    counts.set(`${pid}/${tid}`, { ...known, count: known.count + 1 });
  }
  const most = [...counts.values()].toSorted((a, b) => b.count - a.count)[0];
  if (most === undefined) throw new Error('no animation frame in the trace');
  return most;
}

/** Returns the start time of each task that produced a frame, whether or not a script requested it. */
function frameStarts(events: readonly TraceEvent[]): number[] {
  const starts: number[] = [];
  let taskUs = -Infinity;
  for (const { name, ts } of events) {
    if (name === 'RunTask') taskUs = ts;
    else if ((name === 'FireAnimationFrame' || name === 'PrePaint') && starts.at(-1) !== taskUs) starts.push(taskUs);
  }
  return starts;
}
