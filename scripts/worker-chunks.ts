import { dirname, resolve } from 'node:path';
import { normalizePath, type Plugin, type Rolldown } from 'vite';

const WORKER_URL = /(?<=new Worker\(\s*)new URL\('([^']+)', import\.meta\.url\)/g;

/** The modules that a first visit starts from, in the page, its Workers and the manual. */
const FIRST_VISIT: Readonly<Record<string, string>> = {
  page: 'index.html',
  help: 'src/manual/browser/help.ts',
  history: 'src/runtime/history-worker/history-worker.ts',
  run: 'src/runtime/run-worker/run-worker.ts',
  machine: 'src/runtime/workers/machine-worker.ts',
  kraft: 'src/engine/machine/programs/kraft.ts',
  clients: 'src/engine/machine/programs/clients.ts',
  scenarios: 'src/scenario/built-in/built-in-scenarios.ts',
  link: 'src/scenario/links/link.ts',
};

/** These stay out of shared chunks, so that no thread runs the entry of another, and the styles keep their order. */
const ENTRY_MODULES = /index\.html|src\/(main\.|open-page|manual\/)|\.css$/;

/**
 * Makes each Worker an entry of the page's own build, so that every module is downloaded once. Vite would bundle each
 * Worker separately, with its own copy of the engine.
 */
export function workerChunks(): Plugin {
  const workers = new Set<string>();
  let chunkNames = new Map<string, string>();
  let filesInWorkers = new Set<string>();
  return {
    name: 'worker-chunks',
    apply: 'build',
    enforce: 'pre',
    config: () => ({
      build: {
        modulePreload: {
          polyfill: false,
          // Vite preloads by adding links to the document, which a Worker does not have.
          resolveDependencies: (_, files, { hostId }) => (filesInWorkers.has(hostId) ? [] : files),
        },
        rolldownOptions: {
          preserveEntrySignatures: false,
          output: {
            codeSplitting: {
              includeDependenciesRecursively: false,
              groups: [{ name: (id) => chunkNames.get(id) ?? null }],
            },
          },
        },
      },
    }),
    transform: {
      filter: { code: 'new Worker(' },
      handler(code, importer) {
        return code.replace(WORKER_URL, (_, path: string) => {
          const id = normalizePath(resolve(dirname(importer), path));
          workers.add(id);
          return `import.meta.ROLLUP_FILE_URL_${this.emitFile({ type: 'chunk', id })}`;
        });
      },
    },
    buildEnd() {
      chunkNames = nameChunks(this, workers);
    },
    generateBundle(_, bundle) {
      const chunks = Object.values(bundle).filter((file) => file.type === 'chunk');
      const entries = chunks.filter(({ facadeModuleId }) => workers.has(facadeModuleId ?? ''));
      filesInWorkers = reachable(
        entries.map(({ fileName }) => fileName),
        (name) => {
          const file = bundle[name];
          return file?.type === 'chunk' ? [...file.imports, ...file.dynamicImports] : [];
        },
      );
    },
  };
}

/**
 * Groups the modules of a first visit by the threads that need them. A few large chunks compress better than the
 * hundreds that the bundler would make, and still no thread loads code that only another one runs.
 */
function nameChunks(context: Rolldown.PluginContext, workers: ReadonlySet<string>): Map<string, string> {
  const importsOf = (id: string): string[] => context.getModuleInfo(id)?.importedIds ?? [];
  const inWorkers = reachable(workers, (id) => [
    ...importsOf(id),
    ...(context.getModuleInfo(id)?.dynamicallyImportedIds ?? []),
  ]);
  const names = new Map<string, string>();
  for (const [name, path] of Object.entries(FIRST_VISIT)) {
    const entry = normalizePath(resolve(context.environment.config.root, path));
    for (const id of reachable([entry], importsOf))
      if (!workers.has(id) && !ENTRY_MODULES.test(id))
        names.set(id, `${names.get(id) ?? (inWorkers.has(id) ? 'shared' : 'ui')}.${name}`);
  }
  return names;
}

function reachable(starts: Iterable<string>, next: (node: string) => readonly string[]): Set<string> {
  const found = new Set(starts);
  for (const node of found) for (const other of next(node)) found.add(other);
  return found;
}
