import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { layOutPage, type ManualAssets } from './page-layout.ts';
import { renderMarkdown } from './render-markdown.ts';
import { helpPathOf } from './site-paths.ts';

/** Returns the manual's pages and pictures by their paths in the site. */
export function buildManual(folder: string, assets: ManualAssets): Map<string, string | Buffer> {
  const sources = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .map((path) => path.replaceAll('\\', '/'))
    .filter((path) => !/(^|\/)\./.test(path));
  const read = (source: string): Buffer => readFileSync(join(folder, source));
  const pages = new Map(
    sources
      .filter((source) => source.endsWith('.md'))
      .map((source) => [source, renderMarkdown(source, String(read(source)))]),
  );
  const files = new Map<string, string | Buffer>();
  for (const [source, page] of pages) files.set(helpPathOf(source), layOutPage(page, pages, assets));
  for (const source of sources) if (source.endsWith('.webp')) files.set(helpPathOf(source), read(source));
  return files;
}
