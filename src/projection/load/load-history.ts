import { required } from '../../engine/kernel/assert.ts';
import type { InstantUs } from '../../engine/kernel/units.ts';
import type { Packet } from '../../engine/machine/contract.ts';
import { producerInProcess } from '../../engine/machine/process-kinds.ts';
import { programOf } from '../../engine/machine/runner.ts';
import type { World } from '../../engine/world/world-state.ts';
import type { RunReplayer } from '../flow/recording.ts';
import { actionsSince, type ActionView } from '../issued-commands.ts';
import { countBelow } from '../packed-list.ts';
import { senderConfigsOf } from '../producer/sender-configs.ts';
import { findBottleneck } from './bottleneck.ts';
import { machineFigures } from './load-figures.ts';
import { sampleLoad, type LoadSample } from './load-sample.ts';
import {
  CHARTED_SECONDS,
  MEASURED_SECONDS,
  type LoadFigures,
  type LoadPoint,
  type LoadSender,
  type LoadView,
} from '../load-view.ts';
import { measureLoad } from './measure-load.ts';
import {
  copyRequestTimer,
  endStep,
  latencyMsOf,
  medianAcknowledgment,
  newRequestTimer,
  timeProduce,
  timesOfResponse,
  type AcknowledgedRequest,
  type RequestTimer,
} from './request-timer.ts';
import { NO_BOTTLENECK, steadied, type SteadyBottleneck } from './steady-bottleneck.ts';
import { countTraffic, newTraffic, totalTraffic, trafficInProgress, type Traffic } from './traffic.ts';

/** What was observed during one second, and the state at its end. */
interface Second {
  readonly sample: LoadSample;
  readonly traffic: Traffic;
  readonly inProgress: Traffic;
  readonly acknowledged: readonly AcknowledgedRequest[];
  readonly timer: RequestTimer;
  readonly steady: SteadyBottleneck;
  readonly point: LoadPoint;
}

const SECOND_US = 1_000_000;
/** A served cluster has no end, so only about this many seconds are kept. */
const MAX_SECONDS = 3600;

/** A producer that takes longer to close is held back by something, which is then named. */
const MAX_CLOSING_US = 8_000_000;

const endOf = ({ sample }: Second): InstantUs => sample.atUs;

/** Starts to measure a world, or returns null if its machines have no limits. */
export function newLoadHistory(world: World): LoadHistory | null {
  if (world.profile.machine.hardware === null) return null;
  const point = { atUs: world.nowUs, offeredPerSecond: 0, acknowledgedPerSecond: 0, latencyMs: null };
  const [sample, timer] = [sampleLoad(world), newRequestTimer(world)];
  return new LoadHistory([
    {
      sample,
      traffic: newTraffic(),
      inProgress: trafficInProgress(world),
      acknowledged: [],
      timer,
      steady: NO_BOTTLENECK,
      point,
    },
  ]);
}

/** Measures a run with hardware at every whole second. */
export class LoadHistory {
  /** The first marks the start, and has no measurement. */
  private readonly seconds: Second[];
  private timer: RequestTimer;
  private traffic = newTraffic();
  private acknowledged: AcknowledgedRequest[] = [];
  private shown: { readonly second: Second; readonly view: Omit<LoadView, 'changes' | 'senders'> } | null = null;

  constructor(seconds: Second[]) {
    const { timer, sample } = required(seconds.at(-1), 'a first sample');
    this.seconds = seconds;
    this.timer = copyRequestTimer(timer, sample.atUs);
  }

  /** Returns the history of a branch that starts at `atUs`. It replays the second in progress. */
  fork(replayer: RunReplayer, atUs: InstantUs): LoadHistory | null {
    const seconds = this.seconds.slice(0, countBelow(this.seconds, endOf, atUs + 1));
    const last = seconds.at(-1);
    if (last === undefined) return newLoadHistory(replayer.worldAt(atUs));
    const branch = new LoadHistory(seconds);
    if (endOf(last) === atUs) return branch;
    const world = replayer.worldAt(endOf(last));
    replayer.run(world, atUs, { packets: (packets) => branch.sent(world, packets) });
    return branch;
  }

  /** Observes the packets of one step. */
  sent(world: World, packets: readonly Packet[]): void {
    for (const packet of packets) {
      if (packet.message === null) continue;
      const times = timesOfResponse(this.timer, world, packet);
      // A response is written once it is complete, unless it has to wait for the disk.
      const diskWaitUs = times.count === 1 ? (packet.writtenUs ?? 0) - (packet.sentUs - times.sendUs) : 0;
      countTraffic(this.traffic, world, { ...packet, share: 1, isFromDisk: diskWaitUs > 0 });
      const request = timeProduce(this.timer, world, packet, times);
      if (request !== null) this.acknowledged.push(request);
    }
    if (packets[0] !== undefined) endStep(this.timer, world, packets[0].from);
  }

