import type { ArithmeticExpression, HereDoc, ParameterExpansionPart, ParsedScript, Word, WordPart } from 'unbash';
import { limitLength } from './files.ts';
import { compileGlob, literally } from './patterns.ts';
import { ShellError } from './process.ts';
import { MAX_SEQUENCE_LENGTH, rangeValues } from './ranges.ts';
import { HOME, type ShellState } from './shell-state.ts';

export interface Expander {
  readonly state: ShellState;
  /** Runs the commands of a substitution and returns their output. */
  readonly capture: (script: ParsedScript) => Promise<string>;
}

/** A part of an expanded word. Only `expanded` text is split into fields, and `quoted` text is never a pattern. */
interface Piece {
  readonly kind: 'literal' | 'quoted' | 'expanded';
  readonly text: string;
}

const OPERATORS: Readonly<Record<string, (a: bigint, b: bigint) => bigint>> = {
  '+': (a, b) => a + b,
  '-': (a, b) => a - b,
  '*': (a, b) => a * b,
  '/': (a, b) => a / b,
  '%': (a, b) => a % b,
};

/**
 * Expands a word and splits it into fields as a POSIX shell does, with Bash's ranges. File name patterns are left to the
 * programs.
 */
export async function expandFields(word: Word, expander: Expander): Promise<readonly string[]> {
  const fields: string[] = [];
  let length = 0;
  for (const variant of withRangesExpanded(word))
    for (const field of await fieldsOf(variant, expander)) {
      limitLength('a command', (length += field.length));
      fields.push(field);
    }
  return fields;
}

/** Returns a copy of a word for each value of its ranges, such as `b1` and `b2` for `b{1..2}`. */
function withRangesExpanded(word: Word): readonly Word[] {
  let words = [word];
  for (const [i, part] of (word.parts ?? []).entries()) {
    const values = part.type === 'BraceExpansion' ? rangeValues(part.text) : null;
    if (values === null) continue;
    if (words.length * values.length > MAX_SEQUENCE_LENGTH)
      throw new ShellError(`${word.text}: a range may have at most ${MAX_SEQUENCE_LENGTH} values`);
    words = words.flatMap(({ parts }) =>
      values.map((value): Word => ({
        ...word,
        text: word.text,
        value: word.value,
        parts: parts?.with(i, { ...part, type: 'Literal', text: value, value }),
      })),
    );
  }
  return words;
}

async function fieldsOf(word: Word, expander: Expander): Promise<readonly string[]> {
  const separators = expander.state.variables.get('IFS') ?? ' \t\n';
  const blank = `[${separators.replaceAll(/\S/g, '')}]`;
  const separator = new RegExp(`(${blank}*[${literally(separators.replaceAll(/\s/g, ''))}]${blank}*|${blank}+)`);
  const fields: string[] = [];
  let field: string | null = null;
  for (const { kind, text } of await piecesOf(word, expander))
    for (const [i, part] of (kind === 'expanded' ? text.split(separator) : [text]).entries())
      if (i % 2 === 1) {
        if (field !== null || part.trim() !== '') fields.push(field ?? '');
        field = null;
      } else if (part !== '' || kind === 'quoted') field = (field ?? '') + part;
  return field === null ? fields : [...fields, field];
}

/** Expands a word without splitting it, as in an assignment. */
export async function expandText(word: Word, expander: Expander): Promise<string> {
  return textOf(await piecesOf(word, expander));
}

