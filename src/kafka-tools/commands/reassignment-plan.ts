import { assignmentOf } from './assignment-of.ts';
import { UsageError } from './tool-options.ts';
import { expectDone, ToolError, type Asking } from './tool.ts';

/** The replicas of each partition, in the format of a reassignment file. */
export type ReassignmentPlan = readonly {
  readonly topic: string;
  readonly partition: number;
  readonly replicas: readonly number[];
}[];

/** Throws unless the argument is inline JSON. There is no file system, so the JSON replaces the file name. */
export function expectInline(text: string): void {
  if (!text.trimStart().startsWith('{'))
    throw new UsageError(`${text} (No such file or directory). Put the JSON itself here, in single quotes.`);
}

/** Sorts by topic and partition, the order in which the tool prints them. */
export function inOrder(plan: ReassignmentPlan): ReassignmentPlan {
  return plan.toSorted((a, b) => (a.topic === b.topic ? a.partition - b.partition : a.topic < b.topic ? -1 : 1));
}

export function planAsJson(plan: ReassignmentPlan): string {
  return JSON.stringify({
    version: 1,
    partitions: inOrder(plan).map((row) => ({ ...row, log_dirs: row.replicas.map(() => 'any') })),
  });
}

/** Returns the current assignment of these topics, skipping topics that do not exist. */
export function* presentOf(topics: readonly string[]): Asking<ReassignmentPlan> {
  const rows: ReassignmentPlan[number][] = [];
  const known = expectDone(yield { type: 'listTopics' }).split('\n');
  for (const topic of new Set(topics))
    if (known.includes(topic))
      for (const [partition, replicas] of yield* assignmentOf(topic)) rows.push({ topic, partition, replicas });
  return rows;
}

/** Returns the current assignment of these topics, and throws if one does not exist. */
export function* existingOf(topics: readonly string[]): Asking<ReassignmentPlan> {
  const current = yield* presentOf(topics);
  const missing = topics.find((topic) => !current.some((row) => row.topic === topic));
  if (missing !== undefined)
    throw new ToolError('UnknownTopicOrPartitionException', `Topic ${missing} not found.`, 'cluster');
  return current;
}

export function nameOf({ topic, partition }: { readonly topic: string; readonly partition: number }): string {
  return `${topic}-${partition}`;
}

/**
 * Parses valid JSON and keeps only the version and the listed fields of each row. Kafka's tool ignores all other
 * fields.
 */
export function knownFieldsOf(source: string, list: string, fields: readonly string[]): unknown {
  const known = only(JSON.parse(source), ['version', list]);
  if (!isObject(known)) return known;
  const rows = known[list];
  return Array.isArray(rows) ? { ...known, [list]: rows.map((row: unknown) => only(row, fields)) } : known;
}

function only(value: unknown, fields: readonly string[]): unknown {
  return isObject(value) ? Object.fromEntries(Object.entries(value).filter(([name]) => fields.includes(name))) : value;
}

function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
