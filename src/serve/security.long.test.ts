import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { buffer } from 'node:stream/consumers';
import { connect } from 'node:tls';
import type { KafkaConfig, SASLOptions } from 'kafkajs';
import { expect, test } from 'vitest';
import { API_KEYS } from '../engine/protocol/generated/apis.ts';
import { generateCertificate } from '../testing/certificate.ts';
import { temporaryPath } from '../testing/temporary-path.ts';
import { connectProducer, kafkaOf, sendEach, startTestCluster, storedValues } from './kafkajs.test-support.ts';
import { connectTo, howItEnds, rawRequest } from './raw-socket.test-support.ts';
import type { ClusterOptions } from './run/api.ts';

const [USER, PASSWORD] = ['al,ice=', 'open:sesame'];
const saslUsers = { [USER]: PASSWORD };
const METADATA = rawRequest(API_KEYS.Metadata, 1, [255, 255, 255, 255]);
const sized = (text: string): number[] => [0, 0, 0, text.length, ...Buffer.from(text)];
const handshake = (version: number, mechanism = 'PLAIN') => rawRequest(17, version, sized(mechanism).slice(2));
const token = (password: string) => sized(`\0${USER}\0${password}`);

async function secured(options: ClusterOptions) {
  const lines: string[] = [];
  const cluster = await startTestCluster({
    brokers: 1,
    topics: [{ name: 'orders' }],
    log: (line) => void lines.push(line),
    ...options,
  });
  const connectOnce = (config: Partial<KafkaConfig>) =>
    kafkaOf(cluster, 'shop', { retry: { retries: 0 }, connectionTimeout: 30_000, ...config })
      .admin()
      .connect();
  return { cluster, lines, connectOnce };
}

function keyPair() {
  const { cert, key } = generateCertificate(temporaryPath('broker'));
  return { cert: readFileSync(cert), key: readFileSync(key, 'utf8') };
}

test.each(['plain', 'scram-sha-256', 'scram-sha-512'])(
  '%s accepts only the right password, and neither records nor logs it',
  async (mechanism) => {
    const record = temporaryPath('run.jsonl');
    const { cluster, lines, connectOnce } = await secured({ saslUsers, record });
    const as = (username: string, password: string) => ({ sasl: { mechanism, username, password } as SASLOptions });
    await sendEach(await connectProducer(kafkaOf(cluster, 'shop', as(USER, PASSWORD))), ['in the clear']);
    for (const wrong of [as(USER, 'sesame'), as('constructor', PASSWORD)])
      await expect(connectOnce(wrong)).rejects.toThrow(/Invalid username or password|due to invalid credentials/);
    await cluster.stop();
    const recorded = readFileSync(record, 'utf8').replaceAll(/(?<="frame":")[^"]+/g, (frame) => atob(frame));
    expect(recorded).toContain('in the clear');
    expect(recorded + lines.join()).not.toMatch(/sesame|al(,|=2C)ice/);
  },
);

test.each([
  ['no authentication', [], false],
  ['only a handshake', [handshake(1)], false],
  ['a token without a handshake', [rawRequest(36, 0, token(PASSWORD))], false],
  ['another mechanism', [handshake(1, 'GSSAPI')], false],
  ['a second try', [handshake(1), rawRequest(36, 0, token('wrong')), rawRequest(36, 0, token(PASSWORD))], false],
  ['a wrong bare token', [handshake(0), Uint8Array.from(token('wrong'))], false],
  ['the right bare token', [handshake(0), Uint8Array.from(token(PASSWORD))], true],
  ['the right token', [rawRequest(API_KEYS.ApiVersions, 1), handshake(1), rawRequest(36, 0, token(PASSWORD))], true],
])('Metadata is served only after authentication: %s', async (_, frames, isServed) => {
  const { cluster } = await secured({ saslUsers });
  const socket = await connectTo(cluster.bootstrapServers[0] ?? '');
  expect((await buffer(socket.end(Buffer.concat([...frames, METADATA])))).includes('orders')).toBe(isServed);
});

test("the Java client's anonymous first request does not decide its client id", async () => {
  const { cluster } = await secured({ saslUsers });
  const socket = await connectTo(cluster.bootstrapServers[0] ?? '');
  expect((await buffer(socket.end(rawRequest(API_KEYS.ApiVersions, 0)))).readInt32BE(4)).toBe(7);
  expect((await cluster.describe()).clientIds).toEqual([]);
});

test('a TLS client writes through a kill, and a plaintext client is rejected', async () => {
  const tls = keyPair();
  const { cluster, lines, connectOnce } = await secured({ tls });
  const producer = await connectProducer(kafkaOf(cluster, 'shop', { ssl: { ca: tls.cert } }));
  await sendEach(producer, ['a']);
  await cluster.kill(1);
  await cluster.restart(1);
  await cluster.leaderOf('orders', 0);
  await sendEach(producer, ['b']);
  expect(await storedValues(cluster)).toEqual(['a', 'b']);
  await expect(connectOnce({})).rejects.toThrow(/connection/i);
  expect(lines.join()).toContain('The client must use TLS');
  await expect(secured({ tls: { ...tls, key: keyPair().key } })).rejects.toThrow('does not belong to the certificate');
  await expect(secured({ tls: { ...tls, key: 'broker.key' } })).rejects.toThrow('the TLS key is not');
});

test('a cluster without security names the option that a client needs', async () => {
  const { lines, connectOnce } = await secured({});
  await expect(connectOnce({ sasl: { mechanism: 'plain', username: USER, password: PASSWORD } })).rejects.toThrow(
    /SASL state/,
  );
  await expect(connectOnce({ ssl: true })).rejects.toThrow(/connection/i);
  expect(lines.join()).toMatch(/--sasl-user.*--tls-cert/);
});

test('the passwords in broker configs are not recorded', async () => {
  const record = temporaryPath('run.jsonl');
  const brokerConfigs = { 'ssl.key.password': PASSWORD, 'listener.name.external.plain.sasl.jaas.config': PASSWORD };
  const { cluster, lines } = await secured({ brokerConfigs, record });
  await cluster.stop();
  expect(lines[0]).toContain('ssl.key.password has no effect');
  expect(readFileSync(record, 'utf8')).not.toContain(PASSWORD);
});

test('a killed broker resets a TLS connection', async () => {
  const tls = keyPair();
  const { cluster } = await secured({ tls });
  const socket = connect({ socket: await connectTo(cluster.bootstrapServers.join()), ca: tls.cert, host: '127.0.0.1' });
  socket.write(METADATA);
  await once(socket, 'data');
  const end = howItEnds(socket);
  await cluster.kill(1);
  expect(await end).toBe('ECONNRESET');
});
