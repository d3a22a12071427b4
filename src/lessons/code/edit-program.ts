import {
  closingLine,
  compileError,
  enclosingLines,
  type CompileError,
} from '../../engine/client/application/compile.ts';
import {
  isExecutable,
  statementOf,
  type Program,
  type StatementName,
} from '../../engine/client/application/statements.ts';
import type { CodeExercise } from '../format/code-exercise.ts';

type Offer = Pick<CodeExercise, 'statements'>;

/** An edit that compiles has the `line` of the changed statement. Any other has the program that was rejected. */
export type Edit =
  | { readonly ok: true; readonly program: Program; readonly line: number }
  | { readonly ok: false; readonly program: Program; readonly error: CompileError };

/** Returns whether a line has a handle. A block is moved and removed by its first line. */
export function isEditable({ statements }: Offer, program: Program, line: number): boolean {
  const name = program[line - 1];
  if (name === undefined || !isExecutable(name)) return false;
  return statements.includes(name === 'try' ? (program[closingLine(program, line) - 1] ?? name) : name);
}

/** Returns the lines that the learner cannot change. */
export function fixedLines(offer: Offer, program: Program): Program {
  const editable = program.flatMap((_, i) => (isEditable(offer, program, i + 1) ? ownLines(program, i + 1) : []));
  return program.filter((_, i) => !editable.includes(i + 1));
}

/** Returns the lines of a statement without the contents of its blocks. */
function ownLines(program: Program, line: number): readonly number[] {
  const { block } = statementOf(program[line - 1] ?? 'end');
  return block === undefined || block === 'end' ? [line] : [line, ...ownLines(program, closingLine(program, line))];
}

/** Inserts a statement after a line or, if it does not compile there, at the nearest place where it does. */
export function addStatement(program: Program, name: StatementName, afterLine: number): Edit {
  const { block } = statementOf(name);
  const lines: Program = block === 'catch' ? ['try', name, 'end'] : block === 'loop' ? [name, 'end'] : [name];
  const distance = (index: number): number => Math.abs(index - afterLine - 0.25);
  const places = Array.from({ length: program.length + 1 }, (_, index) => index).sort(
    (a, b) => distance(a) - distance(b),
  );
  return firstThatCompiles(places.map((index) => inserted(program, lines, index)));
}

/** Removes a statement. The contents of a loop or a `try` block stay, and those of a `catch` block go with it. */
export function removeStatement(program: Program, line: number): Edit {
  const own = ownLines(program, line);
  const isRemoved = (one: number): boolean =>
    own.includes(one) || (own.length === 3 && enclosingLines(program, one).includes(own[1] ?? 0));
  const rest = program.filter((_, i) => !isRemoved(i + 1));
  return compiled(rest, Math.max(1, Math.min(line, rest.length)));
}

/** Moves a statement, with its blocks, to the next place where it compiles. Returns null at the program's edge. */
export function moveStatement(program: Program, line: number, direction: 'up' | 'down'): Edit | null {
  const { lines, rest } = cutOut(program, line);
  const places = Array.from({ length: rest.length + 1 }, (_, index) => index);
  const ahead = direction === 'down' ? places.slice(line) : places.slice(0, line - 1).reverse();
  return ahead.length === 0 ? null : firstThatCompiles(ahead.map((index) => inserted(rest, lines, index)));
}

/** Moves a statement, with its blocks, to just before another line. A line beyond the last one means the end. */
export function moveStatementBefore(program: Program, line: number, beforeLine: number): Edit {
  const { lines, rest } = cutOut(program, line);
  return inserted(rest, lines, beforeLine <= line ? beforeLine - 1 : Math.max(line, beforeLine - lines.length) - 1);
}

function cutOut(program: Program, line: number): { readonly lines: Program; readonly rest: Program } {
  const last = ownLines(program, line).at(-1) ?? line;
  return { lines: program.slice(line - 1, last), rest: [...program.slice(0, line - 1), ...program.slice(last)] };
}

function inserted(program: Program, lines: Program, index: number): Edit {
  return compiled(program.toSpliced(index, 0, ...lines), Math.min(index, program.length) + 1);
}

function compiled(program: Program, line: number): Edit {
  const error = compileError(program);
  return error === null ? { ok: true, program, line } : { ok: false, program, error };
}

/** Returns the first edit that compiles, or else the first of all, whose error explains why. */
function firstThatCompiles(edits: readonly Edit[]): Edit {
  return edits.reduce((best, edit) => (!best.ok && edit.ok ? edit : best));
}
