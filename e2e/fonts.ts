import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';

/** Fonts from npm packages, so that screenshots do not depend on the fonts installed. */
const FACES = [
  { family: 'Inter', file: 'inter/files/inter-latin-WEIGHT-normal.woff2' },
  { family: 'JetBrains Mono', file: 'jetbrains-mono/files/jetbrains-mono-latin-WEIGHT-normal.woff2' },
  { family: 'Noto Sans CJK KR', file: 'noto-sans-kr/files/noto-sans-kr-korean-WEIGHT-normal.woff2' },
  { family: 'Noto Sans Mono CJK KR', file: 'noto-sans-kr/files/noto-sans-kr-korean-WEIGHT-normal.woff2' },
] as const;
const WEIGHTS = [400, 700] as const;
const PACKAGES = new URL('../node_modules/@fontsource/', import.meta.url);
const SCRIPT = /(<script type="module"[^>]*src=")([^"]+)(")/;

/**
 * Serves the test fonts; call it before opening the page. It delays the page's script until they load, because the
 * first render measures text.
 */
export async function installTestFonts(page: Page): Promise<void> {
  let script = '';
  await page.route(
    ({ pathname }) => pathname === '/',
    async (route) => {
      const html = await (await route.fetch()).text();
      script = SCRIPT.exec(html)?.[2] ?? '';
      await route.fulfill({ body: html.replace(SCRIPT, '$1/own-fonts/first.js$3'), contentType: 'text/html' });
    },
  );
  await page.route('**/own-fonts/first.js', (route) =>
    route.fulfill({ body: fontLoaderScript(script), contentType: 'text/javascript' }),
  );
  await page.route('**/own-fonts/*/*', (route) => {
    const [face, weight] = new URL(route.request().url()).pathname.split('/').slice(-2).map(Number);
    const { file } = FACES[face ?? 0] ?? FACES[0];
    return route.fulfill({
      body: readFileSync(new URL(file.replace('WEIGHT', String(weight)), PACKAGES)),
      contentType: 'font/woff2',
    });
  });
}

function fontLoaderScript(script: string): string {
  const faces = FACES.flatMap(({ family }, i) =>
    WEIGHTS.map((weight) => [family, `url(/own-fonts/${i}/${weight})`, { weight: String(weight) }]),
  );
  return `
    const faces = ${JSON.stringify(faces)}.map((face) => new FontFace(...face));
    for (const face of faces) document.fonts.add(face);
    await Promise.all(faces.map((face) => face.load()));
    await import(new URL(${JSON.stringify(script)}, document.baseURI).href);`;
}
