import type { Report } from '../checker.ts';
import type { ZnodeChange, ZnodeData } from './timeline.ts';

/** An action on the cluster, with its recorded and replayed times. */
export interface Cause {
  readonly recordedMs: number;
  readonly playedMs: number;
  readonly isStart: boolean;
}

export interface Changes {
  readonly recorded: readonly ZnodeChange[];
  readonly played: readonly ZnodeChange[];
  readonly causes: readonly Cause[];
  /** The replay time that corresponds to the end of the recording. Later changes were not observed. */
  readonly endMs: number;
}

/**
 * The recorder polled every 25 ms on a small shared machine, so it may have missed values that lasted less than this.
 */
const SHORT_LIVED_MS = 400;
/**
 * The timing tolerances: 1.5 s for immediate changes, more for a JVM start, and most for a session expiry, which
 * depends on the last heartbeat.
 */
const QUICK_MS = 1500;
const START_MS = 5000;
const WAITED_MS = 9000;
/** A delay this long is attributed to a timeout. */
const TIMEOUT_MS = 5000;
/** Recorded changes this far apart must keep their order. Brokers that start together get more slack. */
const ORDER_MS = 200;
const STARTED_ORDER_MS = 2000;

/**
 * Checks that the replay has the recorded znode changes in the same order and at about the same times, and no others.
 */
export function compareChanges(changes: Changes, report: Report): void {
  const paths = [...new Set(changes.recorded.map((change) => change.path))];
  const matches: { readonly recorded: ZnodeChange; readonly played: ZnodeChange }[] = [];
  for (const path of paths) {
    const recorded = changes.recorded.filter((change) => change.path === path);
    const played = changes.played.filter((change) => change.path === path);
    const found = matchPath(path, recorded, { played, changes }, report);
    matches.push(...found);
  }
  for (const match of matches) checkTime(match, changes, report);
  checkOrder(matches, changes, report);
}

interface Match {
  readonly recorded: ZnodeChange;
  readonly played: ZnodeChange;
}

/**
 * Checks that a path's recorded changes are a subsequence of the replayed ones, and that the extra ones were
 * short-lived.
 */
function matchPath(
  path: string,
  recorded: readonly ZnodeChange[],
  run: { readonly played: readonly ZnodeChange[]; readonly changes: Changes },
  report: Report,
): readonly Match[] {
  const { played, changes } = run;
  const matches: Match[] = [];
  const base = { recorded: recorded[0]?.data ?? null, played: played[0]?.data ?? null };
  let at = 0;
  for (const [index, change] of recorded.entries()) {
    const next = played.findIndex(
      (other, i) =>
        i >= at &&
        agrees(
          path,
          { recorded: change.data, played: other.data },
          { base, previous: recorded[index - 1]?.data ?? null },
        ),
    );
    if (next < 0) {
      report.fail(
        `${path} at ${change.ms} ms`,
        `expected ${JSON.stringify(change.data)}; after ${show(played, at - 1)} came ${show(played, at)}`,
      );
      return matches;
    }
    for (let i = at; i < next; i++) checkShortLived(path, played, { index: i, endMs: changes.endMs, report });
    matches.push({ recorded: change, played: played[next] as ZnodeChange });
    report.pass();
    at = next + 1;
  }
  for (let i = at; i < played.length; i++) checkShortLived(path, played, { index: i, endMs: changes.endMs, report });
  return matches;
}

function show(changes: readonly ZnodeChange[], index: number): string {
  const change = changes[index];
  return change === undefined ? 'nothing' : `${JSON.stringify(change.data)} at ${Math.round(change.ms)} ms`;
}

function checkShortLived(
  path: string,
  played: readonly ZnodeChange[],
  where: { readonly index: number; readonly endMs: number; readonly report: Report },
): void {
  const { index, endMs, report } = where;
  const change = played[index];
  const next = played[index + 1];
  if (change === undefined || change.ms >= endMs || (next !== undefined && next.ms - change.ms <= SHORT_LIVED_MS))
    return;
  report.fail(path, `was ${JSON.stringify(change.data)} at ${Math.round(change.ms)} ms, which was not recorded`);
}

/**
 * Compares znode data. Controller epochs are relative to the first, and the winner of the race for `/controller` is
 * ignored.
 */
function agrees(
  path: string,
  data: { readonly recorded: ZnodeData; readonly played: ZnodeData },
  known: { readonly base: { readonly recorded: ZnodeData; readonly played: ZnodeData }; readonly previous: ZnodeData },
): boolean {
  if (path === '/controller_epoch')
    return Number(data.recorded) - Number(known.base.recorded) === Number(data.played) - Number(known.base.played);
  if (path === '/controller') return (data.recorded === null) === (data.played === null);
  return canonical(data.recorded) === canonical(data.played);
}

/** Returns canonical JSON without the controller epoch, which is compared at `/controller_epoch`. */
function canonical(data: ZnodeData): string {
  return JSON.stringify(data, (key, value: unknown) => {
    if (key === 'controller_epoch') return undefined;
    if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
    return Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0)));
  });
}

/** Compares the recorded and replayed delays since the latest action. */
function checkTime(match: Match, changes: Changes, report: Report): void {
  const cause = changes.causes.findLast((one) => one.recordedMs <= match.recorded.ms);
  if (cause === undefined) return;
  const recordedMs = match.recorded.ms - cause.recordedMs;
  const playedMs = match.played.ms - cause.playedMs;
  const boundMs = recordedMs > TIMEOUT_MS ? WAITED_MS : cause.isStart ? START_MS : QUICK_MS;
  if (Math.abs(recordedMs - playedMs) <= boundMs) report.pass();
  else
    report.fail(
      `${match.recorded.path} at ${match.recorded.ms} ms`,
      `came ${Math.round(playedMs)} ms after what was done before it, recorded: ${recordedMs} ms`,
    );
}

/** Checks the order of changes to different znodes where the recording is precise enough. */
function checkOrder(matches: readonly Match[], changes: Changes, report: Report): void {
  const inOrder = [...matches].sort((a, b) => a.recorded.ms - b.recorded.ms);
  for (const [index, match] of inOrder.entries()) {
    const started = changes.causes.findLast((cause) => cause.recordedMs <= match.recorded.ms)?.isStart === true;
    const apartMs = started ? STARTED_ORDER_MS : ORDER_MS;
    const earlier = inOrder
      .slice(0, index)
      .find((other) => match.recorded.ms - other.recorded.ms >= apartMs && other.played.ms > match.played.ms);
    if (earlier !== undefined)
      report.fail(
        `${match.recorded.path} at ${match.recorded.ms} ms`,
        `came before ${earlier.recorded.path} of ${earlier.recorded.ms} ms, which was recorded first`,
      );
  }
}
