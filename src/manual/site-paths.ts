import { posix } from 'node:path';
import { languageOfTag, type Language } from '../engine/kernel/language.ts';

/** The address of `npm start`. A link to it works where the Markdown is read, and leads to the manual's own site once it is built. */
export const LOCAL_SITE = 'http://localhost:4173/';

/** Returns where the site has a file of the repository, or null if it does not. The source is relative to `docs/`. */
export function sitePathOf(source: string): string | null {
  if (source.startsWith('../public/')) return source.slice('../public/'.length);
  return source.startsWith('../') ? null : helpPathOf(source);
}

export function helpPathOf(source: string): string {
  return `help/${source.replace(/README\.md$/, 'index.md').replace(/\.md$/, '.html')}`;
}

/** Returns the URL of a path of the site, relative to the page that is built from `source`. */
export function urlFrom(source: string, sitePath: string): string {
  return posix.relative(posix.dirname(`/${helpPathOf(source)}`), `/${sitePath}`) + (sitePath === '' ? '/' : '');
}

/** A translation is in a folder with the code of its language. */
export function languageOfSource(source: string): Language {
  return languageOfTag(source.split('/')[0] ?? '');
}

export function translationOf(source: string, language: Language): string {
  const english = languageOfSource(source) === 'en' ? source : source.slice(source.indexOf('/') + 1);
  return language === 'en' ? english : `${language}/${english}`;
}

/** Makes a link into the product relative. A translated page chooses its language, but the English ones serve all readers. */
export function productUrl(source: string, address: string = LOCAL_SITE): string {
  const url = new URL(address);
  const language = languageOfSource(source);
  if (language !== 'en') url.searchParams.set('lang', language);
  return urlFrom(source, '') + url.href.slice(LOCAL_SITE.length);
}
