import type { Servers } from '../../engine/metadata/hosts.ts';
import type { Command } from '../../engine/world/command.ts';
import { changesNothing } from '../../projection/read-only-commands.ts';
import type { PanelDictionary } from '../i18n/panel-strings-en.ts';
import { machineLabel } from './task-actions.ts';

type Words = PanelDictionary['script']['actions'];
type NameOf = (host: string) => string;

/** Says what the commands of one click do, as narration that a learner cannot mistake for an order. */
export function narrateAction(servers: Servers, strings: PanelDictionary, commands: readonly Command[]): string {
  const words = strings.script.actions;
  const nameOf: NameOf = (host) => machineLabel(servers, strings, host);
  const [first] = commands;
  if (commands.length > 2 && (first?.type === 'cutLink' || first?.type === 'healLink')) {
    const host = [first.from, first.to].find((one) =>
      commands.every((link) => link.type === first.type && 'from' in link && [link.from, link.to].includes(one)),
    );
    if (host !== undefined) return words.links[first.type](nameOf(host), commands.length);
  }
  return commands.map((command) => narrateCommand(words, command, nameOf)).join('. ');
}

function narrateCommand(words: Words, command: Command, nameOf: NameOf): string {
  if (changesNothing(command)) return words.query;
  const narrate = words.sentences[command.type as keyof Words['sentences']] as (
    command: Command,
    nameOf: NameOf,
  ) => string;
  // Any other name that starts a sentence keeps its spelling.
  const sentence = narrate(command, nameOf)
    .replace(/^broker /, 'Broker ')
    .replace(/^controller /, 'Controller ');
  const details = detailsOf(words, command);
  return details.length === 0 ? sentence : `${sentence} (${details.join(', ')})`;
}

/** Returns the optional values of a command. Configs keep Kafka's spelling. */
function detailsOf(words: Words, command: Command): readonly string[] {
  const fields: Readonly<Record<string, unknown>> = { ...command, ...('workload' in command ? command.workload : {}) };
  const entriesOf = (name: string) => Object.entries((fields[name] ?? {}) as Readonly<Record<string, string | null>>);
  return [
    ...Object.entries(words.details).flatMap(([name, label]) => {
      const value = fields[name];
      return typeof value === 'string' || typeof value === 'number' ? `${label}: ${value}` : [];
    }),
    ...['configs', 'set', 'levels']
      .flatMap(entriesOf)
      .map(([name, value]) => (value === null ? words.toDefault(name) : `${name}=${value}`)),
    ...entriesOf('append').map(([name, items]) => words.appended(name, items ?? '')),
    ...entriesOf('subtract').map(([name, items]) => words.subtracted(name, items ?? '')),
    ...('remove' in command ? command.remove.map(words.toDefault) : []),
    ...('commit' in command ? [words.commits[command.commit]] : []),
    ...('partitions' in command ? command.partitions.map(({ topic, partition }) => `${topic}-${partition}`) : []),
  ];
}
