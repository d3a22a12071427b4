import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Plugin } from 'vite';

/** The files in `public/` that the page needs. */
const PUBLIC = /^(icon.*\.(svg|png)|manifest\.webmanifest)$/;

/** Source maps are not needed offline. */
export const NOT_CACHED = /\.map$/;

/**
 * Returns the content security policy, which allows only same-origin requests, and of inline scripts only the given ones.
 * Inline styles are allowed, because elements set them.
 */
export function contentSecurityPolicy(inlineScripts: readonly string[] = []): string {
  const hashes = inlineScripts.map((code) => ` 'sha256-${createHash('sha256').update(code).digest('base64')}'`);
  return [
    "default-src 'self'",
    `script-src 'self' 'wasm-unsafe-eval'${hashes.join('')}`,
    "style-src 'self' 'unsafe-inline'",
    "img-src 'self' data: blob:",
    "worker-src 'self' blob:",
    "frame-src 'self'",
    "object-src 'none'",
    "base-uri 'none'",
    "form-action 'none'",
  ].join('; ');
}

export const SERVICE_WORKER = 'src/offline/service-worker.ts';

/** Injects this version's file list into the service worker, and the content security policy into the page. */
export function precache(): Plugin {
  return {
    name: 'highwater-precache',
    apply: 'build',
    enforce: 'post',
    transformIndexHtml: (html) => [
      {
        tag: 'meta',
        attrs: {
          'http-equiv': 'Content-Security-Policy',
          content: contentSecurityPolicy(html.match(/(?<=<script>).*?(?=<\/script>)/gs) ?? []),
        },
        injectTo: 'head-prepend',
      },
    ],
    generateBundle: (_, bundle) => {
      const worker = Object.values(bundle).find((file) => file.type === 'chunk' && file.fileName === 'sw.js');
      if (worker?.type !== 'chunk') throw new Error('expected the build to make sw.js');
      const shown = readdirSync('public').filter((name) => PUBLIC.test(name));
      const built = Object.values(bundle).filter((file) => file !== worker && !NOT_CACHED.test(file.fileName));
      const files = [...built.map((file) => file.fileName), ...shown].toSorted();
      const sum = createHash('sha256').update(worker.code);
      for (const file of built.toSorted((a, b) => (a.fileName < b.fileName ? -1 : 1)))
        sum.update(file.fileName).update(file.type === 'chunk' ? file.code : file.source);
      for (const name of shown.toSorted()) sum.update(readFileSync(join('public', name)));
      worker.code = worker.code
        .replace('PRECACHED_FILES', JSON.stringify(files))
        .replace('PRECACHED_VERSION', JSON.stringify(sum.digest('hex').slice(0, 16)));
    },
  };
}
