import type { Runner } from '../../engine/machine/runner.ts';
import type { InstantUs } from '../../engine/kernel/units.ts';
import type { Packet, TraceRecord } from '../../engine/machine/contract.ts';
import { checkpointRunner, type RunnerCheckpoint } from '../../engine/machine/runner.ts';
import type { Command } from '../../engine/world/command.ts';
import { checkEnteredCommand, machineEventsOf } from '../../engine/world/commands.ts';
import { matchesFilter } from '../../projection/event-filter.ts';
import {
  applyIssued,
  checkpointWorld,
  issueCommand,
  newWorldWith,
  restoreWorld,
  runUntil,
  traceHash,
  type WorldSink,
} from '../../engine/world/world.ts';
import type { IssuedCommand, World, WorldCode } from '../../engine/world/world-state.ts';
import { BranchHistory } from '../history/branch-history.ts';
import { CHECKPOINT_LIMITS, newCheckpoints, evictToFit } from '../history/checkpoints.ts';
import type { CommandChecked, FromHistory, Port, ToHistory } from './messages.ts';
import { findNextLine } from '../history/find-next-line.ts';
import { isStop } from '../../projection/event-classes.ts';

/**
 * Observes the history Worker's copy of the simulation. It is called for each trace event and each time the clock
 * advances.
 */
export interface HistoryObserver {
  /**
   * Announces the branch that later calls refer to. `from` is the branch it was forked from, or null if it starts at
   * time zero or was opened before. A branch that starts at time zero is first displayed at `shownUs`.
   */
  opened(line: BranchHistory, from: BranchHistory | null, shownUs?: InstantUs): void;
  traced(record: TraceRecord): void;
  advanced(world: World): void;
  /** Called with all packets as the machines send them. */
  sent?(world: World, packets: readonly Packet[]): void;
  stepped?(runner: Runner): void;
  /** Samples the world at every multiple of `everyUs`, regardless of frame timing. */
  readonly samples?: { readonly everyUs: InstantUs; take(world: World): void };
  failed(message: string): void;
  /** Sets the branch shown beside the open one. Null ends the comparison. */
  compared?(
    line: BranchHistory | null,
    upcoming: readonly { readonly atUs: InstantUs; readonly command: Command }[],
  ): void;
}

const FIND_STEP_US = 250_000;

/**
 * Implements the history Worker, which reruns the entire simulation in one thread up to the time that the conductor
 * committed. It validates commands, and at each sync point compares every machine's hash with that of its Worker.
 */
export function serveHistory(port: Port<FromHistory, ToHistory>, observer: HistoryObserver, code: WorldCode): void {
  let line: BranchHistory | null = null;
  /** The branches that can be resumed, by number. */
  let lines = new Map<number, BranchHistory>();
  const sink = {
    trace: (record: TraceRecord): void => observer.traced(record),
    packets: (packets: readonly Packet[]): void => observer.sent?.(running(), packets),
    afterStep: (runner: Runner): void => observer.stepped?.(runner),
  };
  const open = (): BranchHistory => requireOpenBranch(line);
  const running = (): World => open().world;
  const run = (toUs: InstantUs): void => runSampled(open(), toUs, sink, observer.samples);
  /** Opens a branch and advances it to the target time. */
  const goTo = ({ line: number, commands, atUs, isUnchecked }: BranchAt): void => {
    line?.clearSeekCache();
    const known = lines.get(number);
    const isThere =
      known !== undefined && known.world.nowUs === atUs && known.world.commands.length === commands.length;
    const from = isThere ? known : nearestBranch([...lines.values()], commands);
    line = isThere ? known : from.fork(Math.min(atUs, from.commonPrefixEndUs(commands)));
    lines.set(number, line);
    trimInactiveBranches([...lines.values()], line);
    observer.opened(line, isThere ? null : from);
    const { world } = line;
    for (const issued of commands.slice(world.commands.length)) {
      run(issued.atUs);
      if (isUnchecked === true) issueCommand(world, issued.command);
      else applyIssued(world, issued);
    }
    run(atUs);
  };
  /** Returns another branch at its head without changing the open one. */
  const branchAt = (target: BranchAt): BranchHistory => {
    const known = lines.get(target.line);
    if (known !== undefined && known.world.nowUs === target.atUs) return known;
    const stays = open();
    goTo(target);
    const other = open();
    line = stays;
    observer.opened(stays, null);
    return other;
  };
  port.onMessage((message) => {
    try {
      switch (message.type) {
        case 'open':
          line = newBranchHistory(message, code);
          lines = new Map([[message.line, line]]);
          observer.opened(line, null, message.atUs);
          for (const { atUs, command } of message.commands) {
            run(atUs);
            if (message.isStored === true) applyIssued(running(), { id: running().commands.length, atUs, command });
            // A hand-written link may contain invalid commands, which are skipped.
            else issueCommand(running(), command);
          }
          run(message.atUs);
          observer.advanced(running());
          return port.post(openedResponse(running(), message.request));
        case 'advance':
          run(message.toUs);
          return observer.advanced(running());
        case 'mark':
          return port.post(compareHashes(running(), message.lanes));
        case 'command':
          return port.post({
            type: 'commandChecked',
            request: message.request,
            outcome: checkAndApply(running(), message.command),
          });
        case 'checkpoint':
          return port.post(openedResponse(running(), message.request));
        case 'goTo': {
          const reason =
            message.trial === null ? null : checkEnteredCommand(open().worldAt(message.atUs), message.trial);
          if (reason !== null)
            return port.post({ type: 'commandChecked', request: message.request, outcome: { ok: false, reason } });
          goTo(message);
          observer.advanced(running());
          return port.post(openedResponse(running(), message.request));
        }
        case 'compare':
          return observer.compared?.(
            message.with === null ? null : branchAt(message.with),
            message.with?.upcoming ?? [],
          );
        case 'dropBranch':
          lines.delete(message.line);
          return;
        case 'findNext':
          return port.post({ type: 'foundNext', request: message.request, atUs: findNext(running(), message) });
        case 'findNextLine':
          return port.post({
            type: 'foundNext',
            request: message.request,
            atUs: findNextLine(running(), message.upcoming),
          });
      }
    } catch (error) {
      const failure = failureOf(error);
      observer.failed(failure.message);
      port.post(failure);
    }
  });
}

