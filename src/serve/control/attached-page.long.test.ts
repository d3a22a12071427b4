import { describe, expect, it, onTestFinished } from 'vitest';
import { pageHost } from '../../app/terminal/page-host.ts';
import { setUiState } from '../../app/store/playground-store.ts';
import { newEnvironment } from '../../kafka-tools/shell/process.ts';
import { Shell } from '../../kafka-tools/shell/shell.ts';
import { FLOW_GROUPS, type FlowWatch } from '../../projection/flow/flow-view.ts';
import { plainText } from '../../projection/narration/sentence.ts';
import type { View } from '../../projection/view.ts';
import { formatFact } from '../../projection/why/format-why.ts';
import type { WhyQuestion } from '../../projection/why/why-view.ts';
import { REPEATED_MODES } from '../../testing/sweep/seeds.ts';
import {
  clusterWithPage,
  connectProducer,
  kafkaClient,
  openPage,
  produce,
  type TestPage,
} from './page.test-support.ts';

const ALL_FLOW: FlowWatch = {
  focus: null,
  hidden: [],
  groups: FLOW_GROUPS.filter((group) => group !== 'pulse'),
  separatesServers: false,
  untilUs: null,
  screenUs: 1_000_000,
  screens: 2,
  unfolded: [],
};

function highWatermarkOf({ brokers }: View): number {
  return Math.max(
    0,
    ...brokers.flatMap(({ replicas }) => replicas.find(({ key }) => key === 'orders-0')?.highWatermark ?? []),
  );
}

async function why({ session, store }: TestPage, question: WhyQuestion): Promise<string> {
  const answer = await session.requestExplanation(question);
  const { servers } = store.getState().view.run;
  return (answer?.steps ?? []).map(({ fact }) => plainText(formatFact(servers, 'en', fact))).join('\n');
}

