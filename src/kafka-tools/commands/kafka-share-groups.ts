import { NEEDS_KAFKA_4 } from '../../engine/world/validate-config.ts';
import { parseReport } from './kafka-consumer-groups.ts';
import { wantedValues, listShareGroups } from './list-groups.ts';
import { planReset, resetTable } from './plan-reset.ts';
import { type ToolOptions, UsageError } from './tool-options.ts';
import { type ToolContext, type ToolRun, ToolError, expectSuccess, type ToolResponse, expectResult } from './tool.ts';

const ACTIONS = {
  list,
  describe,
  delete: deleteGroups,
  'reset-offsets': resetOffsets,
  'delete-offsets': deleteOffsets,
};
const RESET_TARGETS = ['to-current', 'to-datetime', 'to-earliest', 'to-latest', 'to-offset'];

/** Implements kafka-share-groups.sh (ShareGroupCommand). */
export function* kafkaShareGroups(options: ToolOptions, site: ToolContext): ToolRun {
  if (site.release !== '4.4') throw new UsageError(NEEDS_KAFKA_4);
  const names = Object.keys(ACTIONS) as (keyof typeof ACTIONS)[];
  const action = options.action(names, `--${names.join(', --')}.`);
  options.forbid('group', ['all-groups', 'list']);
  options.forbid('topic', ['all-topics', 'list', 'describe', 'delete']);
  try {
    return yield* ACTIONS[action](options, site);
  } catch (error) {
    if (!(error instanceof ToolError)) throw error;
    const { text } = error;
    return [
      '',
      `Error: Executing share group command failed due to ${text}`,
      `java.util.concurrent.ExecutionException: ${text}`,
      `Caused by: ${text}`,
    ];
  }
}

function requireOneOf(options: ToolOptions, action: string, names: readonly string[]): void {
  if (!names.some((name) => options.has(name)))
    throw new UsageError(`Option [${action}] takes one of these options: [${names.join('], [')}]`);
}

function twoColumns(rows: readonly (readonly [string, string])[]): string[] {
  const width = Math.max(15, ...rows.map(([name]) => name.length));
  return rows.map(([name, value]) => `${name.padEnd(width)} ${value}`);
}

function* list(options: ToolOptions, site: ToolContext): ToolRun {
  const states = wantedValues(options, 'state', ['Stable', 'Dead', 'Empty']);
  const groups = [...(yield* listShareGroups(site))].filter(([, state]) => states.includes(state));
  return options.has('state') ? twoColumns([['GROUP', 'STATE'], ...groups]) : groups.map(([id]) => id);
}

function* describe(options: ToolOptions, site: ToolContext): ToolRun {
  requireOneOf(options, 'describe', ['all-groups', 'group']);
  const report = parseReport(options);
  const ids = options.has('group') ? options.all('group') : (yield* listShareGroups(site)).keys();
  const texts: string[] = [];
  for (const group of [...new Set(ids)].toSorted())
    texts.push(expectSuccess(yield { type: 'describeShareGroup', group, report, verbose: options.has('verbose') }));
  return texts;
}

function* deleteGroups(options: ToolOptions, site: ToolContext): ToolRun {
  if (!options.has('group') && !options.has('all-groups'))
    throw new UsageError('Option [delete] takes the options [group] or [all-groups].');
  const states = yield* listShareGroups(site);
  const deleted: string[] = [];
  const failures: string[] = [];
  for (const group of new Set(options.has('group') ? options.all('group') : states.keys())) {
    const obstacle: ToolResponse = states.has(group)
      ? { ok: false, error: 'GroupNotEmptyException', message: `Share group '${group}' is not EMPTY.` }
      : { ok: false, error: 'GroupIdNotFoundException', message: `Group '${group}' is not a share group.` };
    const response = states.get(group) === 'Empty' ? yield { type: 'deleteGroup', group } : obstacle;
    if (response.ok) deleted.push(`'${group}'`);
    else
      failures.push(
        `* Group '${group}' could not be deleted due to: ${new ToolError(response.error, response.message).text}`,
      );
  }
  if (failures.length === 0) return [`Deletion of requested share groups (${deleted.join(', ')}) was successful.`];
  return [
    '',
    'Error: Deletion of some share groups failed:',
    ...failures,
    ...(deleted.length === 0 ? [] : ['', `These share groups were deleted successfully: ${deleted.join(', ')}`]),
  ];
}

function* deleteOffsets(options: ToolOptions): ToolRun {
  const group = options.one('group');
  if (group === null || !options.has('topic'))
    throw new UsageError('Option [delete-offsets] takes the following options: [group], [topic]');
  const rows: [string, string][] = [['TOPIC', 'STATUS']];
  let errors: string[] = [];
  for (const topic of [...new Set(options.all('topic'))].toSorted()) {
    const response = yield { type: 'deleteShareGroupOffsets', group, topic };
    rows.push([topic, response.ok ? 'Successful' : `Error: ${response.message}`]);
    if (!response.ok && response.error !== 'UnknownTopicOrPartitionException')
      errors = ['', `Error: ${response.message}`];
  }
  return [...errors, '', ...twoColumns(rows)];
}

function* resetOffsets(options: ToolOptions, site: ToolContext): ToolRun {
  const group = options.one('group');
  if (options.has('execute') === options.has('dry-run'))
    throw new UsageError(
      `Option [reset-offsets] ${options.has('execute') ? 'only accepts one of [execute] and' : 'takes the option: [execute] or'} [dry-run]`,
    );
  if (group === null) throw new UsageError('Option [reset-offsets] takes the option: [group]');
  requireOneOf(options, 'reset-offsets', ['all-topics', 'topic']);
  requireOneOf(options, 'reset-offsets', RESET_TARGETS);
  const state = (yield* listShareGroups(site)).get(group);
  if (state === 'Stable') throw new UsageError(`Share group '${group}' is not empty.`);
  const known = state === undefined ? null : expectResult('shareOffsets', yield { type: 'describeShareGroup', group });
  const plan = yield* planReset(options, known, site);
  if (plan === 'unknownTopic')
    throw new ToolError('UnknownTopicOrPartitionException', 'This server does not host this topic-partition.');
  const { planned, warnings } = plan;
  for (const topic of new Set(options.has('execute') ? planned.map((one) => one.topic) : [])) {
    const offsets = Object.fromEntries(
      planned.filter((one) => one.topic === topic).map(({ partition, offset }) => [partition, offset]),
    );
    expectSuccess(yield { type: 'alterShareGroupOffsets', group, topic, offsets });
  }
  const rows = planned.map(({ topic, partition, offset }) => [topic, String(partition), String(offset)]);
  return [
    ...warnings,
    ...(options.has('export')
      ? [...rows.map((row) => row.join(',')), '']
      : resetTable(
          rows.map((row) => [group, ...row]),
          site,
        )),
  ];
}
