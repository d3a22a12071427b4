import { posix } from 'node:path';
import GithubSlugger from 'github-slugger';
import MarkdownIt, { type Token } from 'markdown-it';
import { LOCAL_SITE, productUrl, sitePathOf, urlFrom } from './site-paths.ts';

export interface Section {
  readonly id: string;
  readonly title: string;
  /** The Markdown files that the section links to. */
  readonly links: { readonly source: string; readonly text: string }[];
}

export interface ManualPage {
  /** The Markdown file, relative to `docs/`. */
  readonly source: string;
  readonly title: string;
  readonly sections: readonly Section[];
  readonly html: string;
}

const markdown = new MarkdownIt();
export const { escapeHtml } = markdown.utils;

/** Renders a page with GitHub's anchors, and with links that work in any folder of any host. HTML in it stays text. */
export function renderMarkdown(source: string, text: string): ManualPage {
  const tokens = markdown.parse(text.replace(/^\uFEFF/, '').replaceAll(/^<!--.*-->$/gm, ''), {});
  const slugger = new GithubSlugger();
  const sections: Section[] = [];
  for (const [i, token] of tokens.entries()) {
    if (token.type === 'heading_open') {
      const title = textOf(tokens[i + 1]);
      const id = slugger.slug(title);
      token.attrSet('id', id);
      if (token.tag === 'h2') sections.push({ id, title, links: [] });
    }
    // A wide table or code block scrolls, which a keyboard can do only if it takes the focus.
    if (token.type === 'table_open' || token.type === 'fence') token.attrSet('tabindex', '0');
    const links = resolveLinks(source, token.children ?? []);
    sections.at(-1)?.links.push(...links);
  }
  if (tokens[0]?.tag !== 'h1') throw new Error(`docs/${source} must start with a title, such as "# Hosting"`);
  return { source, title: textOf(tokens[1]), sections, html: markdown.renderer.render(tokens, markdown.options, {}) };
}

function textOf(inline: Token | undefined): string {
  return (inline?.children ?? []).map(({ content }) => content).join('');
}

/** Rewrites the addresses of links and images, and returns the links to other pages. */
function resolveLinks(source: string, tokens: readonly Token[]): Section['links'] {
  return tokens.flatMap((token, i) => {
    if (token.type !== 'link_open' && token.type !== 'image') return [];
    const attribute = token.type === 'image' ? 'src' : 'href';
    const address = String(token.attrGet(attribute));
    if (address.startsWith(LOCAL_SITE))
      token.attrs = [
        [attribute, productUrl(source, address)],
        ['target', '_blank'],
      ];
    if (/^(#|[a-z]+:)/.test(address)) return [];
    const [path = '', anchor = ''] = address.split(/(?=#)/);
    const target = posix.join(posix.dirname(source), path);
    const sitePath = sitePathOf(target);
    // The site has no source code, so a link to it keeps only its text.
    if (sitePath === null) token.attrs = [['title', posix.join('docs', target)]];
    else token.attrSet(attribute, urlFrom(source, sitePath) + anchor);
    return sitePath?.endsWith('.html') === true ? [{ source: target, text: tokens[i + 1]?.content ?? '' }] : [];
  });
}
