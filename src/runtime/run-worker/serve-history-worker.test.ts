import { afterEach, expect, test, vi } from 'vitest';
import { INVARIANT_IDS } from '../../engine/invariants/invariant.ts';
import type { FromHistory } from '../workers/messages.ts';
import { applyDelta } from '../../projection/apply-delta.ts';
import { seriesOf } from '../../projection/metrics/jmx.ts';
import { EMPTY_VIEW } from '../../projection/view.ts';
import { runOfLink } from '../history-worker/head-start.ts';
import type { FromViewPort, ToViewPort } from '../api/messages.ts';
import { commandsUpToMoment } from '../api/script.ts';
import { serveHistoryWorker } from '../history-worker/serve-history-worker.ts';

vi.mock('@hpcc-js/wasm-zstd', () => ({ Zstd: { load: () => Promise.reject(new Error('no network')) } }));

const ports: MessagePort[] = [];
afterEach(() => ports.splice(0).forEach((port) => port.close()));

/** A history Worker, started at an address. `begin` gives it the channels of a run; the page asks for a view whenever it hears that there is more to come. */
function historyAt(link: string) {
  const [answers, deaths]: [number[], unknown[]] = [[], []];
  const take = serveHistoryWorker({
    link,
    answer: (question) => answers.push(question),
    die: (error) => deaths.push(error),
  });
  const begin = (expected: string) => {
    const [conductor, view] = [new MessageChannel(), new MessageChannel()];
    const shown: FromViewPort[] = [];
    const told: FromHistory[] = [];
    const ask = (message: ToViewPort): void => view.port1.postMessage(message);
    ports.push(conductor.port1, view.port1);
    conductor.port1.onmessage = (event) => void told.push(event.data as FromHistory);
    view.port1.onmessage = (event) => {
      shown.push(event.data as FromViewPort);
      if (shown.at(-1)?.type === 'readingOn') ask({ type: 'want' });
    };
    take({ conductor: conductor.port2, view: view.port2, expected: runOfLink(expected) });
    const moment = async (): Promise<number | undefined> => {
      ask({ type: 'want' });
      return (await vi.waitUntil(() => shown.find((one) => one.type === 'delta'), 20_000)).delta.nowUs;
    };
    return { shown, told, ask, moment, conductor: conductor.port1 };
  };
  return { take, begin, answers, deaths };
}

test('the moment of the link is shown without a conductor, and then that of the next run, of which the first hears nothing', async () => {
  const history = historyAt('#/1/first-look?t=3s');
  const first = history.begin('');
  expect(await first.moment()).toBe(3_000_000);
  history.take({ isFree: 4 });
  expect(history.answers).toEqual([4]);
  first.ask({ type: 'look', at: { kind: 'moment', atUs: 1_000_000 } });
  expect(await history.begin('#/1/first-look?t=2s').moment()).toBe(2_000_000);
  expect(first.shown).toHaveLength(1);
});

test('charts that are open before the run is get their samples when it is', async () => {
  const run = historyAt('').begin('');
  run.ask({ type: 'watchMetrics', series: [] });
  run.ask({ type: 'readFiles', request: 1, host: 'b1', prefix: '' });
  await vi.waitUntil(() => run.shown.length > 0);
  run.conductor.postMessage({ ...runOfLink('#/1/first-look'), type: 'open', request: 1, line: 0, atUs: 1_000_000 });
  await run.moment();
  expect(run.shown.find((one) => one.type === 'metrics')?.delta.timesUs).toEqual([500_000, 1_000_000]);
});

test('the samples before a link’s moment come by and by to a page that rests, and the run is answered meanwhile', async () => {
  const run = historyAt('#/1/first-look?t=120s').begin('');
  await run.moment();
  run.ask({ type: 'watchMetrics', series: [seriesOf('b1', 'LeaderCount')] });
  run.ask({ type: 'readFiles', request: 1, host: 'b1', prefix: 'none' });
  const { delta } = await vi.waitUntil(() => run.shown.find((one) => one.type === 'metrics'), 20_000);
  expect([delta.from, delta.timesUs.length]).toEqual([0, 240]);
  const types = run.shown.map(({ type }) => type);
  expect(types.indexOf('fileContents')).toBeLessThan(types.indexOf('metrics'));
});

test('one that cannot fetch zstd dies of it, so that the page is told and the next run has another', async () => {
  const history = historyAt('#/1/compression-race?t=3s');
  await vi.waitUntil(() => history.deaths.length > 0);
  expect(history.deaths).toEqual([new Error('no network')]);
});

test('the picture of a long past comes before its invariants are checked, which then say what they say of a run that was watched', async () => {
  const run = historyAt('#/1/acks1-loses-data?t=90s').begin('');
  await run.moment();
  const deltas = () => run.shown.flatMap((one) => (one.type === 'delta' ? [one.delta] : []));
  await vi.waitUntil(() => deltas().length === 2, 20_000);
  const [first, checked] = [deltas().slice(0, 1), deltas()].map((some) => some.reduce(applyDelta, EMPTY_VIEW));
  expect([first?.invariants, first?.lostRecordCount]).toEqual([[], 0]);
  const watched = historyAt('').begin('');
  const given = runOfLink('#/1/acks1-loses-data?t=90s');
  watched.conductor.postMessage({
    ...given,
    type: 'open',
    request: 1,
    line: 0,
    commands: given === null ? [] : commandsUpToMoment(given),
    atUs: 0,
  });
  watched.conductor.postMessage({ type: 'advance', toUs: 90_000_000 });
  watched.conductor.postMessage({ type: 'checkpoint', request: 2 });
  await vi.waitUntil(() => watched.told.length === 2, 20_000);
  await watched.moment();
  const whole = watched.shown
    .flatMap((one) => (one.type === 'delta' ? [one.delta] : []))
    .reduce(applyDelta, EMPTY_VIEW);
  expect(whole.lostRecordCount).toBeGreaterThan(0);
  expect(checked).toEqual(whole);
});

test('a moment of that past is checked when it is looked at, also before the first picture', async () => {
  const run = historyAt('#/1/acks1-loses-data?t=90s').begin('');
  run.ask({ type: 'look', at: { kind: 'moment', atUs: 89_000_000 } });
  const { delta } = await vi.waitUntil(() => run.shown.find((one) => one.type === 'delta'), 20_000);
  expect([delta.nowUs, delta.invariants?.length]).toEqual([89_000_000, INVARIANT_IDS.length]);
  expect(delta.lostRecordCount).toBeGreaterThan(0);
});