export async function expandHereDocument({ body, delimiter }: HereDoc, expander: Expander): Promise<string> {
  if (delimiter?.quoted === true) return body.text;
  return body.parts === undefined
    ? body.text.replaceAll(/\\(?:([$`\\])|\n)/g, '$1')
    : textOf(await expandParts(body.parts, expander));
}

function textOf(pieces: readonly Piece[]): string {
  return pieces.map(({ text }) => text).join('');
}

async function piecesOf(word: Word, expander: Expander): Promise<readonly Piece[]> {
  const pieces = await expandParts(
    word.parts ?? [{ ...word, type: 'Literal', text: word.text, value: word.value }],
    expander,
  );
  if (!/^~(\/|$)/.test(word.text)) return pieces;
  return pieces.with(0, {
    kind: 'quoted',
    text: (expander.state.variables.get('HOME') ?? HOME) + textOf(pieces.slice(0, 1)).slice(1),
  });
}

async function expandParts(parts: readonly WordPart[], expander: Expander): Promise<readonly Piece[]> {
  const pieces: Piece[] = [];
  let length = 0;
  for (const part of parts)
    for (const piece of await expandPart(part, expander)) {
      limitLength('a word', (length += piece.text.length));
      pieces.push(piece);
    }
  return pieces;
}

async function expandPart(part: WordPart, expander: Expander): Promise<readonly Piece[]> {
  switch (part.type) {
    case 'Literal':
      return [{ kind: part.text === part.value ? 'literal' : 'quoted', text: part.value }];
    case 'SingleQuoted':
    case 'AnsiCQuoted':
      return [{ kind: 'quoted', text: part.value }];
    case 'DoubleQuoted':
    case 'LocaleString':
      return [{ kind: 'quoted', text: textOf(await expandParts(part.parts, expander)) }];
    case 'Glob':
    case 'BraceExpansion': {
      const inner = part.parts === undefined ? null : textOf(await expandParts(part.parts, expander));
      return [
        { kind: 'literal', text: inner === null ? part.text : part.text.charAt(0) + inner + part.text.slice(-1) },
      ];
    }
    case 'SimpleExpansion':
      return expanded(valueOf(part.text.slice(1), expander.state));
    case 'ParameterExpansion':
      return expandParameter(part, expander);
    case 'CommandExpansion':
      return expanded(
        part.script === undefined ? '' : (await expander.capture(part.script)).replace(/(?<!\n)\n+$/, ''),
      );
    case 'ArithmeticExpansion':
      return expanded(String(await calculate(part.expression, part.text, expander)));
    default:
      throw new ShellError(`${part.text} is not supported`);
  }
}

function expanded(text: string): readonly Piece[] {
  return [{ kind: 'expanded', text }];
}

function valueOf(name: string, { variables, options, status }: ShellState): string {
  const value = name === '?' ? String(status) : variables.get(name);
  if (value === undefined && /^(\W|RANDOM)$/.test(name)) throw new ShellError(`$${name} is not supported`);
  if (value === undefined && options.has('nounset')) throw new ShellError(`${name}: parameter not set`);
  return value ?? '';
}

async function expandParameter(part: ParameterExpansionPart, expander: Expander): Promise<readonly Piece[]> {
  const { parameter, operation, prefix, index } = part;
  const { state } = expander;
  if (
    parameter === '' ||
    prefix === '!' ||
    index !== undefined ||
    (operation !== undefined && operation.type !== 'Default' && operation.type !== 'Remove')
  )
    throw new ShellError(`${part.text} is not supported, because it is not a POSIX expansion`);
  if (operation === undefined)
    return expanded(prefix === '#' ? String(valueOf(parameter, state).length) : valueOf(parameter, state));
  const { operator, operand } = operation;
  if (operation.type === 'Remove') {
    const pattern = (await piecesOf(operand, expander)).map(({ kind, text }) =>
      kind === 'quoted' ? literally(text) : text,
    );
    return expanded(withoutMatch(valueOf(parameter, state), compileGlob(pattern.join('')), operator));
  }
  const value = state.variables.get(parameter);
  const isSet = value !== undefined && (value !== '' || !operator.startsWith(':'));
  if (isSet !== operator.endsWith('+')) return expanded(value ?? '');
  const pieces = await piecesOf(operand, expander);
  if (operator.endsWith('?')) throw new ShellError(`${parameter}: ${textOf(pieces) || 'parameter not set or null'}`);
  if (operator.endsWith('=')) state.variables.set(parameter, textOf(pieces));
  return pieces.flatMap((piece) => (piece.kind === 'literal' ? expanded(piece.text) : piece));
}

/** Removes the shortest prefix (`#`) or suffix (`%`) that matches, or the longest if the operator is doubled. */
function withoutMatch(value: string, pattern: RegExp, operator: string): string {
  for (let i = 0; i <= value.length; i++) {
    const at = operator === '#' || operator === '%%' ? i : value.length - i;
    const [start, end] = [value.slice(0, at), value.slice(at)];
    if (pattern.test(operator.startsWith('#') ? start : end)) return operator.startsWith('#') ? end : start;
  }
  return value;
}

async function calculate(node: ArithmeticExpression | undefined, source: string, expander: Expander): Promise<bigint> {
  if (node?.type === 'ArithmeticGroup') return calculate(node.expression, source, expander);
  if (node?.type === 'ArithmeticUnary' && node.operator === '-')
    return -(await calculate(node.operand, source, expander));
  if (node?.type === 'ArithmeticWord' || node?.type === 'ArithmeticCommandExpansion') {
    const parts =
      node.type === 'ArithmeticWord'
        ? node.parts
        : [{ ...node, script: node.script, type: 'CommandExpansion' as const }];
    const word = parts === undefined && 'value' in node ? node.value : textOf(await expandParts(parts ?? [], expander));
    const name = /^(?:\$\{?)?([a-z_]\w*)\}?$/i.exec(word)?.[1];
    const text = (name === undefined ? word : valueOf(name, expander.state)).trim();
    if (/^(0?|-?[1-9]\d{0,18})$/.test(text)) return BigInt(text);
    throw new ShellError(`${source}: ${text} is not a decimal integer`);
  }
  const operate = node?.type === 'ArithmeticBinary' ? OPERATORS[node.operator] : undefined;
  if (node?.type !== 'ArithmeticBinary' || operate === undefined)
    throw new ShellError(`${source}: only +, -, *, / and % are supported`);
  const [left, right] = [await calculate(node.left, source, expander), await calculate(node.right, source, expander)];
  if (right === 0n && '/%'.includes(node.operator)) throw new ShellError(`${source}: division by zero`);
  return BigInt.asIntN(64, operate(left, right));
}
