import type { EventId, TraceRecord } from '../engine/machine/contract.ts';
import type { Scenario } from '../engine/world/scenario.ts';
import type { World } from '../engine/world/world-state.ts';
import { BranchHistory } from '../runtime/history/branch-history.ts';
import { checkpointIfDue } from '../runtime/history/checkpoints.ts';
import { newPlayer, playUntil } from '../runtime/in-process/player.ts';
import { appendToEventLog } from '../projection/narration/event-log.ts';
import { newEventDeduplicator } from '../projection/narration/event-deduplicator.ts';
import { projectView } from '../projection/cluster/project.ts';
import type { EventView, View } from '../projection/view.ts';
import { explain } from '../projection/why/explain.ts';
import { newExplanationContext } from '../projection/why/explanation-context.ts';
import type { WhyAnswer, WhyQuestion } from '../projection/why/why-view.ts';
import { isNotable } from '../projection/event-classes.ts';
import { CommitHistory } from '../projection/commit-history.ts';

const CHECKPOINT_INTERVAL_MS = 5000;
const SEQUENCE_SPAN = 4294967296;

/** A test run that answers Why? questions as the history Worker does, and records its full trace for comparison. */
export interface WhyRun {
  readonly world: World;
  readonly log: readonly TraceRecord[];
  playTo(ms: number): void;
  view(): View;
  ask(question: WhyQuestion): WhyAnswer;
  /** Asks Why? about the latest event with this type and these fields. */
  askEvent(type: EventView['event']['type'], where?: Readonly<Record<string, unknown>>): WhyAnswer;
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
      if (isNotable(record) && once.isFirstReport(record.event))
        events = appendToEventLog(events, record, player.world.commands);
    },
    sink: {
      packets: (packets) => packets.forEach(({ from, sequence }) => messages.add(from * SEQUENCE_SPAN + sequence)),
      afterStep: ({ environment, state, lastUs }) =>
        steps.add(nameOf({ atUs: lastUs, machine: environment.spec.rank, step: state.stepCount - 1 })),
    },
  });
  const commits = new CommitHistory(player.world);
  const line = new BranchHistory(player.world);
  const view = (): View =>
    projectView({
      world: player.world,
      checkerState: player.checker.checkerState,
      events,
      commits: commits.before(Infinity),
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
  return {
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
    view,
    ask,
    askEvent: (type, where = {}) => {
      const isIt = ({ event }: EventView): boolean =>
        event.type === type &&
        Object.entries(where).every(([name, value]) => event[name as keyof typeof event] === value);
      const found = events.findLast(isIt);
      if (found === undefined) throw new Error(`No ${type} occurred.`);
      return ask({ kind: 'event', id: found.id });
    },
    hasStep: (id) => steps.has(nameOf(id)),
    hasMessage: (id) => messages.has(id),
  };
}
