import MiniSearch from 'minisearch';
import { required } from '../../engine/kernel/assert.ts';
import { searchTokens } from '../../ui/course/search-tokens.ts';

/** A heading of the manual with the text below it. */
export interface Passage {
  /** The URL of the heading. */
  readonly id: string;
  readonly page: string;
  readonly heading: string;
  readonly text: string;
}

export type Search = (query: string) => readonly Passage[];

const MAX_RESULTS = 12;
const MAX_QUERY_CHARS = 200;
const EXCERPT_WORDS = 24;
/** Most readers are learners, and the contributors' pages use Kafka's words for other things. The keys are folders. */
const PART_WEIGHTS: Readonly<Record<string, number>> = { learn: 3, contribute: 0.25 };
/** A passage with "page cache" is about that, unlike one that has "page" and "cache" in different places. */
const PHRASE_WEIGHT = 3;

/** Indexes the pages themselves, which are cached for offline use. A built index would double the manual's size. */
export async function loadSearch(urls: readonly string[]): Promise<Search> {
  const passages = (await Promise.all(urls.map(fetchPassages))).flat();
  const byId = new Map(passages.map((passage) => [passage.id, passage]));
  const index = new MiniSearch<Passage>({
    fields: ['page', 'heading', 'text'],
    tokenize: searchTokens,
    searchOptions: {
      boost: { heading: 4, page: 1.5 },
      boostDocument: (id: string) => PART_WEIGHTS[new URL(id).pathname.split('/').at(-2) ?? ''] ?? 1,
      prefix: true,
      weights: { prefix: 0.1, fuzzy: 0.1 },
      fuzzy: ({ length }) => (length > 5 ? 1 : false),
    },
  });
  await index.addAllAsync(passages, { chunkSize: 50 });
  return (query) => {
    const typed = query.slice(0, MAX_QUERY_CHARS).normalize('NFKC');
    const withAllWords = index.search(typed, { combineWith: 'AND' });
    const phrase = typed.trim().toLowerCase();
    return (withAllWords.length > 0 ? withAllWords : index.search(typed))
      .map(({ id, terms, score }) => {
        const passage = required(byId.get(String(id)), 'an indexed passage');
        const hasPhrase = `${passage.page} ${passage.heading} ${passage.text}`
          .toLowerCase()
          .replaceAll(/\s+/g, ' ')
          .includes(phrase);
        return { passage, terms, score: hasPhrase ? score * PHRASE_WEIGHT : score };
      })
      .sort((a, b) => b.score - a.score)
      .slice(0, MAX_RESULTS)
      .map(({ passage, terms }) => ({ ...passage, text: excerptOf(passage.text, terms) }));
  };
}

async function fetchPassages(url: string): Promise<Passage[]> {
  const response = await fetch(url);
  if (!response.ok) throw new Error(`${url}: status ${response.status}`);
  const html = new DOMParser().parseFromString(await response.text(), 'text/html');
  const page = html.querySelector('h1')?.textContent ?? '';
  return [...html.querySelectorAll('article > [id]')].map((heading) => {
    let text = '';
    for (let block = heading.nextElementSibling; block?.id === ''; block = block.nextElementSibling)
      text += ` ${block.textContent}`;
    return { id: `${url}#${heading.id}`, page, heading: heading.textContent, text };
  });
}

/** Returns the words around the first one that matches the most terms. */
function excerptOf(text: string, terms: readonly string[]): string {
  const words = text.trim().split(/\s+/);
  const matches = words.map((word) => searchTokens(word).filter((token) => terms.includes(token)).length);
  const start = Math.max(0, matches.indexOf(Math.max(...matches)) - EXCERPT_WORDS / 4);
  const end = start + EXCERPT_WORDS;
  return `${start > 0 ? '… ' : ''}${words.slice(start, end).join(' ')}${end < words.length ? ' …' : ''}`;
}
