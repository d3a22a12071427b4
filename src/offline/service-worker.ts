/** The service worker serves requests from this version's cache. The build injects these two constants into `sw.js`. */
declare const PRECACHED_FILES: readonly string[];
declare const PRECACHED_VERSION: string;

const worker = self as unknown as ServiceWorkerGlobalScope;
/** The cache name includes the scope, because one host may serve several copies of Highwater. */
const CACHE_PREFIX = `highwater ${worker.registration.scope} `;
const CACHE_NAME = CACHE_PREFIX + PRECACHED_VERSION;
const ASSETS = `${worker.registration.scope}assets/`;

worker.addEventListener('install', (event) => event.waitUntil(cacheFiles()));
worker.addEventListener('activate', (event) => event.waitUntil(takeOver()));
worker.addEventListener('message', (event) => {
  if (event.data === 'activate') event.waitUntil(worker.skipWaiting());
});
worker.addEventListener('fetch', (event) => {
  const { request } = event;
  if (request.method === 'GET' && new URL(request.url).origin === worker.location.origin)
    event.respondWith(respond(request));
});

async function cacheFiles(): Promise<void> {
  const cache = await caches.open(CACHE_NAME);
  // The page has just downloaded many assets, whose names have a hash. The HTTP cache may hold an old version of the rest.
  await cache.addAll(
    PRECACHED_FILES.map((file) => new Request(file, { cache: file.startsWith('assets/') ? 'force-cache' : 'reload' })),
  );
}

/** Deletes the older caches, unless the user activated this version while tabs of an older one are open. */
async function takeOver(): Promise<void> {
  if ((await worker.clients.matchAll()).length === 0)
    for (const name of await caches.keys())
      if (name.startsWith(CACHE_PREFIX) && name !== CACHE_NAME) await caches.delete(name);
  await worker.clients.claim();
}

/**
 * Serves a request from the cache if possible. `Vary` is ignored, because a host that varies by `Origin` would never
 * match: the browser sends that header for module scripts, but not when the cache is filled.
 */
async function respond(request: Request): Promise<Response> {
  const cache = await caches.open(CACHE_NAME);
  const file = request.url.replace(/[?#].*/, '').replace(/\/$/, '/index.html');
  // Some hosts redirect a page to its name without `.html`, which is then what the user bookmarks.
  const cached =
    (await cache.match(file, { ignoreVary: true })) ??
    (await cache.match(`${file}.html`, { ignoreVary: true })) ??
    // A tab of an older version still loads its own assets, whose names have a hash.
    (file.startsWith(ASSETS) ? await caches.match(file, { ignoreVary: true }) : undefined);
  if (cached === undefined) return fetch(request);
  // Many hosts redirect `index.html` to its folder, and browsers reject a redirected response for a navigation.
  return cached.redirected ? new Response(cached.body, cached) : cached;
}