describe.each(REPEATED_MODES)('a page on a served %s cluster', (mode) => {
  it('shows a client that produced before it attached, with its records and requests', async () => {
    const served = await clusterWithPage({ mode });
    await produce(await connectProducer(served, '<b>주문 app</b>'), 'one', 'two');
    const page = openPage(served);
    const client = await page.until(({ view }) => view.externals[0]);
    expect(client).toMatchObject({
      name: '<b>주문 app</b>',
      side: 'producer',
      produced: { count: 2, topic: 'orders' },
    });
    expect(page.store.getState().status?.served?.bootstrapServers).toEqual(served.cluster.bootstrapServers);
    page.watchFocus('orders-0');
    const replicas = await page.until(({ focus }) => focus?.replicas);
    expect(replicas.map(({ records }) => records.map(({ value }) => value))).toEqual(
      [1, 2, 3].map(() => ['one', 'two']),
    );
    page.watchFlow({ ...ALL_FLOW, involving: [client.host] });
    const request = await page.until(({ flow }) =>
      flow?.messages.find(({ from, kind }) => from === client.host && kind === 'produce'),
    );
    const opened = await page.session.openMessage(request.id);
    expect(served.logged).toEqual([]);
    expect(new TextDecoder().decode(opened?.bytes)).toContain('two');
    expect(opened?.because.at(-1)?.fact).toEqual({ type: 'externalRequest', host: client.host });
  });

  it("kills the leader, and traces the client's lost connection and the election to that", async () => {
    const served = await clusterWithPage({ mode });
    const producer = await connectProducer(served, 'billing');
    await produce(producer, 'before');
    const page = openPage(served);
    const leader = await page.until(({ view }) => view.partitions[0]?.leader);
    expect(await page.session.send({ type: 'killProcess', machine: `b${leader}` })).toMatchObject({ ok: true });
    await produce(producer, 'after');
    await page.until(({ view }) => highWatermarkOf(view) === 2);
    const explanation = await why(page, { kind: 'machine', host: 'billing' });
    expect(explanation).toContain(`Its connection to broker ${leader} was closed or refused`);
    expect(explanation).toContain(`Broker ${leader} was killed`);
    expect(await why(page, { kind: 'leader', key: 'orders-0' })).toContain(`Broker ${leader} was killed`);
  });

  it.each(['replicas', 'cluster'] as const)('follows a failover in the story of %s', async (stage) => {
    const served = await clusterWithPage({ mode });
    const producer = await connectProducer(served, 'billing');
    await produce(producer, 'before');
    const page = openPage(served);
    page.watchStory({ stage, focus: 'orders-0', topics: ['orders'], clients: null, followsSamples: false });
    await page.until(({ stageStory }) => stageStory);
    const leader = await page.until(({ view }) => view.partitions[0]?.leader);
    await page.session.send({ type: 'killProcess', machine: `b${leader}` });
    await produce(producer, 'after');
    await page.until(({ view }) => highWatermarkOf(view) === 2);
    const { stageStory } = page.store.getState();
    expect(stageStory?.cause).toMatchObject({ type: 'killProcess' });
    expect(stageStory?.steps.map((step) => step.kind === 'decision' && step.event.type)).toContain('LeaderElected');
    expect(stageStory?.messages.filter(({ client }) => client !== `b${leader}`)).not.toEqual([]);
  });

  it('shows in Producer what the requests of a real client reveal, and nothing else', async () => {
    const served = await clusterWithPage({ mode });
    const producer = await connectProducer(served, 'billing');
    const page = openPage(served);
    const watched = { host: 'billing', topic: 'orders', partitionCount: 1 };
    await produce(producer, 'before');
    page.watchStory({
      stage: 'producer',
      focus: 'orders-0',
      topics: ['orders'],
      clients: ['billing'],
      followsSamples: false,
      producer: watched,
    });
    await page.until(({ stageStory }) => stageStory?.producer);
    await produce(producer, 'one', 'two', 'three');
    const sender = await page.until(({ stageStory }) =>
      stageStory?.producer?.rows[0]?.sent[0]?.recordCount === 3 ? stageStory.producer : null,
    );
    expect(sender).toMatchObject({
      isReal: true,
      configs: null,
      inside: null,
      lanes: [{ partitions: [{ isLeader: true }] }],
    });
    expect(sender.rows[0]).toMatchObject({ open: null, closed: [], wait: null });
    expect(sender.rows[0]?.sent[0]).toMatchObject({ reason: null, waitedUs: null, codec: 'none', sentBytes: 93 });
  });

  it('serves every panel', async () => {
    const served = await clusterWithPage({ mode });
    const page = openPage(served);
    const server = await page.until(({ view }) => view.quorum.servers[0]?.host);
    await produce(await connectProducer(served, 'billing'), 'one');
    page.watchControllers({ focus: 'orders-0' });
    page.watchClients({ producer: null, group: null, record: { kind: 'offset', key: 'orders-0', offset: 0 } });
    page.watchMetrics(['b1 MessagesInPerSec']);
    if (mode === 'kraft') page.session.watchMetadataLog({ host: null, hidesRoutine: true });
    else page.watchZnodes(server);
    setUiState(page.store, { files: { host: 'b1', path: null, from: 0, dropped: null } });
    const files = await page.until(({ files: view }) => view?.files);
    const path = files.find((file) => /orders-0\/0+\.log$/.test(file.path))?.path ?? '';
    setUiState(page.store, { files: { host: 'b1', path, from: 0, dropped: null } });
    await page.until(
      ({ files: view, controllers, clients, metrics }) => view?.chosen && controllers && clients && metrics,
    );
    await page.until(({ metadataLog, znodes }) => metadataLog ?? znodes);
    const [log] = await page.session.readFiles('b1', path);
    expect(new TextDecoder().decode(log?.bytes)).toContain('one');
    expect(served.logged).toEqual([]);
  });
});

it("explains a client's rejected write by the replicas that are missing", async () => {
  const topics = [{ name: 'orders', replicationFactor: 3, configs: { 'min.insync.replicas': '3' } }];
  const served = await clusterWithPage({ topics });
  const follower = ((await served.cluster.leaderOf('orders', 0)) % 3) + 1;
  await served.cluster.shutdown(follower);
  const producer = kafkaClient(served, 'billing').producer({ retry: { retries: 0 } });
  await producer.connect();
  onTestFinished(() => producer.disconnect());
  await expect(produce(producer, 'one')).rejects.toThrow('fewer in-sync replicas');
  const page = openPage(served);
  expect(await page.until(({ view }) => view.externals[0]?.recentError)).toBe('NOT_ENOUGH_REPLICAS');
  const explanation = await why(page, { kind: 'machine', host: 'billing' });
  expect(explanation).toContain('responded to its Produce request with NOT_ENOUGH_REPLICAS');
  expect(explanation).toMatch(new RegExp(`Broker ${follower} .*SIGTERM`));
});

