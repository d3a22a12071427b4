import { findJsonSyntaxError } from '../../scenario/format/json-syntax-error.ts';
import { integer, list, object, oneOf, optional, text, parseWith } from '../../scenario/format/schema.ts';
import { DescriptionError, type Move } from './described-cluster.ts';
import { parseTopicName } from './read-topics.ts';

const planParser = object({
  version: optional(oneOf(1)),
  partitions: list(
    object({
      topic: text({ min: 1, max: 249 }),
      partition: integer({ min: 0, max: 5000 }),
      replicas: list(integer({ min: 0, max: 1_000_000_000 }), 50),
      observers: optional(list(integer({ min: 0, max: 1_000_000_000 }), 50)),
      log_dirs: optional(list(text({ max: 500 }), 50)),
    }),
    5000,
  ),
});

/**
 * Parses and validates the JSON that kafka-reassign-partitions.sh accepts and `--generate` prints. `line` is where it
 * starts in the text. Throws an error with the line number if it is invalid.
 */
export function readPlan(source: string, line: number): readonly Move[] {
  const moves = readMoves(source, line);
  const seen = new Set<string>();
  for (const { topic, partition, replicas } of moves) {
    const key = `${parseTopicName(topic, line)}-${partition}`;
    if (seen.has(key)) throw new DescriptionError(line, `the plan lists ${key} more than once`);
    if (replicas.length === 0 || new Set(replicas).size < replicas.length)
      throw new DescriptionError(line, `the replicas of ${key} must not be empty or contain duplicates`);
    seen.add(key);
  }
  return moves;
}

/** Parses a plan's moves without checking for duplicates or empty replica lists. */
export function readMoves(source: string, line: number): readonly Move[] {
  const error = findJsonSyntaxError(source);
  if (error !== null)
    throw new DescriptionError(line + error.line - 1, `column ${error.column}: invalid JSON: ${error.reason}`);
  const parsed = parseWith(planParser, JSON.parse(source));
  if (!parsed.ok) throw new DescriptionError(line, `${parsed.path === '' ? 'the plan' : parsed.path} ${parsed.reason}`);
  return parsed.value.partitions.map(({ topic, partition, replicas }) => ({ topic, partition, replicas }));
}
