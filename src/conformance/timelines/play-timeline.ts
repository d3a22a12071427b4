import { type Report, firstDifference, BadInput } from '../checker.ts';
import type { ControlPlaneWatcher, Layout } from './control-plane.ts';
import { RecordedCluster, type PendingCall } from './recorded-cluster.ts';
import { OtherWinner, Replay, type Verdict } from './replay.ts';
import { scheduleOf, sentMs, type Step } from './schedule.ts';
import { isProduce, startProducer } from './producers.ts';
import { type Timeline, type TimelineLine, numberField, stringField, configsField } from './timeline.ts';
import { ZOOKEEPER_LAYOUT } from './zookeeper-layout.ts';
import { CheckpointWatcher } from './compare-checkpoints.ts';
import { checkTimes, WAIT_LIMIT_MS } from './timing.ts';
import { compareReplicas, compareDirectory, watchIsrExpansions } from './compare-files.ts';
import { sendCall, isCall, compareOutcome } from './calls.ts';
import { clusterImage } from '../../engine/world/cluster-image.ts';
import { compareRead, followTopic } from './reads.ts';
import { compareDescriptions } from './compare-description.ts';
import { isKRaftTimeline, KRAFT_LAYOUT } from './kraft-layout.ts';
import { errorMessage } from '../../engine/kernel/error-message.ts';

const SEED_COUNT = 3;
/** Seeds on which a race, such as an election, has another winner are replaced, up to this seed. */
const MAX_SEED = 60;

const SIGNALS: Readonly<Record<string, 'killProcess' | 'stopProcess' | 'pauseProcess' | 'resumeProcess'>> = {
  KILL: 'killProcess',
  TERM: 'stopProcess',
  STOP: 'pauseProcess',
  CONT: 'resumeProcess',
};

/** Replays a timeline with several seeds. Each line counts once, and passes only if it agrees on every seed. */
export function playTimeline(timeline: Timeline, report: Report): void {
  const verdicts = new Map<string, Verdict>();
  const layout = isKRaftTimeline(timeline) ? KRAFT_LAYOUT : ZOOKEEPER_LAYOUT;
  let played = 0;
  let otherWinner = '';
  for (let seed = 1; played < SEED_COUNT && seed <= MAX_SEED; seed++) {
    try {
      for (const [place, verdict] of new TimelinePlayer(timeline, layout, seed).play())
        if (verdicts.get(place)?.kind !== 'failed')
          verdicts.set(
            place,
            verdict.kind === 'failed' ? { ...verdict, reason: `${verdict.reason} (seed ${seed})` } : verdict,
          );
      played += 1;
    } catch (error) {
      if (!(error instanceof OtherWinner)) throw error;
      otherWinner = error.message;
    }
  }
  if (played === 0) report.fail('races', `none of ${MAX_SEED} seeds had the recorded winners; ${otherWinner}`);
  for (const [place, verdict] of verdicts) {
    if (verdict.kind === 'passed') report.pass();
    else if (verdict.kind === 'failed') report.fail(place, verdict.reason);
    else report.skip(place, verdict.reason);
  }
}

/** Plays the steps of a timeline on one cluster. */
class TimelinePlayer {
  private readonly layout: Layout;
  private readonly replay: Replay;
  private readonly watcher: ControlPlaneWatcher;
  private readonly checkpoints: CheckpointWatcher;
  private readonly calls = new Map<TimelineLine, PendingCall>();

  constructor(timeline: Timeline, layout: Layout, seed: number) {
    const spec = { ...layout.cluster(timeline), brokerConfigs: settingsOf(timeline) };
    const cluster = new RecordedCluster(spec, seed, adminConfigsOf(timeline, layout));
    this.layout = layout;
    this.replay = new Replay(timeline, cluster);
    this.watcher = layout.watch(this.replay);
    this.replay.startMs = cluster.nowMs;
    this.checkpoints = new CheckpointWatcher(this.replay);
    watchIsrExpansions(this.replay);
  }

  play(): ReadonlyMap<string, Verdict> {
    const { replay } = this;
    for (const step of scheduleOf(replay.timeline, this.layout)) this.attempt(step.line, () => this.playStep(step));
    this.attempt('the end', () => {
      this.watcher.finish();
      checkTimes(replay, this.watcher);
      compareReplicas(replay);
      this.checkpoints.finish();
    });
    const [violation] = replay.cluster.violations;
    replay.check('invariants', violation === undefined ? null : `${violation.invariant}: ${violation.detail}`);
    return replay.verdicts;
  }

