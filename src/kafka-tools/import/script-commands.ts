import { parse, type Command, type For, type Word, type WordPart } from 'unbash';
import { interpolate, type Variables } from './variables.ts';

const MAX_NESTING = 3;
/** A loop is unrolled only if that gives at most this much text. */
const MAX_UNROLLED_CHARS = 100_000;

type Commands = readonly (readonly string[])[];

interface Scope {
  /** Null outside a shell: Compose splits a command into words, and expands nothing. */
  readonly variables: Variables | null;
  readonly environment: Variables;
  readonly depth: number;
  readonly isInLoop: boolean;
}

/** Returns the words of each simple command that a container runs, also within `sh -c`. Nothing is executed. */
export function scriptCommands(command: string, environment: Variables): Commands {
  return commandsOf(parse(command), { variables: null, environment, depth: 0, isInLoop: false });
}

function commandsOf(node: unknown, scope: Scope): Commands {
  if (typeof node !== 'object' || node === null) return [];
  const type = 'type' in node ? node.type : undefined;
  if (type === 'Command') return simpleCommand(node as Command, scope);
  return type === 'For'
    ? unrolled(node as For, scope)
    : Object.values(node).flatMap((child) => commandsOf(child, scope));
}

function simpleCommand({ name, args, redirects }: Command, scope: Scope): Commands {
  const words = [name?.value ?? '', ...args.map((word) => (word.type === 'Word' ? expanded(word, scope) : word.text))];
  const flag = words.findIndex((word) => /^-[a-z]{0,4}c[a-z]?$/.test(word));
  const isShell =
    flag === 0 || (flag > 0 && words.slice(0, flag).some((word) => /(?:^|\/)(?:ba|da|a|z)?sh$/.test(word)));
  if (isShell && scope.depth < MAX_NESTING)
    return commandsOf(parse(words.slice(flag + 1).join(' ')), {
      ...scope,
      variables: scope.environment,
      depth: scope.depth + 1,
    });
  return [[...words, ...redirects.flatMap((one) => (one.type === 'HereDoc' ? one.body.text.split('\n') : []))]];
}

function unrolled({ name, wordlist = [], body }: For, scope: Scope): Commands {
  const values = wordlist.flatMap((word) => expanded(word, scope).split(/\s+/));
  if (
    scope.isInLoop ||
    values.some((value) => !/^[\w.-]+$/.test(value)) ||
    values.length * (body.end - body.pos) > MAX_UNROLLED_CHARS
  )
    return commandsOf(body, scope);
  return values.flatMap((value) =>
    commandsOf(body, { ...scope, variables: new Map(scope.environment).set(name.value, value), isInLoop: true }),
  );
}

function expanded({ value, parts }: Word, { variables }: Scope): string {
  if (variables === null || parts === undefined) return value;
  const textOf = (part: WordPart): string => {
    if (part.type === 'DoubleQuoted') return part.parts.map(textOf).join('');
    if (part.type === 'SimpleExpansion' || part.type === 'ParameterExpansion')
      return interpolate(part.text, variables, 'compose');
    return 'value' in part ? part.value : part.text;
  };
  return parts.map(textOf).join('');
}
