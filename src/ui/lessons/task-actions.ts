import type { Playground } from '../../app/playground.ts';
import { inspectConfig, select } from '../../app/store/selection.ts';
import { offeredLevels, showLevel } from '../../app/store/levels.ts';
import { setUiState, type PlaygroundStore } from '../../app/store/playground-store.ts';
import type { DialogName } from '../../app/store/menus-and-dialogs.ts';
import { brokerIdOf, controllerHost, quorumIdOf, type Servers } from '../../engine/metadata/hosts.ts';
import type { Command } from '../../engine/world/command.ts';
import type { OpenLesson } from '../../lessons/open-lesson.ts';
import { commandOfMove, isPartOfButton, isReady, joinedMoves } from '../../lessons/solution.ts';
import type { Dictionary } from '../i18n/en.ts';
import { focusControl } from '../interactions/focus-control.ts';
import { SETTINGS } from '../stage/producer/producer-settings.ts';
import { sendCommands } from '../menus/use-send.ts';
import { showClient } from '../../app/store/panels.ts';

/** The commands whose values the learner chooses in a dialog. */
const DIALOGS: Readonly<Partial<Record<Command['type'], DialogName>>> = {
  createPartitions: 'addPartitions',
  alterConfig: 'topicSettings',
  electLeaders: 'electLeader',
  alterPartitionReassignments: 'reassign',
  deleteRecords: 'deleteRecords',
  resetOffsets: 'resetOffsets',
};

/** Names a command as a button does, with the machine or topic that it acts on. */
export function actionLabel(servers: Servers, strings: Dictionary, command: Command): string {
  if (command.type === 'zone') return strings.zones.command[command.action](command.rack);
  const names: Readonly<Partial<Record<Command['type'], (subject: string) => string>>> = strings.lessons.actions;
  const subject = subjectsOf(command)
    .map((host) => machineLabel(servers, strings, host))
    .join(' – ');
  return names[command.type]?.(subject) ?? `${command.type} ${subject}`.trim();
}

export function machineLabel(servers: Servers, { menu, narrator }: Dictionary, host: string): string {
  const brokerId = brokerIdOf(servers, host);
  if (brokerId !== null) return menu.broker(brokerId);
  const nodeId = quorumIdOf(servers, host);
  return nodeId !== null && host === controllerHost(nodeId) ? narrator.actions.names.controller(nodeId) : host;
}

function subjectsOf(command: Command): readonly string[] {
  if ('machine' in command) return [command.machine];
  if ('from' in command) return [command.from, command.to];
  if ('client' in command && command.client !== undefined) return [command.client];
  return 'topic' in command && typeof command.topic === 'string' ? [command.topic] : [];
}

/** Returns what a button does for a command, or null if the command has no button in the task. */
function pressOf(playground: Playground, command: Command): (() => void) | null {
  const { store } = playground;
  const dialog = DIALOGS[command.type];
  if (dialog !== undefined && 'topic' in command) {
    const chosenPartition = `${command.topic}-${('partition' in command ? command.partition : 0) ?? 0}`;
    return () => {
      if (command.type === 'resetOffsets') select(store, { kind: 'group', group: command.group });
      setUiState(store, { dialog, chosenPartition });
    };
  }
  if (command.type === 'alterProducer' && command.configs !== undefined) {
    const names = Object.keys(command.configs);
    return () => showProducerConfigs(store, command.client, names);
  }
  if (command.type === 'alterProducer' || command.type === 'alterConsumer')
    return () => showClient(store, command.client);
  return 'machine' in command || 'from' in command ? () => sendCommands(playground, [command]) : null;
}

/** Opens the place where a producer's configs are changed: its close-up, or the Inspector for those that it does not draw. */
function showProducerConfigs(store: PlaygroundStore, host: string, names: readonly string[]): void {
  const isDrawn = offeredLevels(store.getState()).includes('producer') && names.every((name) => name in SETTINGS);
  if (!isDrawn) return inspectConfig(store, { kind: 'machine', host }, names[0] ?? '');
  showLevel(store, { level: 'producer', chosenProducer: host });
  focusControl(names);
}

interface TaskAction {
  readonly label: string;
  readonly isEnabled: boolean;
  readonly press: () => void;
}

/**
 * Returns the solution's own buttons, and one for each other action that the stage has no button for. A hidden solution
 * keeps only its own, because the task names them and may have no other control for their commands.
 */
export function taskActions(
  playground: Playground,
  strings: Dictionary,
  { lesson, values }: OpenLesson,
): readonly TaskAction[] {
  const { view, preferences } = playground.store.getState();
  const clients = view.configs.clients.map(({ name }) => name);
  const buttons = lesson.solution.flatMap((move, index): readonly TaskAction[] => {
    if (isPartOfButton(lesson.solution, index)) return [];
    const command = commandOfMove(move, values);
    const joined = joinedMoves(lesson.solution, index).map((one) => commandOfMove(one, values));
    if (move.button !== undefined)
      return [
        {
          label: move.button[preferences.language],
          isEnabled: isReady(move, values),
          press: () => perform(playground, command, joined),
        },
      ];
    const isOnCard = (command.type === 'killProcess' || command.type === 'start') && !clients.includes(command.machine);
    const press = isOnCard || lesson.hidesSolution === true ? null : pressOf(playground, command);
    return press === null ? [] : [{ label: actionLabel(view.run.servers, strings, command), isEnabled: true, press }];
  });
  // Moves with the same label share a button, which performs the first of them that is possible.
  return buttons
    .filter(({ label }, i) => buttons.findIndex((other) => other.label === label) === i)
    .map((first) => buttons.find(({ label, isEnabled }) => label === first.label && isEnabled) ?? first);
}

/** Issues a command with those of the same click, and opens the group of the consumer that it acts on. */
function perform(playground: Playground, command: Command, joined: readonly Command[]): void {
  const { store } = playground;
  const consumer =
    command.type === 'addConsumer' || command.type === 'addShareConsumer'
      ? command.config
      : store.getState().view.consumers.find(({ host }) => subjectsOf(command).includes(host));
  const chosenGroup = consumer?.group ?? null;
  if (chosenGroup !== null) setUiState(store, { chosenGroup });
  sendCommands(playground, [command, ...joined]);
}
