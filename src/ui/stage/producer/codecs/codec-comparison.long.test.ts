// @vitest-environment dom
import { expect, test } from 'vitest';
import { compareCodecs } from '../../../../app/codecs/compare-codecs.ts';
import { sampleValues } from '../../../../app/codecs/sample-values.ts';
import { linkOf } from '../../../../cli/simulate-report.ts';
import { required } from '../../../../engine/kernel/assert.ts';
import { CODEC_NAMES } from '../../../../engine/kernel/codecs.ts';
import { codecs as lesson } from '../../../../lessons/course/applications/codecs.ts';
import { inMode } from '../../../../lessons/modes.ts';
import { codecs } from '../../../../runtime/compression/loaded-codecs.ts';
import { applicationScenario } from '../../../../testing/application-run.ts';
import { guideOf } from '../../../lessons/guide.ts';
import { fieldOf, openLesson, openLink, textsOf, type LivePage } from '../../../lessons/live-page.test-support.tsx';

async function openComparison(sample: string): Promise<LivePage> {
  const page = await openLink(`?paused#/1/default-cluster?stage=producer&codecs=${sample}`);
  await page.untilText('.codec-stage[aria-busy=false]', 'gzip');
  return page;
}

function cellOf(codec: string, column: number): HTMLElement {
  return required(document.querySelectorAll<HTMLElement>(`[data-codec=${codec}] td`)[column], 'a cell');
}

function widthOf(cell: HTMLElement, part: string): number {
  return parseFloat(required(cell.querySelector<HTMLElement>(part), part).style.width);
}

test.each(['json', 'logs', 'random'] as const)('%s has its encoded sizes, with bars to scale', async (sample) => {
  await openComparison(sample);
  const { single, batch } = required(compareCodecs(sampleValues(sample, ''), codecs), 'a comparison');
  for (const [column, { sizeBytes }] of [single, batch].entries())
    for (const codec of CODEC_NAMES) {
      const cell = cellOf(codec, column);
      const [header, body] = [widthOf(cell, '.batch-header'), widthOf(cell, '.batch-body')];
      const bytesPerPercent = sizeBytes.none / widthOf(cell, '.plain-size');
      expect(cell.querySelector('b')?.textContent).toBe(`${sizeBytes[codec].toLocaleString('en')} B`);
      expect(header * bytesPerPercent).toBeCloseTo(61, 1);
      expect((header + body) * bytesPerPercent).toBeCloseTo(sizeBytes[codec], 1);
      expect(header + body).toBeLessThan(100.001);
    }
});

test('each codec has the CPU cost of the engine’s table, and a note says where that comes from', async () => {
  await openComparison('json');
  expect(textsOf('td.codec-cpu').map((text) => /[\d.]+ µs/.exec(text)?.[0])).toEqual(
    [0, 25, 2.5, 1.7, 3.4].map((micros) => `${micros} µs`),
  );
  expect(textsOf('.codec-notes').join()).toMatch(/not measured here.*benchmarks/);
});

test('a codec has the CPU cost of the cluster’s hardware if that states one', async () => {
  const scenario = applicationScenario({ hardware: { compressionNsPerByte: { gzip: 8000 } } });
  const link = required(linkOf(scenario, { stage: 'producer', codecs: 'json' }), 'a link');
  const page = await openLink(`?paused${link.slice(link.indexOf('#'))}`);
  await page.untilText('.codec-stage[aria-busy=false]', 'gzip');
  expect(textsOf('td.codec-cpu').map((text) => /[\d.]+ µs/.exec(text)?.[0])).toEqual(
    [0, 8192, 2.5, 1.7, 3.4].map((micros) => `${micros} µs`),
  );
  expect(textsOf('.codec-notes').join()).toContain('this cluster’s machines');
});

