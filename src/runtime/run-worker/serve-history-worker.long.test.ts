import { afterEach, expect, test, vi } from 'vitest';
import type { FromHistory } from '../workers/messages.ts';
import { seriesOf } from '../../projection/metrics/jmx.ts';
import { decodeLink } from '../../scenario/links/link.ts';
import { toRunRequest } from '../api/run-request.ts';
import type { FromViewPort, ToViewPort } from '../api/messages.ts';
import { commandsUpToOpening } from '../api/script.ts';
import { serveHistoryWorker } from '../history-worker/serve-history-worker.ts';
import { invariantIdsOf } from '../../projection/cluster/project.ts';

vi.mock('@hpcc-js/wasm-zstd', () => ({ Zstd: { load: () => Promise.reject(new Error('no network')) } }));

const ports: MessagePort[] = [];
afterEach(() => ports.splice(0).forEach((port) => port.close()));

/**
 * A history Worker. `begin` gives it the channels of a run; the page asks for a view whenever it hears that there is
 * more to come.
 */
function newHistory() {
  const [answers, deaths]: [number[], unknown[]] = [[], []];
  const take = serveHistoryWorker({
    answer: (question) => answers.push(question),
    die: (error) => deaths.push(error),
  });
  const begin = () => {
    const [conductor, view] = [new MessageChannel(), new MessageChannel()];
    const shown: FromViewPort[] = [];
    const notifications: FromHistory[] = [];
    const ask = (message: ToViewPort): void => view.port1.postMessage(message);
    ports.push(conductor.port1, view.port1);
    conductor.port1.onmessage = (event) => void notifications.push(event.data as FromHistory);
    view.port1.onmessage = (event) => {
      const message = event.data as FromViewPort;
      shown.push(...(message.type === 'batch' ? message.messages : [message]));
      if (shown.at(-1)?.type === 'readingOn') ask({ type: 'want' });
    };
    take({ conductor: conductor.port2, view: view.port2 });
    const moment = async (): Promise<number | undefined> => {
      ask({ type: 'want' });
      return (await vi.waitUntil(() => shown.find((one) => one.type === 'delta'), 20_000)).delta.nowUs;
    };
    const open = async (link: string): Promise<void> => {
      const decoded = decodeLink(link);
      if (!decoded.ok) throw new Error(decoded.reason);
      const run = toRunRequest(decoded.run);
      const { scenario, seed, momentUs: atUs } = run;
      conductor.port1.postMessage({
        type: 'open',
        request: 1,
        line: 0,
        scenario,
        seed,
        commands: commandsUpToOpening(run),
        atUs,
      });
      await vi.waitUntil(() => notifications.length > 0 || deaths.length > 0, 20_000);
    };
    return { shown, ask, moment, open };
  };
  return { take, begin, answers, deaths };
}

test('a reused history Worker shows the next run and sends nothing more to the previous one', async () => {
  const history = newHistory();
  const first = history.begin();
  await first.open('#/1/first-look?t=3s');
  expect(await first.moment()).toBe(3_000_000);
  history.take({ isFree: 4 });
  expect(history.answers).toEqual([4]);
  first.ask({ type: 'look', at: { kind: 'moment', atUs: 1_000_000 } });
  const second = history.begin();
  await second.open('#/1/first-look?t=2s');
  expect(await second.moment()).toBe(2_000_000);
  expect(first.shown).toHaveLength(1);
});

test('sends samples to charts that subscribed before the run opened', async () => {
  const run = newHistory().begin();
  run.ask({ type: 'watchMetrics', series: [] });
  run.ask({ type: 'readFiles', request: 1, host: 'b1', prefix: '' });
  await vi.waitUntil(() => run.shown.length > 0, 20_000);
  await run.open('#/1/first-look?t=1s');
  await run.moment();
  expect(run.shown.find((one) => one.type === 'metrics')?.delta.timesUs).toEqual([500_000, 1_000_000]);
});

test('sends historical samples to an idle page without blocking other requests', async () => {
  const run = newHistory().begin();
  await run.open('#/1/first-look?t=120s');
  await run.moment();
  run.ask({ type: 'watchMetrics', series: [seriesOf('b1', 'LeaderCount')] });
  run.ask({ type: 'readFiles', request: 1, host: 'b1', prefix: 'none' });
  const { delta } = await vi.waitUntil(() => run.shown.find((one) => one.type === 'metrics'), 20_000);
  expect([delta.from, delta.timesUs.length]).toEqual([0, 240]);
  const types = run.shown.map(({ type }) => type);
  expect(types.indexOf('fileContents')).toBeLessThan(types.indexOf('metrics'));
});

test('crashes if zstd cannot be loaded and nobody can press Retry', async () => {
  const history = newHistory();
  await history.begin().open('#/1/compression-race?t=3s');
  expect(history.deaths).toEqual([new Error('no network')]);
});

test('a past moment of a long run is shown with its invariants and losses', async () => {
  const run = newHistory().begin();
  await run.open('#/1/acks1-loses-data?t=90s');
  run.ask({ type: 'look', at: { kind: 'moment', atUs: 89_000_000 } });
  const { delta } = await vi.waitUntil(() => run.shown.find((one) => one.type === 'delta'), 20_000);
  expect([delta.nowUs, delta.invariants?.map(({ id }) => id)]).toEqual([89_000_000, invariantIdsOf('zookeeper')]);
  expect(delta.lostRecordCount).toBeGreaterThan(0);
});
