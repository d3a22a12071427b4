import { assignmentOf } from './assignment-of.ts';
import { UsageError } from './tool-options.ts';
import { expectDone, ToolError, type Asking } from './tool.ts';

/** Replicas of partitions as a reassignment file has them. */
export type ReassignmentPlan = readonly {
  readonly topic: string;
  readonly partition: number;
  readonly replicas: readonly number[];
}[];

/** There are no files here: the JSON itself stands in the place of a file's name. */
export function expectInline(text: string): void {
  if (!text.trimStart().startsWith('{'))
    throw new UsageError(`${text} (No such file or directory). Put the JSON itself here, in single quotes.`);
}

/** By topic and partition, as the tool tells of them. */
export function inOrder(plan: ReassignmentPlan): ReassignmentPlan {
  return plan.toSorted((a, b) => (a.topic === b.topic ? a.partition - b.partition : a.topic < b.topic ? -1 : 1));
}

export function planAsJson(plan: ReassignmentPlan): string {
  return JSON.stringify({
    version: 1,
    partitions: inOrder(plan).map((row) => ({ ...row, log_dirs: row.replicas.map(() => 'any') })),
  });
}

/** All partitions of these topics as they are; a topic that is not there has none. */
export function* presentOf(topics: readonly string[]): Asking<ReassignmentPlan> {
  const rows: ReassignmentPlan[number][] = [];
  const known = expectDone(yield { type: 'listTopics' }).split('\n');
  for (const topic of new Set(topics))
    if (known.includes(topic))
      for (const [partition, replicas] of yield* assignmentOf(topic)) rows.push({ topic, partition, replicas });
  return rows;
}

/** The same, where each of them must be there. */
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

/** Valid JSON with its version and its list of rows, each with these fields alone: Kafka's tool passes over all others. */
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
