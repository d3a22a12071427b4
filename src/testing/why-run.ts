import type { EventId, TraceRecord } from '../engine/machine/contract.ts';
import type { Scenario } from '../engine/world/scenario.ts';
import type { World } from '../engine/world/world-state.ts';
import { BranchHistory } from '../runtime/history/branch-history.ts';
import { checkpointIfDue } from '../runtime/history/checkpoints.ts';
import { newPlayer, playUntil, issueCommandNow } from '../runtime/in-process/player.ts';
import { appendToEventLog } from '../projection/narration/event-log.ts';
import { newEventDeduplicator } from '../projection/narration/event-deduplicator.ts';
import { projectView } from '../projection/cluster/project.ts';
import type { EventView, View } from '../projection/view.ts';
import { explain } from '../projection/why/explain.ts';
import { newExplanationContext } from '../projection/why/explanation-context.ts';
import type { WhyAnswer, WhyQuestion } from '../projection/why/why-view.ts';
import { isNotable } from '../projection/event-classes.ts';
import { CommitHistory } from '../projection/commit-history.ts';
import type { Command } from '../engine/world/command.ts';
import { ProcessingHistory } from '../projection/processing/processing-history.ts';
import { RecordHistory } from '../projection/records/record-history.ts';
import { ShareHistory } from '../projection/share-groups/share-history.ts';

const CHECKPOINT_INTERVAL_MS = 5000;
const SEQUENCE_SPAN = 4294967296;

const STEP_MS = 20;
const MAX_WAIT_MS = 120_000;

type Fields = Readonly<Record<string, unknown>>;

function matches(event: EventView['event'], type: string, where: Fields): boolean {
  return (
    event.type === type && Object.entries(where).every(([name, value]) => event[name as keyof typeof event] === value)
  );
}

/** A test run that answers Why? questions as the history Worker does, and records its full trace for comparison. */
export interface WhyRun {
  readonly world: World;
  readonly log: readonly TraceRecord[];
  playTo(ms: number): void;
  /** Plays until a condition holds, and throws if it does not within two minutes. */
  playUntil(holds: () => boolean): void;
  /** Plays until the next event with this type and these fields. */
  playToEvent(type: TraceRecord['event']['type'], where?: Fields): void;
  issue(command: Command): void;
  view(): View;
  ask(question: WhyQuestion): WhyAnswer;
  /** Asks Why? about the latest event with this type and these fields. */
  askEvent(type: EventView['event']['type'], where?: Fields): WhyAnswer;
  hasStep(id: EventId): boolean;
  /** Whether a message with this id (as in `MessageView`) was sent. */
  hasMessage(id: number): boolean;
}

export function createWhyRun(scenario: Scenario): WhyRun {
  const log: TraceRecord[] = [];
  const steps = new Set<string>();
  const messages = new Set<number>();
  const once = newEventDeduplicator();
  let events: readonly EventView[] = [];
  const nameOf = ({ atUs, machine, step }: EventId): string => `${atUs} ${machine} ${step}`;
  const player = newPlayer(scenario, {
    onTrace: (record) => {
      log.push(record);
      commits.traced(record, player.world);
      records.traced(record, player.world);
      processing.traced(record, player.world);
      shares.traced(record);
      if (isNotable(record) && once.isFirstReport(record.event))
        events = appendToEventLog(events, record, player.world.commands);
    },
    sink: {
      packets: (packets) => {
        records.sent(player.world, packets);
        for (const { from, sequence } of packets) messages.add(from * SEQUENCE_SPAN + sequence);
      },
      afterStep: ({ environment, state, lastUs }) =>
        steps.add(nameOf({ atUs: lastUs, machine: environment.spec.rank, step: state.stepCount - 1 })),
    },
  });
  const commits = new CommitHistory(player.world);
  const records = new RecordHistory(player.world);
  const processing = new ProcessingHistory(player.world);
  const shares = new ShareHistory(0);
  const line = new BranchHistory(player.world);
  const view = (): View =>
    projectView({
      world: player.world,
      checkerState: player.checker.checkerState,
      events,
      commits: commits.before(Infinity),
      records,
      processing: processing.before(Infinity),
      shareLedgers: shares.stateBefore(Infinity),
    });
  const ask = (question: WhyQuestion): WhyAnswer => {
    const notableEvents = log.filter(isNotable);
    const lost = [...player.checker.checkerState.losses, ...player.checker.checkerState.permittedLosses];
    const explanation = explain(
      newExplanationContext({
        world: player.world,
        view: view(),
        notableEvents,
        lost,
        replay: (...range) => line.replay(...range),
      }),
      question,
    );
    if (explanation === null) throw new Error(`No answer to ${JSON.stringify(question)}`);
    return explanation;
  };
  const run: WhyRun = {
    world: player.world,
    log,
    playTo: (ms) => {
      for (
        let atMs = (Math.floor(player.world.nowUs / 1000 / CHECKPOINT_INTERVAL_MS) + 1) * CHECKPOINT_INTERVAL_MS;
        atMs <= ms;
        atMs += CHECKPOINT_INTERVAL_MS
      ) {
        playUntil(player, atMs);
        checkpointIfDue(line.checkpoints, player.world);
      }
      playUntil(player, ms);
    },
    playUntil: (holds) => {
      for (let waitedMs = 0; !holds(); waitedMs += STEP_MS) {
        if (waitedMs > MAX_WAIT_MS) throw new Error('The awaited event or condition did not occur.');
        run.playTo(player.world.nowUs / 1000 + STEP_MS);
      }
    },
    playToEvent: (type, where = {}) => {
      const from = log.length;
      run.playUntil(() => log.slice(from).some(({ event }) => matches(event, type, where)));
    },
    issue: (command) => {
      const rejection = issueCommandNow(player, command);
      if (rejection !== null) throw new Error(rejection.reason);
    },
    view,
    ask,
    askEvent: (type, where = {}) => {
      const found = events.findLast(({ event }) => matches(event, type, where));
      if (found === undefined) throw new Error(`No ${type} occurred.`);
      return ask({ kind: 'event', id: found.id });
    },
    hasStep: (id) => steps.has(nameOf(id)),
    hasMessage: (id) => messages.has(id),
  };
  return run;
}
