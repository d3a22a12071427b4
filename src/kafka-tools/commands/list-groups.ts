import { type ToolContext, type ToolRun, expectSuccess, type ToolStep, expectResult } from './tool.ts';
import { UsageError, type ToolOptions } from './tool-options.ts';
import type { GroupView } from '../../projection/groups-view.ts';

const STATES = ['PreparingRebalance', 'CompletingRebalance', 'Stable', 'Dead', 'Empty', 'Assigning', 'Reconciling'];
const TYPES = ['Consumer', 'Classic'];

/** Returns the output of `kafka-consumer-groups --list`. `--type` and `--state` each add a column and may filter it. */
export function listGroups(groups: readonly GroupView[], options: ToolOptions): readonly string[] {
  const [types, states] = [wantedValues(options, 'type', TYPES), wantedValues(options, 'state', STATES)];
  const listed = groups.filter((group) => types.includes(typeOf(group)) && states.includes(group.state));
  if (!options.has('type') && !options.has('state')) return listed.map(({ groupId }) => groupId);
  const width = Math.max(15, ...listed.map(({ groupId }) => groupId.length)) + 10;
  const rowOf = (groupId: string, type: string, state: string): string =>
    [
      groupId.padEnd(width),
      ...(options.has('type') ? [type.padEnd(20)] : []),
      ...(options.has('state') ? [state.padEnd(20)] : []),
    ].join(' ');
  return [rowOf('GROUP', 'TYPE', 'STATE'), ...listed.map((group) => rowOf(group.groupId, typeOf(group), group.state))];
}

/** Parses a list such as `Stable,empty`. An empty list means all values (ConsumerGroupCommand.stateValues). */
export function wantedValues(
  options: ToolOptions,
  name: 'type' | 'state',
  valid: readonly string[],
): readonly string[] {
  const list = options.one(name) ?? '';
  if (list === '') return valid;
  return list
    .replace(/,+$/, '')
    .split(',')
    .map((text) => {
      const value = valid.find((one) => one.toLowerCase() === text.trim().toLowerCase());
      if (value === undefined)
        throw new UsageError(`Invalid ${name} list '${list}'. Valid ${name}s are: ${valid.join(', ')}`);
      return value;
    });
}

function typeOf({ protocol }: GroupView): string {
  return protocol === 'consumer' ? 'Consumer' : 'Classic';
}

/** Implements kafka-groups.sh (GroupsCommand). `Simplified:` every consumer group is shown with the protocol `consumer`. */
export function* kafkaGroups(options: ToolOptions, site: ToolContext): ToolRun {
  options.action(['list'], '--list');
  // The groups are read from the view, so this request only checks that a broker responds.
  expectSuccess(yield { type: 'listTopics' });
  const { groups } = site.view;
  const shareIds = [...(yield* listShareGroups(site)).keys()];
  const width = Math.max(20, ...shareIds.map((id) => id.length), ...groups.map(({ groupId }) => groupId.length));
  const rowOf = (...cells: readonly string[]): string =>
    cells.map((cell, i) => cell.padEnd(i === 0 ? width : 20)).join(' ');
  return [
    rowOf('GROUP', 'TYPE', 'PROTOCOL'),
    ...groups.map((group) => `${rowOf(group.groupId, typeOf(group), 'consumer')} `),
    ...shareIds.map((id) => `${rowOf(id, 'Share', 'share')} `),
  ];
}

/** Asks every broker for its share groups, and returns their states by id. */
export function* listShareGroups({ release, brokerIds }: ToolContext): ToolStep<ReadonlyMap<string, string>> {
  const states = new Map<string, string>();
  for (const broker of release === '4.4' ? brokerIds : [])
    for (const [id = '', state = ''] of expectResult('rows', yield { type: 'listShareGroups', broker }).rows)
      states.set(id, state);
  return states;
}