function newBranchHistory(
  { scenario, seed, atUs }: Extract<ToHistory, { type: 'open' }>,
  code: WorldCode,
): BranchHistory {
  const world = newWorldWith(code, scenario, seed);
  return new BranchHistory(world, newCheckpoints(world, CHECKPOINT_LIMITS, atUs));
}

/** Runs to `toUs`, pausing at each sampling time. */
function runSampled(line: BranchHistory, toUs: InstantUs, sink: WorldSink, samples: HistoryObserver['samples']): void {
  if (samples !== undefined) {
    for (
      let atUs = (Math.floor(line.world.nowUs / samples.everyUs) + 1) * samples.everyUs;
      atUs <= toUs;
      atUs += samples.everyUs
    ) {
      line.run(atUs, sink);
      samples.take(line.world);
    }
  }
  line.run(toUs, sink);
}

function failureOf(error: unknown): Extract<FromHistory, { type: 'failed' }> {
  const cause = error instanceof Error ? error : new Error(String(error));
  return { type: 'failed', message: cause.message, stack: cause.stack ?? '' };
}

function requireOpenBranch(line: BranchHistory | null): BranchHistory {
  if (line === null) throw new Error('no run is open');
  return line;
}

type BranchAt = Pick<Extract<ToHistory, { type: 'goTo' }>, 'line' | 'commands' | 'atUs' | 'isUnchecked'>;

/** Returns the branch that shares the longest history with these commands. */
function nearestBranch(lines: readonly BranchHistory[], commands: readonly IssuedCommand[]): BranchHistory {
  return lines.reduce((best, one) => (one.commonPrefixEndUs(commands) > best.commonPrefixEndUs(commands) ? one : best));
}

/** Reduces the checkpoints of the branches that are not open. */
function trimInactiveBranches(lines: readonly BranchHistory[], open: BranchHistory): void {
  for (const { checkpoints } of lines)
    if (checkpoints !== open.checkpoints) evictToFit(checkpoints, checkpoints.limits.bytes / 2 / lines.length);
}

function openedResponse(world: World, request: number): FromHistory {
  return {
    type: 'opened',
    request,
    machines: world.runners.map(checkpointRunner),
    topology: world.topology,
    lookaheadUs: world.lookaheadUs,
    epochMs: world.scenario.cluster.epochMs,
    hash: traceHash(world),
    commands: world.commands.slice(),
  };
}

function checkAndApply(world: World, command: Extract<ToHistory, { type: 'command' }>['command']): CommandChecked {
  const reason = checkEnteredCommand(world, command);
  if (reason !== null) return { ok: false, reason };
  const machinesBefore = world.runners.length;
  const outcome = issueCommand(world, command);
  if (!outcome.ok) return outcome;
  const newest = world.runners[machinesBefore];
  const added: RunnerCheckpoint | null = newest === undefined ? null : checkpointRunner(newest);
  return {
    ok: true,
    issued: outcome.issued,
    // The checkpoint of an added machine already contains its events.
    events: machineEventsOf(world, outcome.issued).filter(({ rank }) => rank < machinesBefore),
    added,
    topology: world.topology,
    lookaheadUs: world.lookaheadUs,
  };
}

function compareHashes(world: World, lanes: Extract<ToHistory, { type: 'mark' }>['lanes']): FromHistory {
  const differing: string[] = [];
  world.runners.forEach((runner, rank) => {
    const live = lanes[rank];
    if (live !== undefined && (live.a !== runner.state.lanes.a || live.b !== runner.state.lanes.b))
      differing.push(runner.environment.spec.host);
  });
  return { type: 'markChecked', atUs: world.nowUs, equal: differing.length === 0, differing };
}

/** Returns the time just after the next marker event, found by running a copy of the world ahead. */
function findNext(
  world: World,
  { horizonUs, of }: Pick<Extract<ToHistory, { type: 'findNext' }>, 'horizonUs' | 'of'>,
): InstantUs | null {
  const ahead = restoreWorld(world, checkpointWorld(world));
  const limitUs = world.nowUs + horizonUs;
  let found: InstantUs | null = null;
  const sink = {
    trace: (record: TraceRecord): void => {
      if (found === null && isStop(record) && matchesFilter(record, of)) found = record.id.atUs;
    },
  };
  while (found === null && ahead.nowUs < limitUs) runUntil(ahead, Math.min(limitUs, ahead.nowUs + FIND_STEP_US), sink);
  return found === null ? null : found + 1;
}
