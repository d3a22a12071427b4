// @vitest-environment dom
import { expect, onTestFinished, test } from 'vitest';
import { required } from '../engine/kernel/assert.ts';
import { openLink, textsOf, type LivePage } from '../ui/lessons/live-page.test-support.tsx';
import { articleText, figuresOf } from './figures.test-support.ts';

/** These tests compare the numbers in "Why Kafka is fast" with what its figures show. */
const ARTICLE = 'why-kafka-is-fast';
const HEADLINE = '.embed-head';
const SECOND_US = 1_000_000;

async function openFigure(name: string): Promise<LivePage> {
  const { search, hash } = required(figuresOf(ARTICLE, 'en').get(name), `the figure ${name}`);
  const before = location.href;
  // The embedded page reads its parts from the window's address.
  history.replaceState(null, '', search);
  onTestFinished(() => history.replaceState(null, '', before));
  return openLink(`${search}&paused${hash}`);
}

/** Returns the numbers that a sentence of the article quotes, which must be the same in both languages. Each `#` is one. */
function quoted(english: string, korean: string): readonly number[] {
  const numbersIn = (language: string, sentence: string): number[] => {
    const text = articleText(ARTICLE, language).replaceAll('\n', ' ');
    return required(new RegExp(sentence.replaceAll('#', '(\\d+)')).exec(text), sentence)
      .slice(1)
      .map(Number);
  };
  const numbers = numbersIn('en', english);
  expect(new Set(numbersIn('ko', korean))).toEqual(new Set(numbers));
  return numbers;
}

/** Plays on for some seconds, and expects the mean rates of those seconds. Acknowledgments come in batches, and so may be 10 % off. */
async function expectRates(
  page: LivePage,
  offered: number | undefined,
  acknowledged = NaN,
  seconds = 5,
): Promise<void> {
  await playFor(page, seconds);
  const points = page.state.view.load?.points.slice(-seconds) ?? [];
  const mean = points.reduce((sum, point) => sum + point.acknowledgedPerSecond, 0) / points.length;
  expect(Math.abs(mean / acknowledged - 1), `a rate of ${mean}`).toBeLessThan(0.1);
  if (offered !== undefined) expect(points.at(-1)?.offeredPerSecond).toBeCloseTo(offered, 0);
}

async function playFor(page: LivePage, seconds: number): Promise<void> {
  const untilUs = page.state.view.nowUs + seconds * SECOND_US;
  await page.until(() => {
    // Unlike a real embed, this page pauses at a scenario's captions.
    if (page.state.phase === 'paused') page.playground.session.play();
    expect(page.state.view.nowUs).toBeGreaterThanOrEqual(untilUs);
  });
  page.playground.session.pause();
}

/** Returns how many partitions of `orders` each broker leads. */
function leaderCounts({ state: { view } }: LivePage): number[] {
  const leaders = view.partitions.filter(({ topic }) => topic === 'orders').map(({ leader }) => leader);
  return view.brokers.map(({ brokerId }) => leaders.filter((leader) => leader === brokerId).length);
}

test('without batches, four requests for each record limit the rate, whatever the load', async () => {
  const page = await openFigure('requests');
  const [cardKb = NaN, requestMs] = quoted('carries # kB/s .*? takes # ms', '방향마다 # kB/s.*? # ms');
  expect(page.state.view.run.hardware).toMatchObject({ networkBytesPerSecond: cardKb * 1000, requestMs });
  const [offered, , acknowledged = NaN] = quoted(
    'offers # records of # kB .*? only about #',
    '프로듀서는 # kB짜리 레코드를 초당 #개씩.*? 약 #개뿐',
  );
  await page.untilText(HEADLINE, /broker 1’s request threads: \d+ requests/);
  const requests = Number(/(\d+) requests/.exec(textsOf(HEADLINE).join())?.[1]);
  expect(Math.round(requests / acknowledged)).toBe(4);
  await expectRates(page, offered, acknowledged);
  await page.playground.session.send({
    type: 'alterProducer',
    client: 'producer-1',
    workload: { recordsPerSecond: 200 },
  });
  await playFor(page, 5);
  await expectRates(page, 200, acknowledged);
});

