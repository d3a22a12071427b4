/**
 * Matches topic names against the regular expressions of KIP-848 subscriptions. Like Kafka's RE2/J, it simulates an
 * automaton, so no pattern can make it backtrack. `Simplified:` the only flag is a leading `(?i)`, and there are no
 * POSIX or Unicode classes or word boundaries.
 */

/** A state of the automaton. It consumes a character, asserts a position, or only leads to other states. */
interface State {
  readonly character?: RegExp;
  readonly anchor?: '^' | '$';
  readonly next: State[];
}

/** Builds the states of a part of the pattern, and returns the first. The last ones lead to `next`. */
type Fragment = (next: State) => State;

interface Parser {
  rest: string;
  readonly flags: string;
  stateCount: number;
}

const MAX_PATTERN_CHARS = 2000;
const MAX_REPEAT_COUNT = 1000;
const MAX_STATES = 10_000;
const GROUP_START = /^\((?:\?:|\?P?<\w+>)?/;
const CHARACTER = /^(?:\[\^?(?:\\.|[^\\\][])+\]|\\(?:[dDwWsSAz]|x[\da-fA-F]{2}|\W|_)|[^\\[()|*+?])/;
const ANCHORS: Readonly<Record<string, State['anchor']>> = { '^': '^', '\\A': '^', $: '$', '\\z': '$' };
const ATOM_ERRORS: Readonly<Record<string, string>> = { '[': 'missing closing ]', '\\': 'invalid escape sequence' };
const REPETITION = /^(?:([*+?])|\{(\d+)(,(\d+)?)?\})\??/;

/** Returns a function that tests whether a whole name matches, or null if the pattern is invalid or too large. */
export function compileTopicRegex(pattern: string): ((topic: string) => boolean) | null {
  const compiled = compile(pattern);
  return typeof compiled === 'string' ? null : compiled;
}

/** Returns what is wrong with a pattern, in the words of RE2/J where it has them, or null. */
export function topicRegexError(pattern: string): string | null {
  const compiled = compile(pattern);
  return typeof compiled === 'string' ? compiled : null;
}

function compile(pattern: string): ((topic: string) => boolean) | string {
  if (pattern.length > MAX_PATTERN_CHARS) return 'the pattern is too large';
  const parser = {
    rest: escapeQuoted(pattern).replace(/^\(\?i\)/, ''),
    flags: pattern.startsWith('(?i)') ? 'i' : '',
    stateCount: 0,
  };
  const accepting: State = { next: [] };
  try {
    const start = parseAlternatives(parser)(accepting);
    return parser.rest === '' ? (topic) => finalStates(start, topic).has(accepting) : 'unexpected )';
  } catch (error) {
    if (error instanceof SyntaxError) return error.message;
    throw error;
  }
}

/** Replaces each `\Q...\E`, as Java's Pattern.quote writes it, with escaped characters. */
function escapeQuoted(pattern: string): string {
  return pattern.replaceAll(
    /\\Q(.*?)(?:\\E|$)|\\./gs,
    (escape, quoted?: string) => quoted?.replaceAll(/\W/g, '\\$&') ?? escape,
  );
}

function take(parser: Parser, token: RegExp): RegExpExecArray | null {
  const match = token.exec(parser.rest);
  parser.rest = parser.rest.slice(match?.[0].length ?? 0);
  return match;
}

function newState(parser: Parser, state: State): State {
  parser.stateCount += 1;
  if (parser.stateCount > MAX_STATES) throw new SyntaxError('the pattern is too large');
  return state;
}

function parseAlternatives(parser: Parser): Fragment {
  const alternatives: Fragment[][] = [];
  do {
    const sequence: Fragment[] = [];
    while (!/^(?:[|)]|$)/.test(parser.rest)) sequence.push(parseRepetition(parser, parseAtom(parser)));
    alternatives.push(sequence);
  } while (take(parser, /^\|/) !== null);
  return (next) =>
    newState(parser, { next: alternatives.map((sequence) => sequence.reduceRight((rest, part) => part(rest), next)) });
}

function parseAtom(parser: Parser): Fragment {
  if (take(parser, GROUP_START) !== null) {
    const group = parseAlternatives(parser);
    if (take(parser, /^\)/) === null) throw new SyntaxError('missing closing )');
    return group;
  }
  const source = take(parser, CHARACTER)?.[0];
  if (source === undefined)
    throw new SyntaxError(ATOM_ERRORS[parser.rest.charAt(0)] ?? 'missing argument to repetition operator');
  const anchor = ANCHORS[source];
  const condition: Omit<State, 'next'> =
    anchor === undefined ? { character: new RegExp(source, parser.flags) } : { anchor };
  return (next) => newState(parser, { ...condition, next: [next] });
}

function parseRepetition(parser: Parser, atom: Fragment): Fragment {
  const match = take(parser, REPETITION);
  if (match === null) return atom;
  const [, symbol, lowest, range, highest] = match;
  const min = Number(lowest ?? symbol === '+');
  const max = symbol === '?' ? 1 : symbol === undefined && range === undefined ? min : Number(highest ?? Infinity);
  if (max < min || Number(highest ?? min) > MAX_REPEAT_COUNT) throw new SyntaxError('invalid repeat count');
  return (next) => {
    let first = newState(parser, { next: [next] });
    if (max === Infinity) first.next.push(atom(first));
    else for (let i = min; i < max; i++) first = newState(parser, { next: [atom(first), next] });
    for (let i = 0; i < min; i++) first = atom(first);
    return first;
  };
}

/** Returns the states that the automaton can be in after the whole text. */
function finalStates(start: State, text: string): Set<State> {
  let states = new Set([start]);
  for (let at = 0; ; at++) {
    const consumed = new Set<State>();
    // A set's iterator also visits the states that are added during the loop.
    for (const { character, anchor, next } of states) {
      const passes =
        character?.test(text.charAt(at)) ?? (anchor === undefined || at === (anchor === '^' ? 0 : text.length));
      if (passes) for (const state of next) (character === undefined ? states : consumed).add(state);
    }
    if (at === text.length) return states;
    states = consumed;
  }
}
