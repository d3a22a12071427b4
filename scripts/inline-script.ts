import { build, type Plugin } from 'vite';

const PLACEHOLDER = /<script data-inline="([^"]+)"><\/script>/;

/** Replaces `<script data-inline="FILE">` in `index.html` with that file's bundle, which then needs no request. */
export function inlineScript(): Plugin {
  let root = '';
  return {
    name: 'inline-script',
    configResolved: (config) => void (root = config.root),
    transformIndexHtml: async (html) => {
      const [, entry] = PLACEHOLDER.exec(html) ?? [];
      if (entry === undefined) return html;
      const code = await bundle(root, entry);
      return html.replace(PLACEHOLDER, () => `<script>${code}</script>`);
    },
  };
}

async function bundle(root: string, entry: string): Promise<string> {
  const result = await build({
    root,
    configFile: false,
    publicDir: false,
    logLevel: 'error',
    build: { write: false, target: 'es2022', rolldownOptions: { input: entry, output: { format: 'iife' } } },
  });
  if (!('output' in result)) throw new Error(`expected one bundle of ${entry}`);
  return result.output[0].code.trim();
}
