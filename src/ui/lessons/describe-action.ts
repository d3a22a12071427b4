import type { Servers } from '../../engine/metadata/hosts.ts';
import type { Command } from '../../engine/world/command.ts';
import { leavesOf } from '../../lessons/authoring/paths.ts';
import type { PanelDictionary } from '../i18n/panel-strings-en.ts';
import { actionLabel, machineLabel } from './task-actions.ts';

/** The fields that `actionLabel` says already, or that are too long to say. */
const UNSAID = ['type', 'machine', 'from', 'client', 'topic', 'config', 'flushSequences'];

/** Says in a sentence what the commands of one click do. */
export function describeAction(servers: Servers, strings: PanelDictionary, commands: readonly Command[]): string {
  const [first] = commands;
  if (commands.length > 2 && (first?.type === 'cutLink' || first?.type === 'healLink')) {
    const host = [first.from, first.to].find((one) =>
      commands.every((link) => 'from' in link && [link.from, link.to].includes(one)),
    );
    if (host !== undefined)
      return strings.script.links[first.type](machineLabel(servers, strings, host), commands.length);
  }
  return commands.map((command) => describeCommand(servers, strings, command)).join('; ');
}

function describeCommand(servers: Servers, strings: PanelDictionary, command: Command): string {
  if (command.type === 'produce') return strings.script.send(command.value ?? 'null', command.topic);
  if (command.type === 'zone') return actionLabel(servers, strings, command);
  const details = leavesOf(command)
    .filter(({ path: [field = ''] }) => !UNSAID.includes(field) && !(field === 'to' && 'from' in command))
    .map(({ path, value }) => {
      const name = path.at(-1) ?? '';
      if (Number.isNaN(Number(name))) return `${name}=${value}`;
      return name === '0' ? `${path.at(-2)}=${value}` : value;
    });
  return actionLabel(servers, strings, command) + (details.length === 0 ? '' : `: ${details.join(', ')}`);
}
