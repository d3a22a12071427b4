import { existsSync, readFileSync } from 'node:fs';
import { afterEach, expect, test, vi } from 'vitest';
import { LANGUAGES } from '../../engine/kernel/language.ts';
import { loadStrings } from '../i18n/dictionary.ts';
import { opensFirstScreen, stillPath } from './first-screen-still.ts';

afterEach(() => void vi.unstubAllGlobals());

const NO_RUNS = { databases: () => Promise.resolve([{ name: 'another site' }]) };

test.each([
  ['a first visit', '/?lang=ko&theme=dark', {}, NO_RUNS, true],
  ['a browser that blocks storage', '/', {}, { databases: () => Promise.reject(new DOMException('blocked')) }, true],
  ['a link', '/#/1/first-look', {}, NO_RUNS, false],
  ['an embed', '/?embed', {}, NO_RUNS, false],
  ['the handout', '/?handout', {}, NO_RUNS, false],
  ['ZooKeeper mode', '/', { mode: 'zookeeper' }, NO_RUNS, false],
  ['the Cluster level', '/', { level: 'detailed' }, NO_RUNS, false],
  ['projector mode', '/', { projector: true }, NO_RUNS, false],
  ['a stored run', '/', {}, { databases: () => Promise.resolve([{ name: 'highwater-runs' }]) }, false],
  ['a browser that cannot list its databases', '/', {}, {}, false],
] as const)('decides whether the still is true for %s', async (_, address, preferences, storage, expected) => {
  vi.stubGlobal('indexedDB', storage);
  const url = new URL(address, 'http://localhost');
  expect(await opensFirstScreen(url, { language: 'en', theme: 'light', ...preferences })).toBe(expected);
});

test.each(LANGUAGES)('the loading screen has the headline, the article and the stills in %s', async (language) => {
  const html = readFileSync('index.html', 'utf8');
  expect(html).toContain(`<span lang="${language}">${(await loadStrings(language)).narrator.welcome.headline}</span>`);
  const article = `${language === 'en' ? '' : `${language}/`}learn/replication`;
  const title = /^# (.*?)\r?$/m.exec(readFileSync(`docs/${article}.md`, 'utf8'))?.[1];
  expect(html).toContain(`<a href="help/${article}.html">${title}</a>`);
  for (const layout of ['wide', 'phone'] as const)
    for (const theme of ['light', 'dark'] as const)
      expect(existsSync(`public/${stillPath(layout, { language, theme })}`)).toBe(true);
});