  /** Runs a part of the replay. If it throws, that part fails and the replay goes on. */
  private attempt(place: TimelineLine | string, part: () => void): void {
    try {
      part();
    } catch (error) {
      if (error instanceof OtherWinner) throw error;
      this.replay.check(place, errorMessage(error));
    }
  }

  private playStep({ kind, ms, line }: Step): void {
    const { replay, watcher } = this;
    if (kind === 'send') return this.act(line, ms, () => this.calls.set(line, sendCall(replay, this.layout, line)));
    if (isCall(line)) return this.awaitResult(line);
    if (Object.hasOwn(watcher.events, line.event)) return watcher.events[line.event]?.(line);
    if (line.event === 'start')
      return this.act(line, ms, () => replay.cluster.command({ type: 'start', machine: watcher.hostOf(line) }));
    if (line.event === 'signal') return this.act(line, ms, () => this.signal(line));
    replay.waitUntil(ms);
    switch (line.event) {
      case 'scenario':
      case 'settings':
        return;
      case 'producer':
        return startProducer(replay, line);
      case 'controller': {
        const { controller } = clusterImage(replay.cluster.world);
        return replay.check(
          line,
          firstDifference([['controller', replay.controllerFor(numberField(line, 'is')), controller ?? -1]]),
        );
      }
      case 'read':
        return compareRead(replay, line);
      case 'describe':
        return compareDescriptions(replay, line);
      case 'dir':
        return compareDirectory(replay, line);
      case 'checkpoint':
        return this.checkpoints.note(line);
      default:
        return replay.check(line, 'cannot be compared: this kind of event is unknown');
    }
  }

  private act(line: TimelineLine, recordedMs: number, action: () => void): void {
    const { replay } = this;
    replay.waitUntil(recordedMs);
    action();
    replay.points.push({ line, kind: 'action', recordedMs, playedMs: replay.cluster.nowMs });
  }

  private signal(line: TimelineLine): void {
    const signal = stringField(line, 'signal');
    const type = Object.hasOwn(SIGNALS, signal) ? SIGNALS[signal] : undefined;
    if (type === undefined)
      throw new BadInput(`"signal" must be one of ${Object.keys(SIGNALS).join(', ')}, got ${signal}`);
    this.replay.cluster.command({ type, machine: this.watcher.hostOf(line) });
  }

  private awaitResult(line: TimelineLine): void {
    const { replay } = this;
    const call = this.calls.get(line);
    // A call that could not be sent has already failed.
    if (call === undefined) return;
    const outcome = replay.cluster.outcomeOf(call, replay.msUntil(line.ms) + WAIT_LIMIT_MS);
    replay.points.push({ line, kind: 'result', recordedMs: line.ms, playedMs: outcome.ms });
    replay.check(line, compareOutcome(line, outcome));
    if (line.event === 'createTopic' && outcome.ok) followTopic(replay, stringField(line, 'topic'));
  }
}

/** Returns the server configs of a timeline's `settings` lines. */
function settingsOf(timeline: Timeline): Readonly<Record<string, string>> {
  const lines = timeline.filter(({ event }) => event === 'settings');
  for (const line of lines) {
    const other = Object.keys(line.fields).find((name) => name !== 'all');
    if (other !== undefined)
      throw new BadInput(`line ${line.line}: only settings for "all" can be applied, not for "${other}"`);
  }
  return Object.fromEntries(lines.flatMap((line) => Object.entries(configsField(line, 'all'))));
}

/** Returns the admin client's timeout, which a recording shows only by how long a call took to time out. */
function adminConfigsOf(timeline: Timeline, layout: Layout): Readonly<Record<string, string>> {
  const timedOut = timeline.find(
    (line) => line.fields['error'] === 'TimeoutException' && isCall(line) && !isProduce(line),
  );
  if (timedOut === undefined) return {};
  const timeoutMs = Math.max(1, Math.round((timedOut.ms - sentMs(timedOut, timeline, layout)) / 1000)) * 1000;
  return { 'default.api.timeout.ms': String(timeoutMs) };
}
