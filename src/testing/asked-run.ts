import type { EventId, TraceRecord } from '../engine/machine/contract.ts';
import { isTold } from '../engine/world/markers.ts';
import type { Scenario } from '../engine/world/scenario.ts';
import type { World } from '../engine/world/world-state.ts';
import { Line } from '../runtime/history/line.ts';
import { keepIfDue } from '../runtime/history/moments.ts';
import { newPlayer, playUntil } from '../runtime/in-process/player.ts';
import { withTold } from '../projection/narration/told-events.ts';
import { newToldOnce } from '../projection/narration/told-once.ts';
import { projectView } from '../projection/cluster/project.ts';
import type { EventView, View } from '../projection/view.ts';
import { explain } from '../projection/why/explain.ts';
import { newInquiry } from '../projection/why/inquiry.ts';
import type { WhyAnswer, WhyQuestion } from '../projection/why/why-view.ts';

const KEPT_EVERY_MS = 5000;
const SEQUENCE_SPAN = 4294967296;

/** A test run that answers Why? questions as the history Worker does, and records its full trace for comparison. */
export interface AskedRun {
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

export function askedRun(scenario: Scenario): AskedRun {
  const log: TraceRecord[] = [];
  const steps = new Set<string>();
  const messages = new Set<number>();
  const once = newToldOnce();
  let events: readonly EventView[] = [];
  const nameOf = ({ atUs, machine, step }: EventId): string => `${atUs} ${machine} ${step}`;
  const player = newPlayer(scenario, {
    onTrace: (record) => {
      log.push(record);
      if (isTold(record) && once.isNews(record.event)) events = withTold(events, record, player.world.commands);
    },
    sink: {
      packets: (packets) => packets.forEach(({ from, sequence }) => messages.add(from * SEQUENCE_SPAN + sequence)),
      afterStep: ({ environment, state, lastUs }) =>
        steps.add(nameOf({ atUs: lastUs, machine: environment.spec.rank, step: state.stepCount - 1 })),
    },
  });
  const line = new Line(player.world);
  const view = (): View => projectView({ world: player.world, ghosts: player.checker.ghosts, events });
  const ask = (question: WhyQuestion): WhyAnswer => {
    const told = log.filter(isTold);
    const lost = [...player.checker.ghosts.losses, ...player.checker.ghosts.forfeits];
    const answer = explain(
      newInquiry({ world: player.world, view: view(), told, lost, replay: (...stretch) => line.replay(...stretch) }),
      question,
    );
    if (answer === null) throw new Error(`No answer to ${JSON.stringify(question)}`);
    return answer;
  };
  return {
    world: player.world,
    log,
    playTo: (ms) => {
      for (
        let atMs = (Math.floor(player.world.nowUs / 1000 / KEPT_EVERY_MS) + 1) * KEPT_EVERY_MS;
        atMs <= ms;
        atMs += KEPT_EVERY_MS
      ) {
        playUntil(player, atMs);
        keepIfDue(line.moments, player.world);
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
      if (found === undefined) throw new Error(`No ${type} was told.`);
      return ask({ kind: 'event', id: found.id });
    },
    hasStep: (id) => steps.has(nameOf(id)),
    hasMessage: (id) => messages.has(id),
  };
}
