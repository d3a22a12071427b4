import MiniSearch from 'minisearch';
import { required } from '../../engine/kernel/assert.ts';
import { LANGUAGES } from '../../engine/kernel/language.ts';
import { knownErrorsIn, looksLikeError, withoutStackFrames } from '../../lessons/course/pasted-errors.ts';
import { loadPanelStrings, loadStrings, stringsOf, withPanelStrings } from '../i18n/dictionary.ts';
import { searchItems, type SearchItem } from './search-items.ts';
import { searchTokens } from './search-tokens.ts';

interface SearchResult {
  readonly items: readonly SearchItem[];
  /** Whether the query is an error message that nothing explains. The items are then only the configs that it names. */
  readonly isUnknownError: boolean;
}

export type Search = (query: string) => SearchResult;

const MAX_RESULTS = 8;
const MAX_ERRORS = 3;
/** A paste is searched for known errors up to the first length, and for words up to the second. */
const MAX_PASTE_CHARS = 100_000;
const MAX_QUERY_CHARS = 400;
const MAX_MISSPELLED_CHARS = 40;
/** Results below this share of the best score only have a common word in common with the query. */
const MIN_SCORE_SHARE = 0.12;
/** Short entries score high on one word, but a question is better answered by a lesson. */
const WEIGHTS: Partial<Record<SearchItem['kind'], number>> = { lesson: 1.3, config: 0.5, error: 0.6, scenario: 0.8 };

let loading: Promise<Search> | undefined;

/** Returns the search over the course in all languages. The first call builds its index. */
export function loadSearch(): Promise<Search> {
  loading ??= createSearch();
  return loading;
}

async function createSearch(): Promise<Search> {
  await loadPanelStrings();
  await Promise.all(LANGUAGES.map(loadStrings));
  const items = searchItems((language) => withPanelStrings(required(stringsOf(language), 'loaded strings')));
  const byId = new Map(items.map((item) => [item.id, item]));
  const names = items.map((item) => ({ id: item.id, keys: namesOf(item).map(keyOf) }));
  const index = new MiniSearch<SearchItem>({
    fields: ['heading', 'keywords', 'body'],
    tokenize: searchTokens,
    searchOptions: {
      boost: { heading: 4, keywords: 2 },
      boostTerm: (term) => (term.includes('.') ? 4 : 1),
      boostDocument: (id: string) => WEIGHTS[required(byId.get(id), 'an indexed item').kind] ?? 1,
      prefix: (term, i, terms) => (i === terms.length - 1 && term.length > 1) || term.includes('.'),
      fuzzy: ({ length }) => (length > 5 && length < MAX_MISSPELLED_CHARS ? 1 : false),
    },
  });
  // Indexing in chunks keeps the field responsive.
  await index.addAllAsync(items, { chunkSize: 25 });
  /** Returns whether a query is an error message. A text that the course has is not, nor in doubt one whose words it has. */
  const isError = (paste: string, text: string): boolean => {
    const verdict = looksLikeError(paste.trim());
    if (verdict === 'no' || items.some((item) => isQuotedBy(item, text))) return false;
    return verdict === 'yes' || index.search(text, { combineWith: 'AND', fuzzy: false }).length === 0;
  };
  const idsByWords = (text: string): readonly string[] => {
    const ranked = index.search(text);
    const minScore = (ranked[0]?.score ?? 0) * MIN_SCORE_SHARE;
    return ranked.filter(({ score }) => score >= minScore).map(({ id }) => String(id));
  };
  return (query) => {
    const paste = query.slice(0, MAX_PASTE_CHARS).normalize('NFKC');
    const message = withoutStackFrames(paste);
    const text = withoutPackages(message).slice(0, MAX_QUERY_CHARS).trim();
    const explanations = [...errorIds(items, message), ...lessonIdsByLogPhrase(items, message)];
    const isUnknownError = explanations.length === 0 && isError(paste, text);
    const key = keyOf(text);
    const ids = new Set([
      ...explanations,
      ...configIds(items, text),
      // The other words of an error's message would only add unrelated results.
      ...(isUnknownError ? [] : names.filter(({ keys }) => key !== '' && keys.includes(key)).map(({ id }) => id)),
      ...(isUnknownError || explanations.length > 0 ? [] : idsByWords(text)),
    ]);
    return { items: [...ids].flatMap((id) => byId.get(id) ?? []).slice(0, MAX_RESULTS), isUnknownError };
  };
}

function withoutPackages(text: string): string {
  return text.replaceAll(/\b(?:org|java|com)\.(?:[a-z]+\.)+/g, ' ').replaceAll(/\s+/g, ' ');
}

function isQuotedBy({ heading, keywords, body }: SearchItem, text: string): boolean {
  return text !== '' && [heading, keywords, body].some((field) => field?.includes(text));
}

/** Returns the known errors in a text, each followed by its lessons and a config that explains it. */
function errorIds(items: readonly SearchItem[], text: string): readonly string[] {
  return knownErrorsIn(text)
    .slice(0, MAX_ERRORS)
    .flatMap(({ name, lessonIds, en }) => [
      `error:${name}`,
      ...lessonIds.map((id) => `lesson:${id}`),
      ...configIds(items, en).slice(0, 1),
    ]);
}

function lessonIdsByLogPhrase(items: readonly SearchItem[], text: string): readonly string[] {
  return items.filter(({ logPhrases = [] }) => logPhrases.some((phrase) => text.includes(phrase))).map(({ id }) => id);
}

/** Returns the configs that a text mentions, also as environment variables. */
function configIds(items: readonly SearchItem[], text: string): readonly string[] {
  const dotted = text
    .toLowerCase()
    .replaceAll(/\bkafka_(?:cfg_)?/g, '')
    .replaceAll(/[_-]/g, '.');
  const mentioned = new Set(dotted.match(/[a-z]+(?:\.[a-z]+)+/g));
  return items
    .filter(({ kind, name }) => kind === 'config' && (mentioned.has(name.en) || name.en === dotted.trim()))
    .map(({ id }) => id);
}

/** Returns an item's names. A term may have several, as in "ISR, the in-sync replicas". */
function namesOf({ kind, name }: SearchItem): readonly string[] {
  return LANGUAGES.flatMap((language) => (kind === 'term' ? name[language].split(/[(),]/) : name[language]));
}

function keyOf(name: string): string {
  return searchTokens(name).join(' ');
}
