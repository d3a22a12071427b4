import { join } from 'node:path';
import type { Plugin } from 'vite';
import { buildManual } from './build-manual.ts';

const SCRIPT = 'src/manual/browser/help.ts';

/** Builds `docs/` into the site's folder `help/`. The development server renders a page for each request. */
export function manual(): Plugin {
  return {
    name: 'highwater-manual',
    config: () => ({ build: { rolldownOptions: { input: { help: SCRIPT } } } }),
    configureServer({ middlewares, config }) {
      middlewares.use('/help', ({ url = '' }, response, next) => {
        const path = `help${url.replace(/\?.*/, '').replace(/\/$/, '/index.html')}`;
        const file = buildManual(join(config.root, 'docs'), { script: SCRIPT, styles: [] }).get(path);
        if (file === undefined) next();
        else response.setHeader('content-type', path.endsWith('.html') ? 'text/html' : 'image/webp').end(file);
      });
    },
    generateBundle(_, bundle) {
      const entry = Object.values(bundle).find((file) => file.type === 'chunk' && file.isEntry && file.name === 'help');
      if (entry?.type !== 'chunk') throw new Error(`expected the build to include ${SCRIPT}`);
      const assets = { script: entry.fileName, styles: [...(entry.viteMetadata?.importedCss ?? [])] };
      for (const [fileName, source] of buildManual(join(this.environment.config.root, 'docs'), assets))
        this.emitFile({ type: 'asset', fileName, source });
    },
  };
}
