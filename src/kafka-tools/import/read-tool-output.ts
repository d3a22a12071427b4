import {
  DescriptionError,
  type DescribedCluster,
  type DescribedPartition,
  type DescribedTopic,
  type Move,
} from './described-cluster.ts';
import { createGroupOutputParser } from './read-groups.ts';
import { readPlan } from './read-plan.ts';
import { createTopicOutputParser } from './read-topics.ts';

const MAX_DESCRIPTION_CHARS = 2_000_000;

export type DescriptionResult =
  | { readonly ok: true; readonly cluster: DescribedCluster }
  | { readonly ok: false; readonly line: number; readonly reason: string };

/**
 * Parses the output of `kafka-topics.sh --describe` and `kafka-consumer-groups.sh --describe`, and
 * `kafka-reassign-partitions.sh` plans, in any number and order and mixed with the command lines. A plan for described
 * topics becomes a reassignment. A plan on its own is treated as the current assignment.
 */
export function readToolOutput(source: string): DescriptionResult {
  try {
    if (source.length > MAX_DESCRIPTION_CHARS)
      throw new DescriptionError(
        1,
        `the text has ${source.length} characters; at most ${MAX_DESCRIPTION_CHARS} are allowed`,
      );
    const cluster = read(source);
    if (cluster.topics.length === 0 && cluster.groups.length === 0)
      throw new DescriptionError(
        1,
        'expected the output of kafka-topics.sh --describe or kafka-consumer-groups.sh --describe, or a plan for kafka-reassign-partitions.sh',
      );
    return { ok: true, cluster };
  } catch (error) {
    if (error instanceof DescriptionError) return { ok: false, line: error.line, reason: error.message };
    throw error;
  }
}

function read(source: string): DescribedCluster {
  const topicLines = createTopicOutputParser();
  const groupLines = createGroupOutputParser();
  const unread: { line: number; text: string }[] = [];
  const current: Move[] = [];
  const proposed: Move[] = [];
  const lines = source.split(/\r\n|\r|\n/);
  let isCurrent = false;
  for (let i = 0; i < lines.length; i++) {
    const line = lines[i] ?? '';
    if (line.trim() === '' || /^\s*[$#>] /.test(line)) continue;
    if (/^(Current partition replica assignment|Proposed partition reassignment configuration)/.test(line))
      isCurrent = line.startsWith('Current');
    else if (line.trimStart().startsWith('{')) {
      const end = endOfPlan(lines, i);
      (isCurrent ? current : proposed).push(...readPlan(lines.slice(i, end).join('\n'), i + 1));
      isCurrent = false;
      i = end - 1;
    } else if (!topicLines.take(line, i + 1) && !groupLines.take(line)) unread.push({ line: i + 1, text: line.trim() });
  }
  const described = topicLines.topics().filter((topic) => topic.partitions.length > 0);
  const underWay = described.flatMap(({ topic, partitions }) =>
    partitions.flatMap(({ partition, target }) =>
      target === undefined ? [] : [{ topic, partition, replicas: target }],
    ),
  );
  const present = withPartitions(described, current);
  const keys = new Set(
    present.flatMap(({ topic, partitions }) => partitions.map(({ partition }) => keyOf({ topic, partition }))),
  );
  const moves = new Map(
    [...underWay, ...proposed].filter((move) => keys.has(keyOf(move))).map((move) => [keyOf(move), move]),
  );
  // For a partition that is not described elsewhere, the plan is its current assignment.
  return { topics: withPartitions(present, proposed), groups: groupLines.groups(), moves: [...moves.values()], unread };
}

function keyOf({ topic, partition }: Pick<Move, 'topic' | 'partition'>): string {
  return `${topic}-${partition}`;
}

/**
 * Returns the index after a plan's last line. Kafka prints a plan on one line, but it may span lines until its braces
 * close.
 */
function endOfPlan(lines: readonly string[], from: number): number {
  let depth = 0;
  for (let i = from; i < lines.length; i++) {
    for (const character of lines[i] ?? '') depth += character === '{' ? 1 : character === '}' ? -1 : 0;
    if (depth <= 0) return i + 1;
  }
  return lines.length;
}

/** Adds the plan's partitions that the topics do not have yet. */
function withPartitions(topics: readonly DescribedTopic[], plan: readonly Move[]): readonly DescribedTopic[] {
  const known = new Map(
    topics.map(({ topic, configs, partitions }) => [
      topic,
      { configs, rows: new Map(partitions.map((row) => [row.partition, row])) },
    ]),
  );
  for (const { topic, partition, replicas } of plan) {
    const one = known.get(topic) ?? { configs: {}, rows: new Map<number, DescribedPartition>() };
    known.set(topic, one);
    if (!one.rows.has(partition))
      one.rows.set(partition, { partition, replicas, leader: replicas[0] ?? null, isr: replicas });
  }
  return [...known].map(([topic, { configs, rows }]) => ({
    topic,
    configs,
    partitions: [...rows.values()].sort((a, b) => a.partition - b.partition),
  }));
}
