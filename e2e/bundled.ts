import { fileURLToPath } from 'node:url';
import type * as Entry from './bundled-entry.ts';

/** Loads `bundled-entry.ts` as one file. Playwright would otherwise transform a thousand modules in each of its processes. */

const FOLDER = new URL('../node_modules/.cache/highwater-e2e/', import.meta.url);

// The main process loads the specs before it starts any worker process.
if (process.env['TEST_WORKER_INDEX'] === undefined) {
  const { build } = await import('vite');
  await build({
    configFile: false,
    logLevel: 'error',
    publicDir: false,
    build: {
      ssr: 'e2e/bundled-entry.ts',
      outDir: fileURLToPath(FOLDER),
      rolldownOptions: { output: { entryFileNames: 'bundle.mjs', codeSplitting: false } },
    },
  });
}

export const {
  billOnce,
  builtInScenarios,
  CI_HOST_SEEDS,
  consumerOf,
  CONTROLLERS_FRAMES,
  controllersFrameLink,
  decodeHandIn,
  decodeLink,
  describeHostDivergence,
  diskFrameLink,
  en,
  encodeLink,
  firstLook,
  FURTHER_PATHS,
  HOST_SEEDS,
  hostRunOf,
  hotKey,
  ko,
  lessonJson,
  lessonsKo,
  ownLesson,
  packJson,
  producerFrameLink,
  PATHS,
  playHostRun,
  scenarioAsChosen,
  sceneLink,
  spreadScenario,
  steadyProducer,
  timeOf,
  twoReplicas,
  wideRun,
} = (await import(new URL('bundle.mjs', FOLDER).href)) as typeof Entry;
