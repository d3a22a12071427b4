import { parse, type AndOr, type Assignment, type Command, type For, type Word, type WordPart } from 'unbash';
import { interpolate, UNSET, type Variables } from './variables.ts';

const MAX_NESTING = 3;
/** A loop is unrolled only if that gives at most this much text. */
const MAX_UNROLLED_CHARS = 100_000;
/** The statements whose parts may run any number of times. */
const CONDITIONAL = new Set(['If', 'Case', 'While', 'ArithmeticFor']);
/** Among a scope's variables, this name means that any other variable may have a value too, so no default applies. */
const OTHERS = '*';

export type Commands = readonly (readonly string[])[];

interface Scope {
  /** Null outside a shell: Compose splits a command into words, and expands nothing. */
  readonly variables: Map<string, string> | null;
  readonly environment: Variables;
  readonly depth: number;
  readonly isInLoop: boolean;
  /** Whether an assignment here may or may not have happened by the time that its variable is used. */
  readonly isConditional: boolean;
}

/** Returns the words of each simple command that a container runs, also within `sh -c`. Nothing is executed. */
export function containerCommands(command: string, environment: Variables): Commands {
  return commandsOf(parse(command), { variables: null, environment, depth: 0, isInLoop: false, isConditional: false });
}

/** Returns the words of each simple command of a shell script. A value that is not certain contains `UNSET`. */
export function scriptCommands(script: string, environment: Variables): Commands {
  const variables = new Map(environment);
  const text = script
    .replace(/^\uFEFF/, '')
    .replaceAll(/\r\n?/g, '\n')
    .replaceAll(/\p{Zs}/gu, ' ');
  return commandsOf(parse(text), { variables, environment, depth: 0, isInLoop: false, isConditional: false });
}

function commandsOf(node: unknown, scope: Scope): Commands {
  if (typeof node !== 'object' || node === null) return [];
  const type = 'type' in node ? String(node.type) : '';
  if (type === 'Command') return simpleCommand(node as Command, scope);
  if (type === 'For') return unrolled(node as For, scope);
  if (type === 'Function') return functionCommands(node, scope);
  const inner =
    CONDITIONAL.has(type) || (type === 'AndOr' && isCondition(node as AndOr))
      ? { ...scope, isConditional: true }
      : scope;
  return Object.values(node).flatMap((child) => commandsOf(child, inner));
}

/** A chain of `&&` is only a sequence, unless it starts with a test. */
function isCondition({ commands: [first], operators }: AndOr): boolean {
  const isTest = first?.type !== 'Command' || ['[', 'test', 'grep'].includes(first.name?.value ?? '');
  return isTest || operators.includes('||');
}

/** A function sees the variables of its call, which are not known where it is defined. */
function functionCommands(node: object, scope: Scope): Commands {
  const variables = new Map([[OTHERS, UNSET]]);
  const commands = Object.values(node).flatMap((child) => commandsOf(child, { ...scope, variables }));
  for (const name of variables.keys()) if (name !== OTHERS) scope.variables?.set(name, UNSET);
  return commands;
}

function simpleCommand({ name, prefix, args, redirects }: Command, scope: Scope): Commands {
  for (const one of [...(name === undefined ? prefix : []), ...args]) if (one.type === 'Assignment') assign(one, scope);
  if (name === undefined) return [];
  const words = [name, ...args].flatMap((word) => (word.type === 'Word' ? fieldsOf(word, scope) : [word.text]));
  if (words[0] === 'source' || words[0] === '.') scope.variables?.set(OTHERS, UNSET);
  if (words[0] === 'read') for (const variable of words.slice(1)) scope.variables?.set(variable, UNSET);
  const flag = words.findIndex((word) => /^-[a-z]{0,4}c[a-z]?$/.test(word));
  const isShell =
    flag === 0 || (flag > 0 && words.slice(0, flag).some((word) => /(?:^|\/)(?:ba|da|a|z)?sh$/.test(word)));
  if (isShell && scope.depth < MAX_NESTING)
    return commandsOf(parse(words.slice(flag + 1).join(' ')), {
      ...scope,
      variables: new Map(scope.environment),
      depth: scope.depth + 1,
    });
  return [[...words, ...redirects.flatMap((one) => (one.type === 'HereDoc' ? one.body.text.split('\n') : []))]];
}

/** An array is kept as its words with spaces between them, which is how a loop takes it. */
function assign({ name, value, append, index }: Assignment, scope: Scope): void {
  const texts = (value.type === 'Word' ? [value] : value.elements).map((word) => expanded(word, scope));
  const isCertain =
    !scope.isConditional &&
    append !== true &&
    index === undefined &&
    (value.type === 'Word' || !/\s/.test(texts.join('')));
  scope.variables?.set(name, isCertain ? texts.join(' ') : UNSET);
}

function unrolled({ name, wordlist = [], body }: For, scope: Scope): Commands {
  const values = wordlist.flatMap((word) => expanded(word, scope).split(/\s+/)).filter((value) => value !== '');
  const isKnown =
    !scope.isInLoop &&
    values.length > 0 &&
    values.every((value) => /^[\w.-]+$/.test(value)) &&
    values.length * (body.end - body.pos) <= MAX_UNROLLED_CHARS;
  const variables = scope.variables ?? new Map(scope.environment);
  return (isKnown ? values : [UNSET]).flatMap((value) =>
    commandsOf(body, { ...scope, variables: variables.set(name.value, value), isInLoop: true }),
  );
}

/** The shell splits an unquoted variable into several words, such as a tool with its options. */
function fieldsOf(word: Word, scope: Scope): readonly string[] {
  const text = expanded(word, scope);
  const isSplit = word.parts?.length === 1 && /^(?:\$|"\$\{\w+\[@]}"$)/.test(word.text) && scope.variables !== null;
  return isSplit ? text.split(/\s+/).filter((field) => field !== '') : [text];
}

function expanded({ value, parts }: Word, { variables }: Scope): string {
  if (variables === null || parts === undefined) return value;
  const textOf = (part: WordPart): string => {
    if (part.type === 'DoubleQuoted') return part.parts.map(textOf).join('');
    if (part.type === 'CommandExpansion') return UNSET;
    const isOpen = (name: string): boolean => /^\d/.test(name) || (variables.has(OTHERS) && !variables.has(name));
    if (part.type === 'ParameterExpansion' && isOpen(part.parameter)) return UNSET;
    if (part.type === 'SimpleExpansion' || part.type === 'ParameterExpansion')
      return interpolate(part.text.replace('[@]', ''), variables, 'compose');
    return 'value' in part ? part.value : part.text;
  };
  return parts.map(textOf).join('');
}
