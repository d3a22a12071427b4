import { catalog, inEachLanguage, localize, type LocalizedText } from '../../engine/kernel/language.ts';
import { PROBLEM_WORDS } from '../../projection/network/problem-words.ts';
import type { ImportNote, NoteKind } from './import-notes.ts';
import { startWordsEn } from './start-words-en.ts';
import { startWordsKo } from './start-words-ko.ts';
import { UNSET } from './variables.ts';

const WORDS = catalog({ en: startWordsEn, ko: startWordsKo });
const MAX_CHARS = 1500;

/**
 * What a problem means for the connection check. A `fixable` one is in a broker's listeners, so a run shows it and a
 * suggested fix can remove it. With an `undecided` one, some clients may still connect.
 */
export type ConnectionEffect = 'broken' | 'fixable' | 'undecided';

/** A reason why servers do not start, why they form no cluster, or why that is not known. */
export interface StartProblem {
  readonly kind: 'stops' | 'noCluster' | 'unknown';
  /** It is empty if the configs name no node. */
  readonly servers: readonly string[];
  readonly reason: LocalizedText;
  readonly connections: ConnectionEffect;
}

/** Returns one of the sentences about the start of servers in every language. */
export function startText(select: (words: typeof startWordsEn) => string): LocalizedText {
  return localize(WORDS, (words) => select(words).replaceAll(UNSET, '…').slice(0, MAX_CHARS));
}

/** Returns Kafka's own message for an exception, without the name of its class. */
export function kafkaError(message: string): LocalizedText {
  const problem = { kind: 'startFailed', brokerId: null, message } as const;
  return localize(PROBLEM_WORDS, (words) => `${words.cause(problem).slice(0, MAX_CHARS)}.`);
}

export function stops(server: string, reason: LocalizedText): StartProblem {
  return { kind: 'stops', servers: server === '' ? [] : [server], reason, connections: 'broken' };
}

export function noCluster(servers: readonly { readonly name: string }[], reason: LocalizedText): StartProblem {
  return { kind: 'noCluster', servers: namesOf(servers), reason, connections: 'broken' };
}

export function unknown(servers: readonly { readonly name: string }[], reason: LocalizedText): StartProblem {
  return { kind: 'unknown', servers: namesOf(servers), reason, connections: 'undecided' };
}

/** Returns a failure as unknown, because a command or an image of the user's own may remove it. */
export function unlessCustomized(problem: StartProblem): StartProblem {
  const reason = inEachLanguage((language) => `${problem.reason[language]} ${WORDS[language].customized}`);
  return problem.kind === 'unknown' ? problem : { ...problem, kind: 'unknown', reason, connections: 'undecided' };
}

/** Merges the problems that have the same reason. */
export function groupedProblems(problems: readonly StartProblem[]): readonly StartProblem[] {
  const groups = new Map<string, StartProblem>();
  for (const problem of problems) {
    const key = `${problem.kind} ${problem.reason.en}`;
    const earlier = groups.get(key) ?? { ...problem, servers: [] };
    groups.set(key, { ...earlier, servers: [...earlier.servers, ...problem.servers] });
  }
  return [...groups.values()];
}

export function noteOfProblem({ kind, servers, reason }: StartProblem): ImportNote {
  const text = inEachLanguage((language) => `${WORDS[language].problems[kind](servers)} ${reason[language]}`);
  return { type: 'sentence', kind: kind === 'unknown' ? 'unread' : 'broken', text };
}

export function startNote(kind: NoteKind, select: (words: typeof startWordsEn) => string): ImportNote {
  return { type: 'sentence', kind, text: startText(select) };
}

function namesOf(servers: readonly { readonly name: string }[]): readonly string[] {
  return servers.map(({ name }) => name).filter((name) => name !== '');
}

/** Returns each key that several items have, with those items. */
export function groupsOf<Item>(
  items: readonly Item[],
  keysOf: (item: Item) => readonly string[],
): readonly (readonly [string, readonly Item[]])[] {
  const groups = new Map<string, Item[]>();
  for (const item of items) for (const key of keysOf(item)) groups.set(key, [...(groups.get(key) ?? []), item]);
  return [...groups].filter(([, group]) => group.length > 1);
}
