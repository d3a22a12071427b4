import { openPage } from './open-page.tsx';
import { runWorkerAhead, spawnRunWorker } from './playground/workers/run-worker-ahead.ts';
import { mayHaveRun } from './ui/app/kept-run.ts';
import { readPreferences, showPreferences } from './ui/app/preferences.ts';

/** Where no run is played. */
const STILL = ['handout', 'gallery', 'fixture'];

const preferences = readPreferences(window.location.search);
showPreferences(preferences);
const query = new URLSearchParams(window.location.search);
// The first picture of a link, or of a run that was left here, comes from the engine: that reads its scripts while the page fetches its words.
const waitsForEngine = (window.location.hash.startsWith('#/') || mayHaveRun()) && !STILL.some((part) => query.has(part));
const runWorker = waitsForEngine ? runWorkerAhead() : spawnRunWorker;
await openPage({ query, preferences, runWorker });
