import type { HostName, InstantUs } from '../../../engine/kernel/units.ts';
import type { ActionCommand } from '../../issued-commands.ts';
import type { DisplayEvent, EventView, View } from '../../view.ts';
import type { NarrationStrings, ReportText } from './report.ts';

export type CommandOf<Type extends ActionCommand['type']> = Extract<ActionCommand, { readonly type: Type }>;

/** An action at the displayed time. */
export interface Action<Command = ActionCommand> {
  readonly view: View;
  readonly atUs: InstantUs;
  /** The last of `commands`. */
  readonly command: Command;
  readonly commands: readonly Command[];
  readonly commandIds: readonly number[];
  /** The events since the action, oldest first. */
  readonly events: readonly EventView[];
  /** Whether it is a kill by the user, and not by a script or in another person's link. */
  readonly isUserKill: boolean;
  readonly strings: NarrationStrings['actions'];
}

/**
 * How far an action has got. It is derived from the view, so it is true at the displayed time. An important step is
 * reported even during an outage, or in place of a partition's recovery.
 */
export type Progress = { readonly isImportant?: true } & (
  | { readonly state: 'waiting'; readonly awaited: string }
  | ({ readonly state: 'ended'; readonly isLasting?: true } & ReportText)
);

/** What the narrator says about one type of command. */
export interface ActionStory<Command> {
  /** Returns a short sentence that says what was done. It must stay true whatever follows. */
  readonly cause: (action: Action<Command>) => string;
  readonly progress: (action: Action<Command>) => Progress;
}

export function waiting(awaited: string): Progress {
  return { state: 'waiting', awaited };
}

export function important(awaited: string): Progress {
  return { state: 'waiting', awaited, isImportant: true };
}

export function ended(text: ReportText): Progress {
  return { state: 'ended', ...text };
}

/** Returns an outcome that is a fault which no other source reports, so that it stays for as long as it is true. */
export function lasting(text: ReportText): Progress {
  return { state: 'ended', isLasting: true, ...text };
}

/** Returns the latest event of a type since the action, optionally only of one machine. */
export function eventSince<Type extends DisplayEvent['type']>(
  { events }: Pick<Action, 'events'>,
  type: Type,
  host?: HostName,
): (DisplayEvent & { readonly type: Type }) | undefined {
  const latest = events.findLast((entry) => entry.event.type === type && (host === undefined || entry.host === host));
  return latest?.event as (DisplayEvent & { readonly type: Type }) | undefined;
}

/** Returns the names of machines within a sentence, such as `broker 1`. */
export function namesOf({ view, strings }: Pick<Action, 'view' | 'strings'>, hosts: readonly HostName[]): string[] {
  return hosts.map((host) => {
    const broker = view.brokers.find((row) => row.host === host);
    if (broker !== undefined) return strings.names.broker(broker.brokerId);
    const server = view.run.mode === 'kraft' ? view.quorum.servers.find((row) => row.host === host) : undefined;
    return server === undefined ? host : strings.names.controller(server.serverId);
  });
}

export function nameOf(action: Pick<Action, 'view' | 'strings'>, host: HostName): string {
  return namesOf(action, [host]).join();
}

/** Returns whether Kafka has confirmed every command of the action. */
export function isConfirmed({ commandIds, events }: Pick<Action, 'commandIds' | 'events'>): boolean {
  return commandIds.every((id) => events.some(({ event }) => event.type === 'CommandDone' && event.commandId === id));
}
