import MiniSearch from 'minisearch';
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

/** Indexes the pages themselves, which are cached for offline use. A built index would double the manual's size. */
export async function loadSearch(urls: readonly string[]): Promise<Search> {
  const passages = (await Promise.all(urls.map(fetchPassages))).flat();
  const index = new MiniSearch<Passage>({
    fields: ['page', 'heading', 'text'],
    tokenize: searchTokens,
    searchOptions: {
      boost: { heading: 4, page: 1.5 },
      prefix: true,
      weights: { prefix: 0.1, fuzzy: 0.1 },
      fuzzy: ({ length }) => (length > 5 ? 1 : false),
    },
  });
  await index.addAllAsync(passages, { chunkSize: 50 });
  return (query) => {
    const typed = query.slice(0, MAX_QUERY_CHARS).normalize('NFKC');
    const withAllWords = index.search(typed, { combineWith: 'AND' });
    return (withAllWords.length > 0 ? withAllWords : index.search(typed))
      .slice(0, MAX_RESULTS)
      .flatMap(({ id, terms }) =>
        passages
          .filter((passage) => passage.id === id)
          .map((passage) => ({ ...passage, text: excerptOf(passage.text, terms) })),
      );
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
