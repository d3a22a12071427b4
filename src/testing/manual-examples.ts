import { readFileSync } from 'node:fs';

/** Returns the contents of the fenced code blocks with one language in a page of the manual, such as `check/drill.md`. */
export function codeBlocksOf(page: string, language: string): string[] {
  const text = readFileSync(new URL(`../../docs/${page}`, import.meta.url), 'utf8');
  return [...text.matchAll(/^```(\w*)\n([^]*?)^```$/gm)].flatMap(([, name, code = '']) =>
    name === language ? [code] : [],
  );
}
