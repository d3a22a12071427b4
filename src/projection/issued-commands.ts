import type { InstantUs } from '../engine/kernel/units.ts';
import { hasTarget, type Command, type CommandFor } from '../engine/world/command.ts';
import type { IssuedCommand, World } from '../engine/world/world-state.ts';
import { changesNothing, type ReadOnlyType } from './read-only-commands.ts';

/** The commands that a view reflects. */
export interface IssuedCommandsView {
  /** The id of the latest command, or -1. */
  readonly lastId: number;
  /** The latest action that has taken effect. */
  readonly action: ActionView | null;
  /** The latest request for more partitions, whether or not Kafka has answered it. */
  readonly growth: { readonly commandId: number; readonly topic: string; readonly totalCount: number } | null;
  /** The requests to create a topic, whether or not Kafka has answered them. */
  readonly creations: readonly { readonly commandId: number; readonly topic: string }[];
}

/** A command that changes something, and is not a real client's traffic. */
export type ActionCommand = Exclude<Command, { readonly type: ReadOnlyType } | CommandFor<'external'>>;

/** The commands of one click, such as the cuts that isolate a broker. They all have the same type. */
export interface ActionView {
  readonly atUs: InstantUs;
  readonly commandIds: readonly number[];
  readonly commands: readonly ActionCommand[];
}

type IssuedAction = IssuedCommand & { readonly command: ActionCommand };

/** A served cluster has a command for each request of a real client. */
const MAX_SEARCHED = 1000;
/** A paused run moves by a microsecond after each command, so the commands of one click may differ by this much. */
const SAME_CLICK_US = 500;

export function issuedCommandsOf({ commands, nowUs }: World): IssuedCommandsView {
  const end = commands.findLastIndex(({ atUs }) => atUs <= nowUs) + 1;
  const recent = commands.slice(Math.max(0, end - MAX_SEARCHED), end);
  const growths = recent.flatMap(({ id, command }) =>
    command.type === 'createPartitions' ? { commandId: id, topic: command.topic, totalCount: command.totalCount } : [],
  );
  const creations = recent.flatMap(({ id, command }) =>
    command.type === 'createTopic' ? { commandId: id, topic: command.topic } : [],
  );
  const action = latestAction(recent.filter(isAction).filter(({ atUs }) => atUs < nowUs));
  return { lastId: recent.at(-1)?.id ?? -1, action, growth: growths.at(-1) ?? null, creations };
}

export function isAction(issued: IssuedCommand): issued is IssuedAction {
  return !changesNothing(issued.command) && !hasTarget(issued.command, 'external');
}

/** Returns the actions that have taken effect since a time, oldest first. */
export function actionsSince({ commands, nowUs }: World, sinceUs: InstantUs): readonly ActionView[] {
  const recent = commands.slice(-MAX_SEARCHED).filter(({ atUs }) => atUs >= sinceUs && atUs < nowUs);
  const issued = recent.filter(isAction);
  const actions: ActionView[] = [];
  for (let action = latestAction(issued); action !== null; action = latestAction(issued)) {
    actions.unshift(action);
    issued.length -= action.commands.length;
  }
  return actions;
}

function latestAction(issued: readonly IssuedAction[]): ActionView | null {
  const last = issued.at(-1);
  if (last === undefined) return null;
  const before = issued.findLastIndex(
    ({ atUs, command }) => command.type !== last.command.type || last.atUs - atUs > SAME_CLICK_US,
  );
  const [first = last, ...rest] = issued.slice(before + 1);
  const click = [first, ...rest];
  return { atUs: first.atUs, commandIds: click.map(({ id }) => id), commands: click.map(({ command }) => command) };
}
