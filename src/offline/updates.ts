import { createStore } from 'zustand/vanilla';

const SERVICE_WORKER = './sw.js';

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

/** Activates the newer version, unless another tab has done so, and reloads the page at its address. */
export async function reloadWithUpdate(): Promise<void> {
  const { waiting } = await watchRegistration();
  if (waiting !== null)
    await new Promise((resolve) => {
      waiting.addEventListener('statechange', resolve);
      waiting.postMessage('activate');
    });
  location.reload();
}

async function watchRegistration(): Promise<ServiceWorkerRegistration> {
  const registration = await navigator.serviceWorker.register(SERVICE_WORKER);
  watchWorker(registration.waiting);
  watchWorker(registration.installing);
  registration.onupdatefound = () => watchWorker(registration.installing);
  return registration;
}

function watchWorker(next: ServiceWorker | null): void {
  // The first installation is not an update.
  if (next === null || !isFromOfflineCache()) return;
  const check = (): void => (next.state === 'installed' ? isUpdateReady.setState(true) : undefined);
  check();
  next.onstatechange = check;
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
