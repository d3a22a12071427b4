import { unreachable } from '../../kernel/assert.ts';
import { statementOf, type Program, type StatementName, type Variable } from './statements.ts';

export const MAX_LINES = 40;

/** Why a program is rejected. The last three are limits of Highwater, and javac reports the others too. */
export type CompileError = { readonly line: number } & (
  | { readonly kind: 'undeclared' | 'redeclared'; readonly variable: Variable }
  | { readonly kind: 'outsideLoop' | 'unreachable' | 'unclosed' | 'unopened' | 'tryWithoutCatch' | 'catchWithoutTry' }
  | { readonly kind: 'tooLong' | 'nestedConstructor' | 'secondCatch' }
);

interface OpenBlock {
  readonly line: number;
  readonly name: StatementName;
  readonly variables: Variable[];
  /** Whether the line after the block can be reached through a `break`, or through the `try` before this `catch`. */
  hasExit: boolean;
}

interface Compilation {
  readonly topLevel: Variable[];
  readonly open: OpenBlock[];
  isReachable: boolean;
}

/** Returns the first error in a program, by Java's rules for scopes and unreachable statements, or null. */
export function compileError(program: Program): CompileError | null {
  if (program.length > MAX_LINES) return { line: MAX_LINES + 1, kind: 'tooLong' };
  const compilation: Compilation = { topLevel: [], open: [], isReachable: true };
  for (const [i, name] of program.entries()) {
    const error = compileLine(compilation, name, i + 1);
    if (error !== null) return error;
  }
  const unclosed = compilation.open.at(-1);
  return unclosed === undefined ? null : { line: unclosed.line, kind: 'unclosed' };
}

function compileLine(compilation: Compilation, name: StatementName, line: number): CompileError | null {
  const { block, uses = [], declares } = statementOf(name);
  const { topLevel, open } = compilation;
  if (block === 'end') return closeBlock(compilation, line);
  let hasExit = false;
  if (block === 'catch') {
    const before = statementOf(open.pop()?.name ?? 'end').block;
    if (before !== 'try') return { line, kind: before === 'catch' ? 'secondCatch' : 'catchWithoutTry' };
    hasExit = compilation.isReachable;
    compilation.isReachable = true;
  }
  if (!compilation.isReachable) return { line, kind: 'unreachable' };
  const visible = [...topLevel, ...open.flatMap(({ variables }) => variables)];
  const missing = uses.find((variable) => !visible.includes(variable));
  if (missing !== undefined) return { line, kind: 'undeclared', variable: missing };
  if (declares !== undefined && visible.includes(declares)) return { line, kind: 'redeclared', variable: declares };
  if (open.length > 0 && (declares === 'consumer' || declares === 'producer' || declares === 'pool'))
    return { line, kind: 'nestedConstructor' };
  if (block !== undefined) open.push({ line, name, variables: [], hasExit });
  if (declares !== undefined) (open.at(-1)?.variables ?? topLevel).push(declares);
  return compileJump(compilation, name, line);
}

function compileJump(compilation: Compilation, name: StatementName, line: number): CompileError | null {
  const { call } = statementOf(name).effect;
  if (call !== 'break' && call !== 'continue' && call !== 'continueIfEmpty' && call !== 'continueIfPresent')
    return null;
  const loop = [...compilation.open].reverse().find((one) => statementOf(one.name).block === 'loop');
  if (loop === undefined) return { line, kind: 'outsideLoop' };
  if (call === 'break') loop.hasExit = true;
  if (call === 'break' || call === 'continue') compilation.isReachable = false;
  return null;
}

function closeBlock(compilation: Compilation, line: number): CompileError | null {
  const closed = compilation.open.pop();
  if (closed === undefined) return { line, kind: 'unopened' };
  const { block, effect } = statementOf(closed.name);
  if (block === 'try') return { line: closed.line, kind: 'tryWithoutCatch' };
  const endsByItself = block === 'catch' ? compilation.isReachable : effect.call !== 'forever';
  compilation.isReachable = endsByItself || closed.hasExit;
  return null;
}

/** Returns the reason for an error in English, without its line. */
export function describeCompileError(error: CompileError): string {
  switch (error.kind) {
    case 'undeclared':
      return `the variable ${error.variable} is not declared here`;
    case 'redeclared':
      return `the variable ${error.variable} is already declared`;
    case 'outsideLoop':
      return 'continue and break must be inside a loop';
    case 'unreachable':
      return 'this statement can never be reached';
    case 'unclosed':
      return 'this block is never closed';
    case 'unopened':
      return 'there is no block to close';
    case 'tryWithoutCatch':
      return 'this try has no catch';
    case 'catchWithoutTry':
      return 'this catch has no try';
    case 'tooLong':
      return `a program can have at most ${MAX_LINES} lines`;
    case 'nestedConstructor':
      return 'a client or a pool must be created outside all blocks';
    case 'secondCatch':
      return 'a try can have only one catch here';
    default:
      return unreachable(error);
  }
}

/** Returns the line that closes the block that opens at `line`. The block of a `try` ends at its `catch`. */
export function closingLine(program: Program, line: number): number {
  let depth = 0;
  for (let next = line + 1; next <= program.length; next++) {
    const { block } = statementOf(program[next - 1] ?? 'end');
    if (depth === 0 && (block === 'end' || block === 'catch')) return next;
    if (block === 'loop' || block === 'try') depth++;
    else if (block === 'end') depth--;
  }
  return program.length + 1;
}

/** Returns the lines that open the blocks around a line, innermost first. A closing line is inside its block. */
export function enclosingLines(program: Program, line: number): readonly number[] {
  const open: number[] = [];
  for (const [i, name] of program.slice(0, line - 1).entries()) {
    const { block } = statementOf(name);
    if (block === 'end' || block === 'catch') open.pop();
    if (block !== undefined && block !== 'end') open.push(i + 1);
  }
  return open.reverse();
}
