import { startPlayground } from './app/playground.ts';
import { type Preferences, preferredMode } from './app/store/playground-store.ts';
import { ATTACH_FRAGMENT } from './runtime/api/control.ts';
import type { Session } from './runtime/api/session.ts';
import { type BrowserEnvironment, liveSession } from './app/session/live-session.ts';
import type { DecodedLink } from './scenario/links/shared-run.ts';
import { watchForCrash } from './app/session/crash-marker.ts';
import { browserFrames } from './app/session/frame-scheduler.ts';
import { pageWorkers } from './app/session/page-workers.ts';
import { watchRunsLock } from './app/session/watch-runs-lock.ts';
import type { EmbedKind } from './ui/app/mount.tsx';
import { isUpdateReady, registerServiceWorker } from './offline/updates.ts';
import { preloadChunks } from './ui/app/lazy-chunks.ts';
import { showNotice } from './ui/components/notices.ts';
import { openTextFromUpdate } from './ui/components/text-across-update.ts';
import { loadStrings, stringsOf } from './ui/i18n/dictionary.ts';
import { hasSavedLesson, readSavedLesson, saveOpenLesson } from './ui/lessons/saved-lesson.ts';
import { loadShownLevel } from './ui/stage/frame/levels.ts';
import { type Address, browserAddress } from './app/session/address.ts';
import { readPreferences } from './ui/app/preferences.ts';
import { keepLevelInHistory } from './ui/app/level-history.ts';
import { openAddress } from './ui/app/open-address.ts';
import { download } from './downloads/download.ts';
import { removeLoadingScreen, revealPage } from './ui/loading/loading-screen.ts';