it("places a consumer on the consumers' side, and cuts and heals its links from the terminal", async () => {
  const served = await clusterWithPage();
  const producer = await connectProducer(served, 'billing');
  const consumer = kafkaClient(served, 'audit log').consumer({ groupId: 'audit', maxWaitTimeInMs: 100 });
  const read: string[] = [];
  await consumer.subscribe({ topic: 'orders', fromBeginning: true });
  await consumer.run({ eachMessage: async ({ message }) => void read.push(String(message.value)) });
  onTestFinished(() => consumer.disconnect());
  await produce(producer, 'one');
  const page = openPage(served);
  const client = await page.until(({ view }) => view.externals.find(({ side }) => side === 'consumer'));
  expect(client).toMatchObject({ name: 'audit log', fetched: { count: 1, topic: 'orders' } });
  const lines: string[] = [];
  const run = (line: string): Promise<unknown> => {
    const screen = {
      print: (_: unknown, text: string) => lines.push(text),
      echo: () => undefined,
      statusChanged: () => undefined,
    };
    const shell = new Shell(newEnvironment(pageHost(page)), screen);
    shell.type(line);
    shell.endInput();
    return shell.run();
  };
  await run('cut-link "audit log"');
  await page.until(({ view }) => view.links.length === 3);
  await produce(producer, 'two');
  expect(await why(page, { kind: 'machine', host: client.host })).toMatch(/get no response\.\n.*link/);
  expect(read).toEqual(['one']);
  await run('heal-link "audit log"');
  await expect.poll(() => read, { timeout: 30_000 }).toEqual(['one', 'two']);
  expect(lines).toEqual([]);
});

it('keeps the viewed past while the cluster and its bounded history move on', async () => {
  const served = await clusterWithPage({}, { steps: 2000 });
  const producer = await connectProducer(served, 'billing');
  await produce(producer, 'one');
  const page = openPage(served);
  const pastUs = await page.until(({ view }) => highWatermarkOf(view) === 1 && view.nowUs);
  await produce(producer, 'two');
  page.session.seekTo(pastUs);
  await page.until(({ phase, view }) => phase === 'history' && view.nowUs === pastUs);
  while (served.window.live.startUs <= pastUs) await produce(producer, 'more');
  page.session.seekTo(pastUs - 1);
  expect(highWatermarkOf(await page.until(({ view }) => view.nowUs === pastUs - 1 && view))).toBe(1);
  page.session.play();
  const startUs = await page.until(
    ({ phase, view, status }) => phase === 'playing' && highWatermarkOf(view) > 2 && status?.served?.historyStartUs,
  );
  expect(startUs).toBeGreaterThan(pastUs);
  const [first] = page.store.getState().view.events;
  expect(await why(page, { kind: 'event', id: first?.id ?? -1 })).toContain('older than the history');
  page.session.seekTo(0);
  expect(
    await page.until(({ phase, view, time }) => phase === 'history' && view.nowUs < time.headUs && view.nowUs),
  ).toBeGreaterThan(pastUs);
});

it('applies a command to the present while the past is shown, and returns there', async () => {
  const page = openPage(await clusterWithPage());
  await page.until(({ view }) => view.brokers.length > 0);
  page.session.seekTo(1000);
  await page.until(({ view }) => view.nowUs === 1000);
  await page.session.send({ type: 'pauseProcess', machine: 'b3' });
  const state = await page.until((now) => now.view.brokers[2]?.process === 'paused' && now);
  expect([state.phase, state.time.branches.length]).toEqual(['playing', 1]);
});

it('attaches again after a lost connection, without the state that changed meanwhile', async () => {
  const served = await clusterWithPage();
  await served.cluster.cutLink(1, 2);
  const page = openPage(served);
  page.watchFocus('orders-0');
  await page.until(({ view }) => view.links.length === 1);
  page.sockets[0]?.terminate();
  await served.cluster.healLink(1, 2);
  await produce(await connectProducer(served, 'billing'), 'one');
  await page.until(({ view, focus }) => view.links.length === 0 && focus?.replicas[0]?.records.length === 1);
  expect(page.sockets.length).toBeGreaterThan(1);
  await served.cluster.stop();
  await page.until(({ status }) => status?.served?.isConnected === false);
  expect(await page.session.send({ type: 'killProcess', machine: 'b1' })).toEqual({
    ok: false,
    reason: 'The page is not connected to the cluster.',
  });
});
