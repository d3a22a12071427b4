import MiniSearch from 'minisearch';
import { required } from '../../engine/kernel/assert.ts';
import { LANGUAGES } from '../../engine/kernel/language.ts';
import { COMMON_ERRORS } from '../../lessons/course/common-errors.ts';
import { loadPanelStrings, loadStrings, stringsOf, withPanelStrings } from '../i18n/dictionary.ts';
import { searchItems, type SearchItem } from './search-items.ts';
import { searchTokens } from './search-tokens.ts';

type Search = (query: string) => readonly SearchItem[];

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
  return (query) => {
    const paste = query.slice(0, MAX_PASTE_CHARS).normalize('NFKC');
    const text = withoutJavaNoise(paste).slice(0, MAX_QUERY_CHARS);
    const errors = errorIds(items, paste);
    // The other words of a known error's message would only add unrelated results.
    const ranked = errors.length > 0 ? [] : index.search(text);
    const minScore = (ranked[0]?.score ?? 0) * MIN_SCORE_SHARE;
    const key = keyOf(text);
    const ids = new Set([
      ...errors,
      ...configIds(items, text),
      ...names.filter(({ keys }) => key !== '' && keys.includes(key)).map(({ id }) => id),
      ...ranked.filter(({ score }) => score >= minScore).map(({ id }) => String(id)),
    ]);
    return [...ids].flatMap((id) => byId.get(id) ?? []).slice(0, MAX_RESULTS);
  };
}

/** Removes stack frames and package names. */
function withoutJavaNoise(text: string): string {
  return text
    .replaceAll(/\bat [\w.$/<>]{1,200}\([^)]{0,100}\)|\b(?:org|java|com)\.(?:[a-z]+\.)+/g, ' ')
    .replaceAll(/\s+/g, ' ');
}

/** Returns the known errors in a text, each followed by its lessons and a config that explains it. */
function errorIds(items: readonly SearchItem[], text: string): readonly string[] {
  const letters = text.toLowerCase().replaceAll(/[^a-z]/g, '');
  return COMMON_ERRORS.filter((error) => error.letters.test(letters))
    .slice(0, MAX_ERRORS)
    .flatMap(({ name, lessonIds, en }) => [
      `error:${name}`,
      ...lessonIds.map((id) => `lesson:${id}`),
      ...configIds(items, en).slice(0, 1),
    ]);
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
