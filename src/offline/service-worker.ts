/** The service worker serves requests from one version's cache. The build injects these two constants into `sw.js`. */
declare const PRECACHED_FILES: readonly string[];
declare const PRECACHED_VERSION: string;

const worker = self as unknown as ServiceWorkerGlobalScope;
/** The cache name includes the scope, because one host may serve several copies of Highwater. */
const CACHE_PREFIX = `highwater ${worker.registration.scope} `;
const CACHE_NAME = CACHE_PREFIX + PRECACHED_VERSION;
const ASSETS = `${worker.registration.scope}assets/`;
/** This entry names the cache of a waiting version that the user chose. The active service worker then serves that. */
const CHOICE_CACHE = `${CACHE_PREFIX}choice`;
const CHOICE_FILE = 'chosen-version';

worker.addEventListener('install', (event) => event.waitUntil(cacheFiles()));
worker.addEventListener('activate', (event) => event.waitUntil(deleteOldCaches()));
worker.addEventListener('message', (event) => event.waitUntil(reply(event)));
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

/** Deletes older caches and the user's choice. It runs once no tab of an older version is open. */
async function deleteOldCaches(): Promise<void> {
  for (const name of await caches.keys())
    if (name.startsWith(CACHE_PREFIX) && name !== CACHE_NAME) await caches.delete(name);
  await worker.clients.claim();
}

/**
 * Replies whether this version is the one that is served, after making it so for `choose`. This avoids `skipWaiting`,
 * which Chromium can put off for minutes while any tab loads files.
 */
async function reply({ data, ports }: ExtendableMessageEvent): Promise<void> {
  if (data === 'choose') await (await caches.open(CHOICE_CACHE)).put(CHOICE_FILE, new Response(CACHE_NAME));
  ports[0]?.postMessage((await chosenCacheName()) === CACHE_NAME);
}

async function chosenCacheName(): Promise<string | undefined> {
  return (await caches.match(CHOICE_FILE, { cacheName: CHOICE_CACHE }))?.text();
}

/**
 * Serves a request from the cache if possible. `Vary` is ignored, because a host that varies by `Origin` would never
 * match: the browser sends that header for module scripts, but not when the cache is filled.
 */
async function respond(request: Request): Promise<Response> {
  const chosen = worker.registration.waiting === null ? undefined : await chosenCacheName();
  const cache = await caches.open(chosen ?? CACHE_NAME);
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