function embedKindOf(query: URLSearchParams): EmbedKind | null {
  if (!query.has('embed')) return null;
  if (/^#\/1\/(lesson|course|file|result|draft)\//.test(window.location.hash)) return 'lesson';
  return query.get('embed') === 'minimal' ? 'minimal' : 'none';
}

function sessionOf(
  query: URLSearchParams,
  link: DecodedLink | null,
  page: Address & Pick<BrowserEnvironment, 'mounted' | 'onRestoring'>,
): Session {
  return liveSession({
    persistsRuns: !query.has('embed'),
    sharesWorker: query.has('embed'),
    playsThroughCaptions: query.has('embed') && embedKindOf(query) !== 'lesson',
    hasCrashed: !query.has('embed') && watchForCrash(window),
    link,
    loadScenarios: async () => (await import('./scenario/built-in/built-in-scenarios.ts')).builtInScenarios,
    preferredMode: () => preferredMode(readPreferences(query.toString())),
    ...page,
    watchRunsLock: (onFree) => watchRunsLock(window, onFree),
    // An embedded page must not add entries to the history of the page around it, and a reload needs its link.
    ...(query.has('embed') ? { pushAddress: () => undefined, clearLink: () => undefined } : {}),
    takeWorkers: pageWorkers().take,
    frames: browserFrames(),
  });
}

const entry = browserAddress(window);

/** Resolves when the page is idle. */
function idle(): Promise<void> {
  return new Promise((resolve) => {
    if ('requestIdleCallback' in window) requestIdleCallback(() => resolve(), { timeout: 1000 });
    else setTimeout(resolve, 100);
  });
}

interface Opening {
  readonly query: URLSearchParams;
  readonly preferences: Preferences;
}

/** Renders the page that the URL selects. */
export async function openPage(opening: Opening): Promise<void> {
  const { query, preferences } = opening;
  const container = document.getElementById('page');
  if (container === null) throw new Error('expected an element #page in index.html');
  // A link in index.html would delay the loading screen. This comes first, because the other sheets override its rules.
  const styled = download(() => import('./ui/theme/page-styles.ts')).then(() => container);
  if (query.has('handout')) await openHandout(styled, preferences);
  else if (window.location.hash.startsWith(ATTACH_FRAGMENT)) await openServedCluster(styled, preferences);
  else await openPlayground(styled, opening);
}

async function openHandout(page: Promise<HTMLElement>, { language }: Preferences): Promise<void> {
  const { mountHandout } = await download(() => import('./ui/lessons/mount-handout.tsx'));
  await mountHandout(await page, language);
  removeLoadingScreen();
}

/** Attaches to the cluster of `highwater serve`. The page stores no run and does not work offline. */
async function openServedCluster(page: Promise<HTMLElement>, preferences: Preferences): Promise<void> {
  const [{ sessionOfServedCluster }, { mountPage }] = await Promise.all([
    download(() => import('./ui/app/attach.ts')),
    download(() => import('./ui/app/mount.tsx')),
    loadStrings(preferences.language),
  ]);
  const playground = startPlayground(sessionOfServedCluster(window.location), preferences);
  entry.rememberRun(null);
  keepLevelInHistory(playground.store, window);
  mountPage(await page, playground);
  revealPage(playground.store);
  // The dialogs and panels must still open after the server has stopped. A chunk that fails is fetched when it is first shown.
  await Promise.allSettled([preloadChunks(idle)]);
}

/** Opens the playground, either standalone or embedded. */
async function openPlayground(page: Promise<HTMLElement>, { query, preferences }: Opening): Promise<void> {
  const embedded = embedKindOf(query);
  const words = loadStrings(preferences.language);
  const address = await openAddress(window.location, query);
  await words;
  // Going back to a lesson that was left starts it again, because only the open lesson's progress is saved.
  const runId = address.opensAnew === true || embedded !== null ? null : entry.runId;
  let onMounted = (): void => undefined;
  const mounted = new Promise<void>((resolve) => (onMounted = resolve));
  const savedLesson = (runId !== null || address.link === null) && hasSavedLesson() ? readSavedLesson() : null;
  const resumeSavedLesson = async (): Promise<void> => {
    if (savedLesson !== null) (await download(() => import('./ui/lessons/resume-lesson.ts'))).resumeLesson(playground);
  };
  const onRestoring = (): void => {
    // The saved lesson belongs to the stored run, but it was removed when the substitute closed.
    if (savedLesson !== null) saveOpenLesson(savedLesson);
    resumeSavedLesson().catch(reportError);
  };
  const session = sessionOf(query, address.link, { ...entry, runId, mounted, onRestoring });
  const playground = startPlayground(session, preferences);
  if (embedded !== null && embedded !== 'lesson' && query.get('pace') !== 'auto')
    playground.store.setState({ offersAutoPace: false });
  if (runId === null) address.begin(playground);
  if (!query.has('embed')) keepLevelInHistory(playground.store, window);
  await resumeSavedLesson();
  // The UI downloads while the history Worker replays the run.
  const [{ EmbedPage, mountPage }] = await Promise.all([
    download(() => import('./ui/app/mount.tsx')),
    loadShownLevel(playground.store.getState()),
  ]);
  // Autoplay must begin before the host can send a message.
  if (embedded === 'none' || embedded === 'minimal') await EmbedPage.load();
  mountPage(await page, playground, embedded);
  revealPage(playground.store);
  onMounted();
  if (embedded === null) {
    isUpdateReady.subscribe(() => {
      const text = stringsOf(playground.store.getState().preferences.language)?.states.newerVersion;
      if (text !== undefined) showNotice({ kind: 'done', text });
    });
    const unsubscribe = playground.store.subscribe(({ phase, status }) => {
      // Wait until the machines are running, because starting them uses every core.
      if (phase === 'loading' || phase === 'failed' || status?.host === 'in-process') return;
      unsubscribe();
      // If preloading fails, each chunk is fetched when it is first shown.
      void preloadChunks(idle)
        .catch(() => undefined)
        .then(registerServiceWorker);
    });
    await openTextFromUpdate(playground.store);
  } else
    await (await download(() => import('./ui/app/serve-host.ts'))).serveHost(playground, embedded, query.get('origin'));
}
