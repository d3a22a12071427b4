/**
 * Registers the service worker for offline use. `onNewer` is called when a newer version is installed, which activates
 * after the last tab closes. If registration fails, the page still works online.
 */
export function registerServiceWorker(onNewer: () => void): void {
  if (!import.meta.env.PROD || !('serviceWorker' in navigator)) return;
  const register = async (): Promise<void> => {
    const registration = await navigator.serviceWorker.register('./sw.js');
    const watch = (next: ServiceWorker | null): void => {
      // The first installation is not an update.
      if (next === null || navigator.serviceWorker.controller === null) return;
      if (next.state === 'installed') onNewer();
      else next.addEventListener('statechange', () => (next.state === 'installed' ? onNewer() : undefined));
    };
    watch(registration.waiting ?? registration.installing);
    registration.addEventListener('updatefound', () => watch(registration.installing));
  };
  register().catch(() => undefined);
}
