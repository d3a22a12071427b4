// @vitest-environment dom
import { expect, test } from 'vitest';
import { setUiState } from '../../app/store/playground-store.ts';
import { required } from '../../engine/kernel/assert.ts';
import { BUILT_IN_LESSONS, lessonOf } from '../../lessons/course/course.ts';
import { inEachMode, inMode } from '../../lessons/modes.ts';
import { IS_SWEEP } from '../../testing/sweep/seeds.ts';
import { guideOf } from './guide.ts';
import { openLesson, textsOf } from './live-page.test-support.tsx';
import { readParagraphs, type ShownParagraph } from './paragraph-subjects.test-support.ts';

/** CI reads these lessons, which have most kinds of target between them, and what some of their pages must show. */
const EXPECTED: Readonly<Record<string, Readonly<Record<string, Partial<ShownParagraph>>>>> = {
  'topic-names': { 'situation[1]': { stage: containing('Cluster2Broker 1') } },
  order: {
    'situation[0]': { stage: containing('Sent in this orderseoul Aseoul Btokyo Ctokyo Dseoul Etokyo F') },
  },
  'idle-consumer': { 'situation[1]': { outlined: ['Members consumer-1'] } },
  'committed-offset': { 'situation[1]': { outlined: ['Committed offset 2'] } },
  'high-watermark': { 'explanation[0]': { headline: containing('without broker 3') } },
  'idempotent-producer': {
    'reply[2]': { headline: containing('has those records twice'), outlined: ['orders-0Stored again'] },
    'explanation[1]': {
      outlined: ['orders-0next seq 1Duplicate seq 0: not stored again'],
      stage: containing('Records/s 0'),
    },
  },
  batches: {
    'situation[1]': { outlined: [containing('The last batches that were sentSent at once')] },
    'explanation[1]': { outlined: [containing('Sent: time up')] },
  },
  codecs: { 'situation[1]': { stage: containing('compression.type gzip') } },
  'records-without-a-key': { 'script[3]': { outlined: [containing('No keySticky: orders-')] } },
  'what-send-promises': {
    'script[4]': { outlined: [containing('16 KiB in use')] },
    'script[5]': { outlined: [containing('1 record failed: TimeoutException')] },
  },
  'read-committed': {
    'explanation[0]': { outlined: ['ABORT'], headline: containing('aborted') },
    'explanation[1]': { outlined: ['COMMIT'], headline: '' },
  },
  'exactly-once': { 'explanation[1]': { outlined: [containing('Producer epoch'), containing('Producer epoch')] } },
  'diverged-log': {
    'explanation[0]': { stage: containing('Fetch offset 4, last epoch 0') },
    'explanation[1]': { stage: matching(/sent offset 4, last epoch 0.*Leader epoch 0 ended at 2/) },
    'explanation[2]': {
      outlined: [matching(/order #1042.*2order #1043.*3order #1044/)],
      headline: containing('truncated 2 records'),
    },
  },
  'metadata-is-a-log': {
    'situation[2]': { outlined: [containing('A majority')] },
    'reply[0]': { outlined: [containing('Broker 3at offset')] },
    'explanation[0]': {
      outlined: [containing('Topic payments'), containing('TopicRecord')],
      stage: containing('behind'),
    },
  },
  'active-controller': {
    'situation[1]': { level: 'replicas' },
    'reply[0]': { level: 'replicas' },
    'reply[1]': { level: 'controllers', outlined: [containing('Won by controller')] },
    'explanation[0]': { headline: containing('for pre-votes') },
  },
  'replacing-a-controller': {
    'reply[2]': { outlined: [matching(/Controller 103.*Observer/)] },
    'explanation[0]': { outlined: [containing('Snapshot of')], headline: containing('fetched a snapshot') },
    'explanation[2]': { outlined: [containing('2 voters'), containing('[101, 102].')] },
    'explanation[3]': { outlined: [containing('3 voters'), containing('[101, 102, 103]')] },
  },
  controller: {
    'situation[1]': { outlined: [matching(/^\/controllerEphemeral/)] },
    'explanation[0]': { outlined: [matching(/^\/controllerDeleted/)], headline: containing('session expired') },
    'explanation[2]': { outlined: ['/controller_epoch: 2'] },
  },
  'isr-in-zookeeper': {
    'explanation[1]': { outlined: ['"isr": [1,2]'] },
    'explanation[3]': { level: 'replicas' },
  },
  'failover-in-both-modes': { 'explanation[0]': { outlined: [matching(/^10 partitions.*500 partitions/)] } },
  'emptying-a-topic': { 'explanation[0]': { stage: containing('Log start offset 3') } },
  segments: {
    'situation[1]': { outlined: [matching(/00\.logActive · 384 of 400 B/)] },
    'explanation[0]': { outlined: [containing('05.logActive')], headline: containing('rolled') },
  },
  'finding-an-offset': {
    'situation[0]': { outlined: [matching(/193 B with its 61 B header.*4jisuorder #100433 B.*source=web/)] },
    'explanation[0]': { outlined: [containing('20.log1Highest name ≤ 33')] },
    'explanation[1]': { outlined: [containing('Sparse index'), containing('offset 31 ≤ 33byte 386')] },
    'explanation[2]': { outlined: ['32–35', '32–35'], stage: containing('Scan to 33') },
  },
  'expired-records-remain': {
    'script[2]': { outlined: [containing('expires in')] },
    'explanation[0]': { stage: containing('Deleted: older than retention.ms') },
  },
  'page-cache': {
    'situation[1]': { stage: expect.not.stringContaining('Survives') as string },
    'explanation[0]': { headline: containing('Its files lost nothing') },
    'explanation[1]': { stage: containing('Never reached the disk'), headline: containing('The power cut took') },
  },
  'load-batching': {
    'situation[1]': { outlined: [containing('Load')], headline: containing('No bottleneck') },
    'explanation[0]': { headline: containing('broker 1’s request threads') },
    'explanation[1]': { outlined: [containing('Records per second')] },
  },
  'what-a-broker-remembers': {
    'reply[2]': { stage: matching(/Fetched\d+–\d+/) },
    'explanation[0]': {
      outlined: [containing('replication-offset-checkpoint')],
      stage: containing('Starts with high watermark'),
      headline: matching(/^Broker 2 read its high watermark, \d+, from the checkpoint/),
    },
    'explanation[1]': { headline: containing('Broker 2 checked its log') },
  },
};

function containing(text: string): string {
  return expect.stringContaining(text) as string;
}

function matching(pattern: RegExp): string {
  return expect.stringMatching(pattern) as string;
}

const LESSONS = BUILT_IN_LESSONS.filter(({ situation, script }) => situation.length > 0 || script !== undefined)
  .map((lesson) => inMode(lesson, 'kraft'))
  .flatMap((lesson) => (IS_SWEEP ? inEachMode(lesson) : lesson.id in EXPECTED ? [lesson] : []));

test.each(LESSONS)(
  '$id in $run.cluster.mode mode draws the subject of each paragraph, under a headline about it or none',
  async (lesson) => {
    const shown = await readParagraphs(lesson);
    expect(shown.flatMap(({ place, problems }) => problems.map((one) => `${place}: ${one}`))).toEqual([]);
    if (inMode(lesson, 'kraft') === lesson)
      expect(Object.fromEntries(shown.map((one) => [one.place, one]))).toMatchObject(EXPECTED[lesson.id] ?? {});
  },
);

test.each([
  ['failover-in-both-modes', 'explanation[2]'],
  ...(IS_SWEEP ? [['controller-failover', 'explanation[0]'] as const] : []),
] as const)('%s in zookeeper mode stops a replay while the new controller loads the partitions', async (id, place) => {
  const shown = await readParagraphs(inMode(required(lessonOf(id), id), 'zookeeper'));
  expect(shown.flatMap(({ problems }) => problems)).toEqual([]);
  const { headline = '', outlined = [] } = shown.find((one) => one.place === place) ?? {};
  const [, done, total] = /(\d+) of (\d+) reads/.exec(outlined.join().replaceAll(',', '')) ?? [];
  expect(headline).toContain('loads the cluster’s state');
  expect(Number(done) / Number(total)).toBeGreaterThan(0.25);
  expect(Number(done) / Number(total)).toBeLessThan(0.9);
});

test('Disk with room for one segment shows the segment that the paragraph is about', async () => {
  const page = await openLesson(inMode(required(lessonOf('finding-an-offset'), 'a lesson'), 'kraft'));
  const guide = guideOf(page.playground);
  await page.untilText('.batch-records h3', 'offsets 4 to 7');
  setUiState(page.playground.store, { diskColumnCount: 1 });
  guide.next();
  guide.next();
  await page.untilTexts('.segment-name', ['00000000000000000020.log']);
  expect(textsOf('.index-entry[data-subject]')).toEqual(expect.arrayContaining(['offset 31byte 386']));
});

test('the headline reports an action after the task, and returns to the paragraph on the next page', async () => {
  const page = await openLesson(inMode(required(lessonOf('idle-consumer'), 'a lesson'), 'kraft'));
  const guide = guideOf(page.playground);
  await page.startTask();
  await page.until(async () => {
    guide.showMove();
    await page.draw();
    expect(textsOf('.lesson-verdict')).toHaveLength(1);
  });
  void page.playground.session.send({ type: 'killProcess', machine: 'consumer-1' });
  page.playground.session.play();
  await page.untilText('.narrator h1', /You killed consumer-1/);
  guide.next();
  await page.untilText('.narrator h1', /Group billing is rebalancing/);
});
