import type { Command } from '../engine/world/command.ts';
import type { Value } from '../runtime/expressions/value.ts';
import { isObject } from '../scenario/format/schema.ts';
import type { SharedCommand } from '../scenario/links/shared-run.ts';
import type { Lesson } from './format/lesson.ts';
import { commandOfMove, isReady } from './solution.ts';
import { changesNothing } from '../projection/read-only-commands.ts';

/** A command of the learner, compared with the lesson's solution. */
export interface LearnerAction extends SharedCommand {
  /** `move` is the solution's next move, `early` is that move before its condition held, and `other` is anything else. */
  readonly kind: 'move' | 'early' | 'other';
}

/** Returns the number of the solution's moves that the actions include. */
export function countMoves(actions: readonly LearnerAction[]): number {
  return actions.filter(({ kind }) => kind !== 'other').length;
}

/** Groups commands by the click that issued them. Isolating a machine is one click that cuts several links. */
export function clicksOf(commands: readonly SharedCommand[]): readonly (readonly SharedCommand[])[] {
  const clicks: SharedCommand[][] = [];
  for (const one of commands.filter(({ command }) => !changesNothing(command))) {
    const click = clicks.at(-1);
    if (click?.[0]?.atUs === one.atUs) click.push(one);
    else clicks.push([one]);
  }
  return clicks;
}

/**
 * Returns an action for each of the learner's commands. Known actions keep their kind, and new ones are judged by the
 * values from before them. `isDue` says that the next move's condition has held at some earlier time.
 */
export function actionsOf(
  { solution, run }: Lesson,
  known: readonly LearnerAction[],
  commands: readonly SharedCommand[],
  before: { readonly values: Readonly<Record<string, Value>>; readonly isDue: boolean },
): readonly LearnerAction[] {
  const actions: LearnerAction[] = [];
  const matches = (command: Command, move: Command): boolean =>
    performs(command, move) || (run.cluster.hardware !== undefined && [command, move].every(setsLoad));
  for (const [i, { atUs, command }] of commands.entries()) {
    const move = solution[countMoves(actions)];
    const same = known[i];
    if (same?.atUs === atUs && includes(command, same.command)) actions.push(same);
    else if (move === undefined || !matches(command, commandOfMove(move, before.values)))
      actions.push({ atUs, command, kind: 'other' });
    else actions.push({ atUs, command, kind: before.isDue || isReady(move, before.values) ? 'move' : 'early' });
  }
  return actions;
}

/** Returns whether a command is that of the Load slider, on which a learner rarely hits the solution's exact rate. */
export function setsLoad(command: Command): boolean {
  return (
    command.type === 'alterProducer' &&
    command.configs === undefined &&
    Object.keys(command.workload ?? {}).join() === 'recordsPerSecond'
  );
}

/** A form adds fields that a solution leaves out, a link has no direction, and the learner chooses a message's text. */
function performs(command: Command, move: Command): boolean {
  if (command.type === 'produce' && move.type === 'produce') return command.client === move.client;
  // The stage's own buttons choose a new consumer's configs.
  if ((command.type === 'addConsumer' || command.type === 'addShareConsumer') && move.type === command.type)
    return command.name === move.name && command.config.group === move.config.group;
  const isReversed =
    'from' in move && !('oneWay' in move) && includes(command, { ...move, from: move.to, to: move.from });
  return isReversed || includes(command, move);
}

function includes(whole: unknown, part: unknown): boolean {
  return isObject(whole) && isObject(part)
    ? Object.entries(part).every(([name, value]) => includes(whole[name], value))
    : JSON.stringify(whole) === JSON.stringify(part);
}
