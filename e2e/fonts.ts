import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { switchOn } from './server-switches.ts';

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
const LOADER = '/own-fonts/first.js';

export interface ServedFile {
  readonly type: string;
  readonly body: string | Buffer;
}

/** Makes the page use the test fonts. Call it before opening the page. */
export function installTestFonts(page: Page): Promise<void> {
  return switchOn(page, 'test-fonts');
}

/**
 * Returns the file that the test fonts add or replace at a path, or null. The page's script waits until they have
 * loaded, because the first render measures text.
 */
export function fileWithTestFonts(path: string): ServedFile | null {
  if (path === '/') return { type: 'text/html', body: readPage().replace(SCRIPT, `$1${LOADER}$3`) };
  if (path === LOADER) return { type: 'text/javascript', body: fontLoaderScript(SCRIPT.exec(readPage())?.[2] ?? '') };
  const [, index, weight = ''] = /^\/own-fonts\/(\d)\/(\d+)$/.exec(path) ?? [];
  const face = FACES[Number(index)];
  if (face === undefined) return null;
  return { type: 'font/woff2', body: readFileSync(new URL(face.file.replace('WEIGHT', weight), PACKAGES)) };
}

function readPage(): string {
  return readFileSync('dist/index.html', 'utf8');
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