test('a batch has one record without linger.ms, and five with it', async () => {
  const page = await openFigure('batches');
  const [, lingerMs] = quoted('`linger.ms` was #, .*? Now it is #', '`linger.ms`가 #이어서.*? #으로 늘렸고');
  await page.untilText('[data-control="linger.ms"]', `linger.ms ${lingerMs}`);
  await page.untilText('.sent-batches li', /^Sent: time up5 records · waited 4\.0 s.*Sent at once1 record/);
});

test('only a full batch shrinks, and not one of random bytes', async () => {
  const page = await openFigure('codecs');
  const [count, lz4, gzip] = quoted(
    'full batch of # records shrinks to #% with lz4, and to #% with gzip or zstd',
    '레코드 #개로 가득 찬 배치는 lz4로 #%, gzip이나 zstd로 #%',
  );
  await page.untilText('.codec-table thead', `${count} records`);
  // Each row has the share of one record, and then that of a full batch.
  const shares = (column: number): number[] =>
    textsOf('.codec-share').flatMap((text, i) => (i % 2 === column ? [Number.parseInt(text, 10)] : []));
  expect(Math.min(...shares(0))).toBe(100);
  expect(shares(1)).toEqual([100, gzip, expect.any(Number), lz4, gzip]);
  await page.click('Random bytes');
  expect(Math.min(...shares(1))).toBeGreaterThan(90);
});

test('the page cache has the quoted batches, and the disk does not', async () => {
  const page = await openFigure('page-cache');
  const [first, last = NaN] = quoted('Batches # to # are only', '배치 #부터 #까지는');
  const replica = page.state.view.brokers[0]?.replicas.find(({ key }) => key === 'orders-0');
  expect(replica).toMatchObject({ flushedOffset: first, logEndOffset: last + 1 });
});

test('a Fetch finds its offset through the quoted segment and index entry', async () => {
  const page = await openFigure('segments');
  const [offset, segment, entry] = quoted(
    'To find offset #, .*? which is #.*? nearest is #',
    '오프셋 #를 찾을 때.*? 가장 큰 #을.*? 가까운 것은 #입니다',
  );
  await page.untilText('.index-entry.found', `offset ${entry} ≤ ${offset}`);
  expect(document.querySelector<HTMLElement>('.index-entry.found')?.dataset['segment']).toMatch(`0${segment}.log`);
});

test('one partition fills its leader’s network, and three keep up', async () => {
  const page = await openFigure('partitions');
  const [one] = quoted('carries about # records per second instead', '8개에서 약 #개로');
  const [all] = quoted('keeps up with all # records', '초당 레코드 #개를 모두');
  await page.untilText(HEADLINE, 'broker 1’s network out: 3 ×');
  await expectRates(page, all, one);
  await playFor(page, 10);
  expect(leaderCounts(page)).toEqual([1, 1, 1]);
  await expectRates(page, all, all);
  await page.untilText(HEADLINE, 'No bottleneck');
});

test('a new broker without replicas does not raise the rate', async () => {
  const page = await openFigure('new-broker');
  const [rate] = quoted('three brokers carry about # records', '세 대가 평균 초당 레코드 약 #개');
  await page.untilText(HEADLINE, 'network out on brokers 1, 2 and 3');
  expect(leaderCounts(page)).toEqual([4, 4, 4, 0]);
  await expectRates(page, undefined, rate, 20);
});

test('four brokers with three leaders each keep up with the quoted load', async () => {
  const page = await openFigure('four-brokers');
  const [rate] = quoted(
    'instead of four, and the cluster keeps up with # records',
    '클러스터는 초당 레코드 #개를 처리합니다',
  );
  await page.untilText(HEADLINE, `No bottleneck: the cluster keeps up with ${rate} records`);
  expect(leaderCounts(page)).toEqual([3, 3, 3, 3]);
  await expectRates(page, rate, rate);
});
