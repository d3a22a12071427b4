/** Answers the page's requests from what was kept of this version. Built into `sw.js`, where the build puts in the two constants. */
declare const PRECACHED_FILES: readonly string[];
declare const PRECACHED_VERSION: string;

const worker = self as unknown as ServiceWorkerGlobalScope;
/** Several folders of a host may hold a Highwater each. */
const OWN = `highwater ${worker.registration.scope} `;
const KEPT = OWN + PRECACHED_VERSION;

worker.addEventListener('install', (event) => event.waitUntil(keepFiles()));
worker.addEventListener('activate', (event) => event.waitUntil(forgetOthers()));
worker.addEventListener('fetch', (event) => {
  const { request } = event;
  if (request.method === 'GET' && new URL(request.url).origin === worker.location.origin)
    event.respondWith(answer(request));
});

async function keepFiles(): Promise<void> {
  const cache = await caches.open(KEPT);
  // What the browser itself remembers may be of an older version.
  await cache.addAll(PRECACHED_FILES.map((file) => new Request(file, { cache: 'reload' })));
}

/** Runs when no tab of an older version is open any more. */
async function forgetOthers(): Promise<void> {
  for (const name of await caches.keys()) if (name.startsWith(OWN) && name !== KEPT) await caches.delete(name);
  await worker.clients.claim();
}

async function answer(request: Request): Promise<Response> {
  const cache = await caches.open(KEPT);
  const isFolder = request.url.split(/[?#]/)[0] === worker.registration.scope;
  return (await cache.match(isFolder ? 'index.html' : request, { ignoreSearch: true })) ?? fetch(request);
}
