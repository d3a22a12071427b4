import { type DescribedCluster, type DescribedPartition, type DescribedTopic, type Move } from './described-cluster.ts';
import { findJsonSyntaxError } from '../../scenario/format/json-syntax-error.ts';
import { createGroupOutputParser } from './read-groups.ts';
import { readPlan } from './read-plan.ts';
import { pastedLines, type PastedLine } from './pasted-lines.ts';
import { createTopicOutputParser, joinWrappedTopicLine, splitJoinedTopicLines } from './read-topics.ts';
import type { DeclaredCluster } from './declared-cluster.ts';
import { createClusterOutputParser } from './read-cluster-tools.ts';
import { partitionName } from '../../projection/narration/format.ts';

/**
 * Parses the output of `kafka-topics.sh --describe`, `kafka-consumer-groups.sh --describe` and `kcat -L`, and
 * `kafka-reassign-partitions.sh` plans, in any number and order and mixed with the command lines. A plan for described
 * topics becomes a reassignment. A plan on its own is treated as the current assignment.
 */
export function readToolOutput(
  source: string,
  declared: DeclaredCluster,
): DescribedCluster & { readonly readLines: readonly number[] } {
  const clusterLines = createClusterOutputParser(declared);
  const topicLines = createTopicOutputParser();
  const groupLines = createGroupOutputParser();
  const unread: { line: number }[] = [];
  const readLines: number[] = [];
  const current: Move[] = [];
  const proposed: Move[] = [];
  const lines = pastedLines(source).flatMap((line) =>
    splitJoinedTopicLines(line.text).map((text) => ({ ...line, text })),
  );
  let isCurrent = false;
  let next = 0;
  for (const [i, { number, text, isMarked }] of lines.entries()) {
    if (i < next || text.trim() === '') continue;
    readLines.push(number);
    if (clusterLines.take(text, number)) continue;
    const heading = /(Current) partition replica assignment|Proposed partition reassignment configuration/.exec(text);
    if (heading !== null) isCurrent = heading[1] !== undefined;
    const json = findJson(lines, i);
    if (json !== null) {
      next = json.end;
      if (isPlan(json.source)) (isCurrent ? current : proposed).push(...readPlan(json.source, number));
      // The list of topics that --generate takes adds nothing to its output.
      else if (!/"topics"\s*:\s*\[\s*\{\s*"topic"\s*:\s*"[^"]*"\s*\}/.test(json.source)) unread.push({ line: number });
      isCurrent = false;
    } else if (heading === null) {
      const line = unwrapTopicLine(lines, i);
      next = line.end;
      if (topicLines.take(line.source, number) || groupLines.take(line.source, number)) continue;
      readLines.pop();
      if (!isMarked) unread.push({ line: number });
    }
    if (json !== null && unread.at(-1)?.line === number) readLines.pop();
  }
  const described = topicLines.topics();
  const inProgress = described.flatMap(({ topic, partitions }) =>
    partitions.flatMap(({ partition, target }) =>
      target === undefined ? [] : [{ topic, partition, replicas: target }],
    ),
  );
  const present = withPartitions(described, current);
  const keys = new Set(
    present.flatMap(({ topic, partitions }) => partitions.map(({ partition }) => partitionName({ topic, partition }))),
  );
  const moves = new Map(
    [...inProgress, ...proposed]
      .filter((move) => keys.has(partitionName(move)))
      .map((move) => [partitionName(move), move]),
  );
  // For a partition that is not described elsewhere, the plan is its current assignment.
  return {
    topics: withPartitions(present, proposed),
    groups: groupLines.groups(),
    moves: [...moves.values()],
    liveBrokers: [...topicLines.liveBrokers(), ...clusterLines.finish()],
    declared,
    unread,
    readLines,
  };
}

/** Text that spans one or more lines, and the index after its last line. */
interface Span {
  readonly source: string;
  readonly end: number;
}

function unwrapTopicLine(lines: readonly PastedLine[], from: number): Span {
  let source = lines[from]?.text ?? '';
  for (let end = from + 1; ; end++) {
    const joined = joinWrappedTopicLine(source, lines[end]?.text ?? '');
    if (joined === null) return { source, end };
    source = joined;
  }
}

/** Returns the JSON object that starts on a line, up to its closing brace, or null if none starts there. */
function findJson(lines: readonly PastedLine[], from: number): Span | null {
  const first = lines[from]?.text ?? '';
  const start = /Configs:/.test(first) ? -1 : first.search(/^\s*\{\s*("|$)|\{\s*"(version|partitions)"/);
  if (start < 0) return null;
  const parts: string[] = [];
  let depth = 0;
  do {
    const text = lines[from + parts.length]?.text.slice(parts.length === 0 ? start : 0) ?? '';
    const closing = [...text.matchAll(/[{}]/g)].find(([brace]) => (depth += brace === '{' ? 1 : -1) === 0);
    parts.push(closing === undefined ? text : text.slice(0, closing.index + 1));
  } while (depth > 0 && from + parts.length < lines.length);
  // A terminal wraps a long line anywhere, even within a name or a number.
  const unwrapped = parts.map((part) => part.trim()).join('');
  return { source: findJsonSyntaxError(unwrapped) === null ? unwrapped : parts.join('\n'), end: from + parts.length };
}

/** Invalid JSON counts as a plan, so that its error is reported. */
function isPlan(json: string): boolean {
  return findJsonSyntaxError(json) !== null || Object.hasOwn(JSON.parse(json) as object, 'partitions');
}

/** Adds the plan's partitions that the topics do not have yet. */
function withPartitions(topics: readonly DescribedTopic[], plan: readonly Move[]): readonly DescribedTopic[] {
  const known = new Map(
    topics.map(({ topic, partitions, ...summary }) => [
      topic,
      { ...summary, rows: new Map(partitions.map((row) => [row.partition, row])) },
    ]),
  );
  for (const { topic, partition, replicas } of plan) {
    const one = known.get(topic) ?? { configs: {}, rows: new Map<number, DescribedPartition>() };
    known.set(topic, one);
    if (!one.rows.has(partition))
      one.rows.set(partition, { partition, replicas, leader: replicas[0] ?? null, isr: replicas });
  }
  return [...known].map(([topic, { rows, ...summary }]) => ({
    topic,
    ...summary,
    partitions: [...rows.values()].sort((a, b) => a.partition - b.partition),
  }));
}
