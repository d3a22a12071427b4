import react from '@vitejs/plugin-react';
import { defineConfig } from 'vitest/config';
import type { Plugin } from 'vite';
import { precache, SERVICE_WORKER } from './src/offline/precache.ts';
import { notFoundTrue } from './src/testing/found-true.ts';
import { testProjects } from './src/testing/test-projects.ts';
import { inReaderUnits } from './src/ui/theme/reader-units.ts';

/** Constants of modules stay constants, so that the browser's compiler may build their values in: the engine's tables above all. */
const CONSTANTS_STAY = { output: { topLevelVar: false } } as const;

/** What `main.ts` shares with the page, and needs before that is there. */
const EARLY = {
  name: 'early',
  test: /src\/ui\/app\/(preferences|kept-run)\.ts$|\/(first-scenario|worker-port|not-started)\.ts$|vite\/preload-helper/,
  priority: 2,
};

/** What the first picture needs comes in one file: a browser fetches six at a time, and they would be sixty. The words of each language need `bytes.ts`. */
const FIRST = {
  name: 'first',
  test: /src\/(open-page\.tsx|engine\/kernel\/bytes\.ts)$/,
  includeDependenciesRecursively: true,
  priority: 1,
};

/** What reading a link needs besides, in one file too: it is fetched while the link's run is replayed, and each request takes time from that. */
const LINKS = { name: 'links', test: /src\/playground\/sharing\/link\.ts$/, includeDependenciesRecursively: true };

/** `main.ts` imports that file only when it runs; the browser is told of it, and of its styles, with the page. */
function firstAtOnce(): Plugin {
  return {
    name: 'first-at-once',
    apply: 'build',
    transformIndexHtml: (_, { bundle = {} }) =>
      Object.keys(bundle)
        .filter((file) => /^assets\/(first|open-page|rolldown-runtime)-.*\.(js|css)$/.test(file))
        .map((file) => ({
          tag: 'link',
          attrs: { rel: file.endsWith('.css') ? 'stylesheet' : 'modulepreload', crossorigin: true, href: `./${file}` },
          injectTo: 'head',
        })),
  };
}

/** `npm start` serves this computer alone. To compress the scripts anew for each request costs a tenth of a second of the cores that open the page. */
function servedAsItIs(): Plugin {
  return {
    name: 'served-as-it-is',
    configurePreviewServer: ({ middlewares }) =>
      void middlewares.use((request, _, next) => {
        if (LOOPBACK.test(request.socket.remoteAddress ?? '')) delete request.headers['accept-encoding'];
        next();
      }),
  };
}

const LOOPBACK = /^(::1$|(::ffff:)?127\.)/;

/** Style sheets follow the size of the reader's text. */
function readerUnits(): Plugin {
  return {
    name: 'reader-units',
    enforce: 'pre',
    transform: { filter: { id: /\.css$/ }, handler: (css) => ({ code: inReaderUnits(css), map: null }) },
  };
}

/** A lesson that may say something false is not built. */
function trueLessons(): Plugin {
  return {
    name: 'true-lessons',
    apply: 'build',
    buildStart() {
      const changed = notFoundTrue();
      if (changed.length > 0)
        this.error(
          `these lessons changed since they were last found true: ${changed.join(', ')}. Play them: npm run lessons`,
        );
    },
  };
}

export default defineConfig(({ mode }) => ({
  base: './',
  plugins: [react(), readerUnits(), firstAtOnce(), servedAsItIs(), precache(), trueLessons()],
  worker: { format: 'es', rolldownOptions: CONSTANTS_STAY },
  build: {
    target: 'es2022',
    chunkSizeWarningLimit: 700,
    rolldownOptions: {
      input: { index: 'index.html', sw: SERVICE_WORKER },
      output: {
        ...CONSTANTS_STAY.output,
        codeSplitting: { groups: [EARLY, FIRST, LINKS] },
        entryFileNames: (chunk) => (chunk.name === 'sw' ? 'sw.js' : 'assets/[name]-[hash].js'),
      },
    },
  },
  test: {
    projects: testProjects(mode),
    environment: 'node',
    testTimeout: 60_000,
  },
}));
