import { COMMANDS, type Command, type CommandSpec } from '../../engine/world/command.ts';
import { changesNothing } from '../../projection/read-only-commands.ts';

/** The groups of commands that a task can allow. */
export const ACTION_KINDS = [
  'kill',
  'stop',
  'pause',
  'power',
  'start',
  'network',
  'disk',
  'send',
  'clients',
  'admin',
] as const;
export type ActionKind = (typeof ACTION_KINDS)[number];

const BY_TYPE: Readonly<Partial<Record<Command['type'], ActionKind>>> = {
  killProcess: 'kill',
  stopProcess: 'stop',
  pauseProcess: 'pause',
  resumeProcess: 'pause',
  start: 'start',
  produce: 'send',
  addBroker: 'admin',
};

const BY_TARGET: Readonly<Record<CommandSpec['target'], ActionKind>> = {
  site: 'power',
  zone: 'power',
  process: 'power',
  disk: 'disk',
  link: 'network',
  request: 'network',
  network: 'network',
  topology: 'clients',
  producer: 'clients',
  consumer: 'clients',
  application: 'kill',
  external: 'admin',
  admin: 'admin',
};

/** Returns whether a task lets the learner issue a command. Looking is always allowed. */
export function isAllowed(
  { allowed = ACTION_KINDS }: { readonly allowed?: readonly ActionKind[] },
  command: Command,
): boolean {
  return changesNothing(command) || command.type === 'fetchRecords' || allowed.includes(kindOf(command));
}

function kindOf(command: Command): ActionKind {
  if (command.type === 'zone' && command.action !== 'powerOff') return command.action === 'start' ? 'start' : 'network';
  return BY_TYPE[command.type] ?? BY_TARGET[COMMANDS[command.type].target];
}
