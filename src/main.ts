import { FIRST_SCENARIO } from './scenario/built-in/first-scenario.ts';
import { pageWorkers } from './app/session/page-workers.ts';
import { mayHaveRun } from './ui/app/kept-run.ts';
import { readPreferences, showPreferences } from './ui/app/preferences.ts';

/** Where no run is played. */
const STILL = ['handout', 'gallery', 'fixture'];

/** The run that a first visit begins with. */
const FIRST_VISIT = `#/1/${FIRST_SCENARIO}`;

const { search, hash } = window.location;
const preferences = readPreferences(search);
showPreferences(preferences);
const query = new URLSearchParams(search);
// This script is small, so that the engine is under way while the browser reads the page's own.
const workers = pageWorkers();
if (!STILL.some((part) => query.has(part)))
  workers.startAhead(hash.startsWith('#/') || mayHaveRun() ? hash : FIRST_VISIT);
const { openPage } = await import('./open-page.tsx');
await openPage({ query, preferences, takeWorkers: workers.take });