test('the arrow keys change the data and the headline', async () => {
  const page = await openComparison('logs');
  await page.untilText('.narrator h1', 'This log line does not shrink');
  (await page.untilControl('Log lines')).focus();
  await page.press('ArrowRight');
  await page.untilText('.narrator h1', 'random bytes hardly shrinks');
});

test('Escape returns to the producer, and the level’s tab takes the focus', async () => {
  const page = await openComparison('json');
  (await page.untilControl('JSON')).focus();
  await page.press('Escape');
  expect(page.state.uiState).toMatchObject({ level: 'producer', comparedSample: null });
  expect(document.activeElement?.closest('.level-tabs')).toBeInstanceOf(HTMLElement);
});

test('the user’s text is compared as it changes, from empty to huge', async () => {
  const page = await openComparison('own');
  expect(textsOf('.codec-own p').join()).toContain('nothing to compress');
  expect(textsOf('.size-bar')).toEqual([]);
  await page.fill('Text to compress', '<img src=x>\nsecond');
  await page.untilText('.codec-table thead', 'All your lines 2 records');
  expect(document.querySelector('.codec-stage img')).toBeNull();
  await page.fill('Text to compress', 'one more line\n'.repeat(100_000));
  await page.untilText('.codec-table thead', 'A full batch 747 records');
  expect(textsOf('.codec-own p').join()).toMatch(/first 747 lines.*first 100,000 characters/);
});

test('the user’s text outlasts a visit to the producer, and stays out of links', async () => {
  const page = await openComparison('own');
  await page.fill('Text to compress', 'private');
  expect(await page.linkFrom('Share')).toMatch(/^(?!.*private).*codecs=own/);
  await page.click('Back to the producer');
  expect(page.state.uiState).toMatchObject({ level: 'producer', comparedSample: null });
  page.playground.store.setState(({ uiState }) => ({ uiState: { ...uiState, comparedSample: 'own' } }));
  await page.until(() => expect(fieldOf('Text to compress').value).toBe('private'));
});

test('a producer’s Inspector opens the comparison, whose tabs take the focus', async () => {
  const page = await openLink('?paused#/1/default-cluster?select=producer-1&inspector=overview');
  await page.click('Compare all codecs');
  await page.until(() => expect(document.activeElement?.textContent).toBe('JSON'));
  expect(page.state.uiState).toMatchObject({ level: 'producer', chosenProducer: 'producer-1', comparedSample: 'json' });
});

test.each(['kraft', 'zookeeper'] as const)(
  'the lesson’s figures in %s mode are those of the outlined row, also after the run has gone on',
  async (mode) => {
    const page = await openLesson(inMode(lesson, mode));
    const guide = guideOf(page.playground);
    await page.startTask();
    await page.untilText('.codec-table thead', 'In this run');
    for (const { command } of lesson.solution) void page.playground.session.send(command);
    page.playground.session.play();
    await page.until(() => expect(textsOf('.lesson-verdict')).toHaveLength(1));
    page.playground.session.play();
    await page.until(() =>
      expect(page.state.view.producers.map((one) => one.acknowledgedCount)).toEqual([24, 24, 24, 24]),
    );
    const compared: string[] = [];
    for (guide.next(); ; guide.next()) {
      await page.draw();
      const paragraphs = textsOf('.left-dock')
        .join()
        .matchAll(/run, (\w+) compressed your text to (\d+%).*?about ([\d.]+) /g);
      const [, codec, percent, micros] = [...paragraphs].at(-1) ?? [];
      if (codec === undefined || compared.includes(codec)) break;
      compared.push(codec);
      await page.until(() => {
        expect(textsOf('tr[data-subject] th').join()).toContain(codec);
        expect(textsOf('.narrator h1').join()).toContain(codec);
        expect(cellOf(codec, 2).textContent.split(' ')[0]).toBe(percent);
        expect(cellOf(codec, 3).textContent).toContain(` ${micros} µs`);
      });
    }
    expect(compared.length).toBeGreaterThanOrEqual(2);
  },
);
