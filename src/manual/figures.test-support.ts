import { readFileSync } from 'node:fs';

/** The articles in `docs/learn/`, and the prefix of their pictures' names. */
export const ARTICLES = { replication: 'replication', 'why-kafka-is-fast': 'fast' } as const;
export type Article = keyof typeof ARTICLES;

export function articleText(article: Article, language: string): string {
  return readFileSync(`docs/${language === 'en' ? '' : `${language}/`}learn/${article}.md`, 'utf8');
}

/** Returns the address of each figure of an article, by the name of its picture without the prefix. */
export function figuresOf(article: Article, language: string): ReadonlyMap<string, URL> {
  const figure = new RegExp(`/${ARTICLES[article]}-([a-z-]+)-${language}\\.webp\\)\\]\\((.*)\\)`, 'g');
  return new Map(
    [...articleText(article, language).matchAll(figure)].map(([, name = '', address = '']) => [name, new URL(address)]),
  );
}
