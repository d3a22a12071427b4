import { download } from '../../downloads/download.ts';
export interface PageRule {
  readonly text: string;
  /** For each of its selectors, the classes without which it matches nothing. */
  readonly neededClasses: readonly (readonly string[])[];
}

/** Reads the page's CSS from its source, because `cssText` loses a shorthand with `var()` that is partly overridden. */
export async function loadPageRules(): Promise<readonly PageRule[]> {
  const sheets = await Promise.all([...document.styleSheets].map(sourceOf));
  return sheets.flatMap((css) => rulesOf(css.replaceAll(/\/\*.*?\*\//gs, '')));
}

async function sourceOf({ href, ownerNode }: CSSStyleSheet): Promise<string> {
  if (href === null) return ownerNode?.textContent ?? '';
  // A sheet from elsewhere belongs to a browser extension.
  if (new URL(href).origin !== location.origin) return '';
  return download(async () => {
    const response = await fetch(href, { cache: 'force-cache' });
    if (!response.ok) throw new Error(`${href}: HTTP ${response.status}`);
    return response.text();
  });
}

function neededClassesOf(selectors: string): PageRule['neededClasses'] {
  const outer = selectors.replaceAll(/\([^()]*\)|\[[^\]]*\]/g, ' ');
  if (outer !== selectors) return neededClassesOf(outer);
  return selectors.split(',').map((selector) => selector.match(/(?<=\.)[\w-]+/g) ?? []);
}

/** Splits CSS into its rules. Media queries are resolved here, because an image has a viewport of its own. */
function rulesOf(css: string): readonly PageRule[] {
  const rules: PageRule[] = [];
  let [start, depth] = [0, 0];
  for (const { 0: brace, index } of css.matchAll(/[{}]/g)) {
    depth += brace === '{' ? 1 : -1;
    if (depth > 0) continue;
    const text = css.slice(start, index + 1).trim();
    const [, query, content = ''] = /^@media([^{]+)\{(.*)\}$/s.exec(text) ?? [];
    if (query === undefined) rules.push({ text, neededClasses: neededClassesOf(text.slice(0, text.indexOf('{'))) });
    else if (matchMedia(query).matches) rules.push(...rulesOf(content));
    start = index + 1;
  }
  return rules;
}
