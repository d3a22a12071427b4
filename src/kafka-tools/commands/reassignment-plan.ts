import { describeAssignment } from './describe-assignment.ts';
import { UsageError } from './tool-options.ts';
import { ToolError, type ToolContext, type ToolStep, listTopicNames } from './tool.ts';
import { isObject } from '../../scenario/format/schema.ts';

/** The replicas of each partition, in the format of a reassignment file. */
export type ReassignmentPlan = readonly {
  readonly topic: string;
  readonly partition: number;
  readonly replicas: readonly number[];
}[];

/** Throws unless the argument is a JSON object. The shell has already replaced a file's name with its content. */
export function requireInlineJson(text: string): void {
  if (!text.trimStart().startsWith('{'))
    throw new UsageError(`Expected a JSON object, but found: ${text.slice(0, 60)}`);
}

/** Sorts by topic and partition, the order in which the tool prints them. */
export function sortPlan(plan: ReassignmentPlan): ReassignmentPlan {
  return plan.toSorted((a, b) => (a.topic === b.topic ? a.partition - b.partition : a.topic < b.topic ? -1 : 1));
}

/** Formats a plan. For the current assignment, which comes with `site`, Kafka 4 names each replica's log directory. */
export function planAsJson(plan: ReassignmentPlan, site?: ToolContext): string {
  const logDirOf = (id: number): string => {
    const [only = 'any', another] = site?.view.brokers.find(({ brokerId }) => brokerId === id)?.logDirs ?? [];
    return site?.release === '4.4' && another === undefined ? only : 'any';
  };
  return JSON.stringify({
    version: 1,
    partitions: sortPlan(plan).map((row) => ({ ...row, log_dirs: row.replicas.map(logDirOf) })),
  });
}

/** Returns the current assignment of these topics, skipping topics that do not exist. */
export function* currentAssignment(topics: readonly string[]): ToolStep<ReassignmentPlan> {
  const rows: ReassignmentPlan[number][] = [];
  const known = yield* listTopicNames();
  for (const topic of new Set(topics))
    if (known.includes(topic))
      for (const [partition, replicas] of yield* describeAssignment(topic)) rows.push({ topic, partition, replicas });
  return rows;
}

/** Returns the current assignment of these topics, and throws if one does not exist. */
export function* requireCurrentAssignment(topics: readonly string[]): ToolStep<ReassignmentPlan> {
  const current = yield* currentAssignment(topics);
  const missing = topics.find((topic) => !current.some((row) => row.topic === topic));
  if (missing !== undefined)
    throw new ToolError('UnknownTopicOrPartitionException', `Topic ${missing} not found.`, 'cluster');
  return current;
}

/**
 * Parses valid JSON and keeps only the version and the listed fields of each row. Kafka's tool ignores all other
 * fields.
 */
export function pickKnownFields(source: string, list: string, fields: readonly string[]): unknown {
  const known = pickFields(JSON.parse(source), ['version', list]);
  if (!isObject(known)) return known;
  const rows = known[list];
  return Array.isArray(rows) ? { ...known, [list]: rows.map((row: unknown) => pickFields(row, fields)) } : known;
}

function pickFields(value: unknown, fields: readonly string[]): unknown {
  return isObject(value) ? Object.fromEntries(Object.entries(value).filter(([name]) => fields.includes(name))) : value;
}