  /** Ends the second if the world is at a whole one. */
  sample(world: World): void {
    const { seconds, traffic, acknowledged } = this;
    const [first, previous] = [seconds.at(-MEASURED_SECONDS) ?? seconds[0], seconds.at(-1)];
    if (
      world.nowUs % SECOND_US !== 0 ||
      first === undefined ||
      previous === undefined ||
      endOf(previous) >= world.nowUs
    )
      return;
    const sample = sampleLoad(world);
    const load = measureLoad(first.sample, sample);
    const earlier = seconds.slice(1 - MEASURED_SECONDS).flatMap((second) => second.acknowledged);
    const median = medianAcknowledgment([...earlier, ...acknowledged]);
    const total = (rate: 'offeredPerSecond' | 'acknowledgedPerSecond'): number =>
      load.producers.reduce((sum, producer) => sum + producer[rate], 0);
    const point = {
      atUs: world.nowUs,
      offeredPerSecond: total('offeredPerSecond'),
      acknowledgedPerSecond: total('acknowledgedPerSecond'),
      latencyMs: median === null ? null : latencyMsOf(median),
    };
    // An interval with an action or a closing producer in it mixes two states, and may show a bottleneck that neither has.
    const isClosing = load.producers.some(({ isReplaced }) => isReplaced);
    const isMixed = changesSince(world, isClosing ? world.nowUs - MAX_CLOSING_US : endOf(first)).length > 0;
    const steady = isMixed
      ? { ...previous.steady, dissent: [], isStale: true }
      : steadied(previous.steady, findBottleneck(load), load);
    seconds.push({
      sample,
      traffic,
      inProgress: trafficInProgress(world),
      acknowledged,
      timer: this.timer,
      steady,
      point,
    });
    if (seconds.length > MAX_SECONDS * 1.25) seconds.splice(0, seconds.length - MAX_SECONDS);
    this.timer = copyRequestTimer(this.timer, world.nowUs);
    this.traffic = newTraffic();
    this.acknowledged = [];
  }

  /** Returns the view for a world of this branch, at its head or in its past. */
  at(world: World): LoadView {
    const end = Math.max(1, countBelow(this.seconds, endOf, world.nowUs + 1));
    const second = required(this.seconds[end - 1], 'a first sample');
    if (this.shown?.second !== second) {
      const points = this.seconds.slice(Math.max(1, end - CHARTED_SECONDS - 1), end).map(({ point }) => point);
      const figuresUntil = (index: number): LoadFigures =>
        figuresOf(this.seconds.slice(Math.max(0, index - MEASURED_SECONDS - 1), index), world);
      const figures = figuresUntil(end);
      const { isStale, dissent } = second.steady;
      const steadyFigures = isStale
        ? null
        : figures.isSteady
          ? figures
          : figuresUntil(Math.max(1, end - dissent.length));
      this.shown = { second, view: { ...figures, points, steadyFigures } };
    }
    const changes = changesSince(world, 0);
    const hasChanged = (changes.at(-1)?.atUs ?? -1) >= endOf(second);
    const view = { ...this.shown.view, changes, senders: sendersOf(world) };
    return hasChanged ? { ...view, isSteady: false, steadyFigures: null } : view;
  }
}

/** One more record is no change of the load. */
function changesSince(world: World, sinceUs: InstantUs): readonly ActionView[] {
  return actionsSince(world, sinceUs).filter(({ commands }) => commands[0]?.type !== 'produce');
}

function sendersOf({ runners }: World): readonly LoadSender[] {
  return runners.flatMap((runner) => {
    const program = programOf(runner);
    const configs = program.kind === 'producer' ? senderConfigsOf(runner) : null;
    if (program.kind !== 'producer' || configs === null) return [];
    const { workload } = producerInProcess(runner.state.process.state)?.config ?? program.config;
    return [{ host: runner.environment.spec.host, configs, valueBytes: workload.valueBytes }];
  });
}

/** Returns the figures from the end of the first second to the end of the last. */
function figuresOf([start, ...measured]: readonly Second[], { profile }: World): LoadFigures {
  const [first, last] = [start, measured.at(-1) ?? start].map((second) => required(second, 'a sample')) as [
    Second,
    Second,
  ];
  const seconds = (endOf(last) - endOf(first)) / SECOND_US;
  const load =
    seconds === 0 ? { gauges: [], brokers: [], producers: [], consumers: [] } : measureLoad(first.sample, last.sample);
  return {
    atUs: endOf(last),
    ...machineFigures({
      load,
      cardBytesPerSecond: profile.machine.hardware?.networkBytesPerSecond ?? Infinity,
      traffic: totalTraffic(
        measured.map(({ traffic }) => traffic),
        { start: first.inProgress, end: last.inProgress },
      ),
      seconds,
    }),
    bottleneck: last.steady.shown,
    isSteady: !last.steady.isStale && last.steady.dissent.length === 0,
    acknowledgment: medianAcknowledgment(measured.flatMap(({ acknowledged }) => acknowledged)),
  };
}
