import { readdirSync, readFileSync, existsSync } from 'node:fs';
import { posix } from 'node:path';
import { describe, expect, test } from 'vitest';
import { LANGUAGES } from '../engine/kernel/language.ts';
import { HELP_PAGES, helpUrl } from '../ui/components/HelpLink.tsx';
import { buildManual } from './build-manual.ts';
import { renderMarkdown } from './render-markdown.ts';

const SITE = 'https://example.org/any/folder/';
const files = buildManual('docs', { script: 'old-browser.js', styles: [] });
const pages = [...files.keys()].filter((path) => path.endsWith('.html'));
const htmlOf = (path: string) => String(files.get(path));
const all = (text: string, pattern: RegExp) => [...text.matchAll(pattern)].map(([, found = '']) => found);
const urlsIn = (path: string, attribute: string) =>
  all(htmlOf(path), new RegExp(` ${attribute}="(.*?)"`, 'g')).map((address) =>
    decodeURI(new URL(address, SITE + path).href),
  );
const markdownIn = (folder: string) =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.md'))
    .map((path) => `${folder}/${path.replaceAll('\\', '/')}`);

test('every link of the built manual leads to a file of the same site, in any folder', () => {
  const isMissing = (url: string) => {
    const path = url.replace(SITE, '').replace(/[?#].*/, '');
    return !files.has(path) && !existsSync(`public/${path}`);
  };
  const own = pages.flatMap((path) => urlsIn(path, 'href')).filter((url) => /example\.org|localhost/.test(url));
  expect(own.length).toBeGreaterThan(1000);
  expect(own.filter(isMissing)).toEqual([]);
  expect(pages.flatMap((path) => urlsIn(path, 'src')).filter(isMissing)).toEqual([]);
});

test('every relative link in a Markdown file leads to a file and a heading that exist', () => {
  const sources = ['README.md', 'README.ko.md', 'CONTRIBUTING.md', ...['docs', 'e2e', 'src'].flatMap(markdownIn)];
  const broken = sources.flatMap((source) =>
    all(readFileSync(source, 'utf8').replaceAll(/```[^]*?```|`.*?`/g, ''), /\]\((?![a-z]+:)(\S+?)\)/g).flatMap(
      (address) => {
        const [path = '', anchor] = address.split('#');
        const target = path === '' ? source : posix.join(posix.dirname(source), path);
        const exists =
          existsSync(target) &&
          (anchor === undefined ||
            renderMarkdown(target, readFileSync(target, 'utf8')).html.includes(` id="${anchor}"`));
        return exists ? [] : `${source}: ${address}`;
      },
    ),
  );
  expect(broken).toEqual([]);
});

test('every page is in the navigation, and every picture is on a page', () => {
  const listed = LANGUAGES.flatMap((language) => urlsIn(helpUrl('index', language), 'href'));
  const used = new Set([...listed, ...pages.flatMap((path) => urlsIn(path, 'src'))]);
  expect([...files.keys()].filter((path) => !used.has(SITE + path))).toEqual([]);
});

test('every Help link of the page has a page in each language', () => {
  const paths = LANGUAGES.flatMap((language) => HELP_PAGES.map((page) => helpUrl(page, language)));
  expect(paths.filter((path) => !files.has(path))).toEqual([]);
});

test('the Korean guides have the headings, pictures, tables and examples of the English ones', () => {
  const outline = (path: string) => all(htmlOf(path), /<(h\d|img|tr|pre)\b/g);
  const guides = pages.filter((path) => /^help\/(learn|teach)\//.test(path));
  expect(guides.length).toBeGreaterThan(10);
  for (const path of guides) expect(outline(path.replace('help/', 'help/ko/')), path).toEqual(outline(path));
});

test('no page shows Markdown that was not rendered', () => {
  const leftovers = pages.flatMap((path) =>
    all(htmlOf(path).replaceAll(/<code[^]*?<\/code>/g, ''), /(.{0,20}(?:\*\*|`|\]\(|&lt;!--|<s>).{0,20})/g).map(
      (text) => `${path}: ${text}`,
    ),
  );
  expect(leftovers).toEqual([]);
});

describe('renderMarkdown', () => {
  test.each([
    ['[a](../../reference/cli.md#run)', '<a href="../../reference/cli.html#run">'],
    ['[a](../README.md)', '<a href="../index.html">'],
    ['[a](../../../public/lesson.schema.json)', '<a href="../../../lesson.schema.json">'],
    ['[a](../../../src/main.ts)', '<a title="src/main.ts">'],
    [
      '[a](http://localhost:4173/#/1/x?do=1s:start(b1))',
      '<a href="../../../?lang=ko#/1/x?do=1s:start(b1)" target="_blank">',
    ],
    ['<script>', '&lt;script&gt;'],
  ])('renders %s as %s', (text, html) => {
    expect(renderMarkdown('ko/learn/page.md', `\uFEFF# Title\r\n\r\n${text}`).html).toContain(html);
  });

  test('names a file that has no title', () => {
    expect(() => renderMarkdown('learn/page.md', 'Text')).toThrow('docs/learn/page.md must start with a title');
  });
});
