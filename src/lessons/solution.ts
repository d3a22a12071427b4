import type { InstantUs } from '../engine/kernel/units.ts';
import type { Command } from '../engine/world/command.ts';
import type { Lesson, Move } from './format/lesson.ts';
import { escapeBraces, expressionsIn, renderTemplate } from '../runtime/expressions/template.ts';
import type { Value } from '../runtime/expressions/value.ts';

/** How much of a lesson's solution has been played. */
export interface Progress {
  /** The number of moves issued. */
  readonly given: number;
  /** When the condition of the solution's next command first held, or null if it has not. */
  readonly readyUs: InstantUs | null;
}

/** A solution reaches its goals within this many seconds of playback at the lesson's speed. */
export const MAX_SOLUTION_S = 60;

export const NO_PROGRESS: Progress = { given: 0, readyUs: null };

/** Returns the expressions that the solution uses. */
export function solutionExpressions({ solution }: Lesson): readonly string[] {
  return solution.flatMap(({ when, command }) => [
    ...(when === undefined ? [] : [when]),
    ...textsIn(command).flatMap(expressionsIn),
  ]);
}

/** Returns all strings in a value, at any depth. */
function textsIn(part: unknown): readonly string[] {
  if (typeof part === 'string') return [part];
  return typeof part === 'object' && part !== null ? Object.values(part).flatMap(textsIn) : [];
}

/** Returns the next move's command once it is due. */
export function nextMove(
  { solution }: Lesson,
  { given, readyUs }: Progress,
  values: Readonly<Record<string, Value>>,
  nowUs: InstantUs,
): { readonly progress: Progress; readonly command: Command | null } {
  const move = solution[given];
  if (move === undefined) return { progress: { given, readyUs }, command: null };
  const since = readyUs ?? (isReady(move, values) ? nowUs : null);
  if (since === null || nowUs < since + (move.afterMs ?? 0) * 1000)
    return { progress: { given, readyUs: since }, command: null };
  return { progress: { given: given + 1, readyUs: null }, command: commandOfMove(move, values) };
}

/** Returns a move's command with its expressions replaced by their values. */
export function commandOfMove({ command }: Move, values: Readonly<Record<string, Value>>): Command {
  return mapTexts(command, (text) => renderTemplate(text, 'en', (source) => values[source] ?? null));
}

export function isReady({ when }: Move, values: Readonly<Record<string, Value>>): boolean {
  return when === undefined || values[when] === true;
}

/** Returns a command as a move holds it, so that the braces of a JSON message stay text. */
export function literalCommand(command: Command): Command {
  return mapTexts(command, escapeBraces);
}

/** Counts the clicks of a solution. A delay of 0 marks a further command of the same click. */
export function countSolutionMoves(solution: readonly Move[]): number {
  return solution.filter(({ afterMs }, i) => i === 0 || afterMs !== 0).length;
}

/** Returns the moves that a move's button issues after it, because they belong to its click and have no button. */
export function joinedMoves(solution: readonly Move[], index: number): readonly Move[] {
  const later = solution.slice(index + 1);
  const end = later.findIndex((move) => !joinsClick(move));
  return end < 0 ? later : later.slice(0, end);
}

/** Returns whether the button of an earlier move issues this one too. */
export function isPartOfButton(solution: readonly Move[], index: number): boolean {
  const first = solution.findLastIndex((move, i) => i <= index && !joinsClick(move));
  return first < index && solution[first]?.button !== undefined;
}

function joinsClick({ afterMs, button }: Move): boolean {
  return afterMs === 0 && button === undefined;
}

/** Replaces all strings of a value, at any depth. */
function mapTexts<T>(part: T, replace: (text: string) => string): T {
  if (typeof part === 'string') return replace(part) as T;
  if (Array.isArray(part)) return part.map((item: unknown) => mapTexts(item, replace)) as T;
  if (typeof part !== 'object' || part === null) return part;
  return Object.fromEntries(
    Object.entries(part).map(([name, value]: [string, unknown]) => [name, mapTexts(value, replace)]),
  ) as T;
}
