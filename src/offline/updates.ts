import { createStore } from 'zustand/vanilla';

const SERVICE_WORKER = './sw.js';

/** The service worker of an earlier release, to which a host may return, answers no messages. */
const REPLY_TIMEOUT_MS = 10_000;

/** Whether a newer version than this page's is installed. */
export const isUpdateReady = createStore<boolean>(() => false);

/** Registers the service worker for offline use, and watches it for updates. */
export function registerServiceWorker(): void {
  if (hasServiceWorkers()) watchRegistration().catch(keepThisVersion);
}

/** Asks the host for a newer version now. A page that did not come from the offline cache is the newest already. */
export function checkForUpdate(): void {
  if (hasServiceWorkers() && isFromOfflineCache())
    watchRegistration()
      .then((registration) => registration.update())
      .catch(keepThisVersion);
}

/** Makes the newer version the one that is served, and reloads the page at its address. */
export async function reloadWithUpdate(): Promise<void> {
  const { waiting } = await watchRegistration();
  if (waiting !== null) await ask(waiting, 'choose');
  location.reload();
}

async function watchRegistration(): Promise<ServiceWorkerRegistration> {
  const registration = await navigator.serviceWorker.register(SERVICE_WORKER);
  const { installing, waiting } = registration;
  watchWorker(installing);
  registration.onupdatefound = () => watchWorker(registration.installing);
  // A page that was loaded after the user chose the waiting version is already that version.
  if (waiting !== null && !(await ask(waiting, 'isChosen'))) watchWorker(waiting);
  return registration;
}

function watchWorker(next: ServiceWorker | null): void {
  // The first installation is not an update.
  if (next === null || !isFromOfflineCache()) return;
  const check = (): void => (next.state === 'installed' ? isUpdateReady.setState(true) : undefined);
  check();
  next.onstatechange = check;
}

/** Sends a message to a waiting service worker, and returns whether its version is the one that is served. */
function ask(waiting: ServiceWorker, message: 'choose' | 'isChosen'): Promise<boolean> {
  return new Promise((resolve) => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = ({ data }) => resolve(data === true);
    setTimeout(() => resolve(false), REPLY_TIMEOUT_MS);
    waiting.postMessage(message, [port2]);
  });
}

function hasServiceWorkers(): boolean {
  return import.meta.env.PROD && 'serviceWorker' in navigator;
}

/** Returns whether this site's service worker serves the page, and not that of a folder above it. */
function isFromOfflineCache(): boolean {
  return navigator.serviceWorker.controller?.scriptURL === new URL(SERVICE_WORKER, location.href).href;
}

/** The page works as it is if the host is unreachable or the browser forbids service workers. Other errors are bugs. */
function keepThisVersion(error: unknown): void {
  if (!(error instanceof TypeError || error instanceof DOMException)) reportError(error);
}
