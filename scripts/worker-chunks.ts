import { dirname, resolve } from 'node:path';
import { normalizePath, type Plugin, type Rolldown } from 'vite';

const WORKER_URL = /(?<=new Worker\(\s*)new URL\('([^']+)', import\.meta\.url\)/g;

const PAGE = 'index.html';
const UI = 'src/ui/app/mount.tsx';
const HELP = 'src/manual/browser/help.ts';
const RUN = 'src/runtime/run-worker/run-worker.ts';
const HISTORY = 'src/runtime/history-worker/history-worker.ts';
const MACHINE = 'src/runtime/workers/machine-worker.ts';
const KRAFT = 'src/engine/machine/programs/kraft.ts';
const CLIENTS = 'src/engine/machine/programs/clients.ts';
const SCENARIOS = 'src/scenario/built-in/built-in-scenarios.ts';
const LINK = 'src/scenario/links/link.ts';

const PREFETCHED_FILES = /^assets\/(shared\.(machine|kraft|clients|history|run|ui)-.*\.js|page-styles-.*\.css)$/;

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
    // The engine, the UI and its styles download from the start, instead of after the first script has asked for them.
    transformIndexHtml: (_, { bundle = {} }) =>
      Object.keys(bundle)
        .filter((fileName) => PREFETCHED_FILES.test(fileName))
        .map((fileName) => ({ tag: 'link', attrs: { rel: 'prefetch', href: `./${fileName}` }, injectTo: 'head' })),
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
 * hundreds that the bundler would make. A module goes into the first group that has it, so the chunks have no cycles.
 */
function nameChunks(context: Rolldown.PluginContext, workers: ReadonlySet<string>): Map<string, string> {
  const importsOf = (id: string): string[] => context.getModuleInfo(id)?.importedIds ?? [];
  const inWorkers = reachable(workers, (id) => [
    ...importsOf(id),
    ...(context.getModuleInfo(id)?.dynamicallyImportedIds ?? []),
  ]);
  const idOf = (path: string): string => normalizePath(resolve(context.environment.config.root, path));
  const neededBy = (...paths: string[]): Set<string> => reachable(paths.map(idOf), importsOf);
  const outsideEngine = neededBy(PAGE, UI, RUN, LINK);
  const groups = {
    // The manual loads only this group.
    basics: neededBy(HELP),
    // What the machines share with the page or the run Worker.
    core: intersection(outsideEngine, neededBy(MACHINE, KRAFT, CLIENTS)),
    // What the page, the run Worker and the history Worker share with another thread.
    common: [...intersection(outsideEngine, neededBy(HISTORY)), ...intersection(neededBy(PAGE, UI), inWorkers)],
    machine: [...neededBy(MACHINE), ...intersection(neededBy(KRAFT), neededBy(CLIENTS))],
    kraft: neededBy(KRAFT),
    clients: neededBy(CLIENTS),
    history: neededBy(HISTORY),
    run: neededBy(RUN),
    page: neededBy(PAGE),
    ui: neededBy(UI),
    scenarios: neededBy(SCENARIOS),
    link: neededBy(LINK),
  };
  const names = new Map<string, string>();
  for (const [name, ids] of Object.entries(groups))
    for (const id of ids)
      if (!names.has(id) && !workers.has(id) && !ENTRY_MODULES.test(id)) names.set(id, `shared.${name}`);
  return names;
}

function intersection(ids: ReadonlySet<string>, others: ReadonlySet<string>): string[] {
  return [...ids].filter((id) => others.has(id));
}

function reachable(starts: Iterable<string>, next: (node: string) => readonly string[]): Set<string> {
  const found = new Set(starts);
  for (const node of found) for (const other of next(node)) found.add(other);
  return found;
}
