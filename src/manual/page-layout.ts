import { required } from '../engine/kernel/assert.ts';
import { LANGUAGE_NAMES, LANGUAGES } from '../engine/kernel/language.ts';
import { contentSecurityPolicy } from '../offline/precache.ts';
import { MANUAL_STRINGS } from './browser/strings.ts';
import { escapeHtml, type ManualPage } from './render-markdown.ts';
import { helpPathOf, languageOfSource, productUrl, translationOf, urlFrom } from './site-paths.ts';

/** The paths, within the site, of what every page loads. */
export interface ManualAssets {
  readonly script: string;
  readonly styles: readonly string[];
}

/** The first page of each language. Its sections and links are also the navigation. */
const CONTENTS = 'README.md';

/** Returns the whole HTML document of a page. */
export function layOutPage(page: ManualPage, pages: ReadonlyMap<string, ManualPage>, assets: ManualAssets): string {
  const language = languageOfSource(page.source);
  const strings = MANUAL_STRINGS[language];
  const contents = required(pages.get(translationOf(CONTENTS, language)), `a ${CONTENTS} in ${language}`);
  const url = (sitePath: string): string => urlFrom(page.source, sitePath);
  const order = contents.sections.flatMap(({ links }) => links);
  const next = order[order.findIndex(({ source }) => source === page.source) + 1];
  return `<!doctype html>
<html lang="${language}" data-theme="light">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${contentSecurityPolicy()}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${escapeHtml(page === contents ? page.title : `${page.title} · ${strings.title}`)}</title>
<link rel="icon" href="${url('icon.svg')}">
${assets.styles.map((style) => `<link rel="stylesheet" href="${url(style)}">`).join('')}
<script type="module" blocking="render" src="${url(assets.script)}"></script>
</head>
<body>
<header>
${linkTo(page, contents.source, strings.title, ' class="brand"')}
<div role="search"></div>
<a class="to-contents" href="#manual-contents">${strings.contents}</a>
${translationLinks(page, pages)}
<a class="button" href="${productUrl(page.source)}">${strings.open}</a>
</header>
<main>
<article>
${page.html}</article>
${next === undefined ? '' : linkTo(page, next.source, strings.next(next.text), ' class="button" rel="next"')}
</main>
<nav id="manual-contents" aria-label="${strings.contents}">
${navigation(page, contents)}
</nav>
</body>
</html>
`;
}

function linkTo(page: ManualPage, source: string, text: string, attributes = ''): string {
  return `<a href="${escapeHtml(urlFrom(page.source, helpPathOf(source)))}"${attributes}>${escapeHtml(text)}</a>`;
}

/** Links to the page in the other languages, or to their contents where it is not translated. */
function translationLinks(page: ManualPage, pages: ReadonlyMap<string, ManualPage>): string {
  return LANGUAGES.filter((language) => language !== languageOfSource(page.source))
    .flatMap((language) => {
      const other = pages.get(translationOf(page.source, language)) ?? pages.get(translationOf(CONTENTS, language));
      return other === undefined ? [] : linkTo(page, other.source, LANGUAGE_NAMES[language], ` lang="${language}"`);
    })
    .join('');
}

function navigation(page: ManualPage, contents: ManualPage): string {
  const ownSections = page.sections.map(({ id, title }) => `<li><a href="#${id}">${escapeHtml(title)}</a></li>`);
  return contents.sections
    .map(({ title, links }) => {
      const items = links.map(({ source, text }) =>
        source === page.source
          ? `<li>${linkTo(page, source, text, ' aria-current="page"')}<ul>${ownSections.join('')}</ul></li>`
          : `<li>${linkTo(page, source, text)}</li>`,
      );
      const isOpen = links.some(({ source }) => source === page.source);
      return `<details${isOpen ? ' open' : ''}><summary>${escapeHtml(title)}</summary><ul>${items.join('')}</ul></details>`;
    })
    .join('\n');
}
