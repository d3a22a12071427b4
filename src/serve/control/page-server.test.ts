import { once } from 'node:events';
import { get, type IncomingMessage } from 'node:http';
import { expect, it } from 'vitest';
import { WebSocket, type ClientOptions } from 'ws';
import { MAX_CONTROL_MESSAGE_BYTES } from '../../runtime/api/control.ts';
import { MAX_PAGES } from './page-server.ts';
import { clusterWithPage, openPage } from './page.test-support.ts';

/** Returns the HTTP status of a WebSocket handshake. A socket that is accepted stays open. */
function handshake(url: string, options: ClientOptions): Promise<number | undefined> {
  return new Promise((resolve, reject) => {
    new WebSocket(url, options)
      .on('upgrade', ({ statusCode }) => resolve(statusCode))
      .on('unexpected-response', (_, { statusCode }) => resolve(statusCode))
      .on('error', reject);
  });
}

async function statusOf(url: string, headers: Readonly<Record<string, string>>): Promise<number | undefined> {
  const [response] = (await once(get(url, { headers }), 'response')) as [IncomingMessage];
  return response.resume().statusCode;
}

it('accepts a control connection only with the token, its own Origin and an allowed Host', async () => {
  const { controlUrl, origin } = await clusterWithPage();
  const { port } = new URL(origin);
  const named = (name: string) => ({ origin: `http://${name}:${port}`, headers: { Host: `${name}:${port}` } });
  expect({
    valid: await handshake(controlUrl, { origin }),
    localhost: await handshake(controlUrl, named('localhost')),
    noToken: await handshake(controlUrl.replace(/\?.*/, ''), { origin }),
    wrongToken: await handshake(controlUrl.replace(/token=.*/, `token=${'A'.repeat(32)}`), { origin }),
    noOrigin: await handshake(controlUrl, {}),
    otherOrigin: await handshake(controlUrl, { origin: 'http://other.test' }),
    otherPort: await handshake(controlUrl, { origin: 'http://127.0.0.1:1' }),
    otherHost: await handshake(controlUrl, named('other.test')),
    otherPath: await handshake(controlUrl.replace('/control', '/other'), { origin }),
  }).toEqual({
    valid: 101,
    localhost: 101,
    noToken: 401,
    wrongToken: 401,
    noOrigin: 403,
    otherOrigin: 403,
    otherPort: 403,
    otherHost: 403,
    otherPath: 404,
  });
});

it('serves files only to an allowed Host, and never a service worker', async () => {
  const { origin } = await clusterWithPage();
  expect(await statusOf(origin, {})).toBe(200);
  expect(await statusOf(origin, { Host: 'other.test' })).toBe(403);
  expect(await statusOf(`${origin}/sw.js`, { 'Service-Worker': 'script' })).toBe(404);
});

it('limits the number of pages', async () => {
  const { controlUrl, origin } = await clusterWithPage();
  for (let i = 0; i < MAX_PAGES; i++) expect(await handshake(controlUrl, { origin })).toBe(101);
  expect(await handshake(controlUrl, { origin })).toBe(503);
});

it('reports a wrong token to the page as an unreachable cluster', async () => {
  const { controlUrl, origin } = await clusterWithPage();
  const page = openPage({ controlUrl: `${controlUrl}x`, origin });
  expect(await page.until(({ failure }) => failure?.kind)).toBe('unreachable');
});

it('closes only the connection that sent an invalid or oversized message, and logs the reason', async () => {
  const served = await clusterWithPage();
  const page = openPage(served);
  const closeCodeAfter = async (message: string): Promise<unknown> => {
    const socket = new WebSocket(served.controlUrl, { origin: served.origin });
    await once(socket, 'open');
    socket.send(message);
    return (await once(socket, 'close'))[0];
  };
  for (const message of ['{', 'null', '{"type":"toString"}', '{"type":"look","at":{"kind":"moment","atUs":"1"}}'])
    expect(await closeCodeAfter(message)).toBe(1008);
  expect(await closeCodeAfter(' '.repeat(MAX_CONTROL_MESSAGE_BYTES + 1))).toBe(1009);
  expect(served.logged).toHaveLength(5);
  expect(served.logged[3]).toContain('invalid message: at.atUs expected a number');
  await page.until(({ phase }) => phase === 'playing');
  expect(page.sockets).toHaveLength(1);
  expect(await page.session.send({ type: 'killProcess', machine: 'b1' })).toMatchObject({ ok: true });
});

it("rejects a page's invalid command, and one that only a real client may issue", async () => {
  const page = openPage(await clusterWithPage());
  await page.until(({ phase }) => phase === 'playing');
  expect(await page.session.send({ type: 'slowLink', from: 'b1', to: 'b2', latencyMs: 1e9 })).toEqual({
    ok: false,
    reason: expect.stringContaining('latencyMs expected'),
  });
  expect(await page.session.send({ type: 'addExternalClient', name: 'x', clientId: 'x' })).toEqual({
    ok: false,
    reason: "Only a real client's connection can issue addExternalClient.",
  });
});
