// @vitest-environment dom
import { expect, test, vi } from 'vitest';
import { glossaryEn } from '../../ui/i18n/glossary-en.ts';
import { glossaryKo } from '../../ui/i18n/glossary-ko.ts';
import { buildManual } from '../build-manual.ts';
import { loadSearch, type Search } from './search-index.ts';

const SITE = 'https://example.org/learn/';
const files = buildManual('docs', { script: 'help.js', styles: [] });
/** Returns a page without its head, whose script and icon the test's browser would try to load. */
const bodyOf = (url: string): string => String(files.get(url.replace(SITE, ''))).replace(/<head>[^]*<\/head>/, '');
const english = await searchFrom(`${SITE}help/index.html`);
const korean = await searchFrom(`${SITE}help/ko/index.html`);

/** Returns the search over the pages in a page's navigation. */
async function searchFrom(url: string): Promise<Search> {
  const links = new DOMParser().parseFromString(bodyOf(url), 'text/html').querySelectorAll('nav a[href$=".html"]');
  vi.stubGlobal('fetch', (address: string) => Promise.resolve(new Response(bodyOf(address))));
  try {
    return await loadSearch([...links].map((link) => new URL(link.getAttribute('href') ?? '', url).href));
  } finally {
    vi.unstubAllGlobals();
  }
}

const partsFor = (search: Search, query: string): readonly (string | undefined)[] =>
  search(query).map(({ id }) => id.split('/').at(-2));

test.each(['page cache', 'high watermark', 'leader epoch', 'segment', 'batch', 'rewind'])(
  '"%s" finds a Learn page first',
  (query) => {
    expect(partsFor(english, query)[0]).toBe('learn');
  },
);

test.each([
  ['English', english, glossaryEn],
  ['Korean', korean, glossaryKo],
])('no %s glossary term finds a contributors’ page before a Learn page', (_, search, glossary) => {
  const terms = Object.values(glossary).map(({ name }) => name.replace(/ ?[(,].*/, ''));
  const inLearn = terms.filter((term) => partsFor(search, term).includes('learn'));
  const misplaced = inLearn.filter((term) => {
    const parts = partsFor(search, term);
    return parts.slice(0, parts.indexOf('learn')).includes('contribute');
  });
  expect(inLearn.length).toBeGreaterThan(30);
  expect(misplaced).toEqual([]);
});

test.each([
  ['architecture', 'contribute'],
  ['import rules', 'contribute'],
  ['planted bugs', 'contribute'],
  ['github pages', 'teach'],
  ['drill', 'check'],
  ['chaos', 'test'],
  ['lesson format', 'reference'],
])('"%s" still finds a page of %s first', (query, part) => {
  expect(partsFor(english, query)[0]).toBe(part);
});
