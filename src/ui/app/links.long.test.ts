// @vitest-environment dom
import { readFileSync } from 'node:fs';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { sceneLink } from '../../testing/scenes.ts';
import { fieldOf, openLink, textsOf } from '../lessons/live-page.test-support.tsx';

const BANNER = '[aria-label="About this run"]';

function failover(link: string): string {
  const kill = {
    at: { when: "highWatermark('orders-0') >= 8" },
    command: { type: 'killProcess', machine: 'b1' },
  } as const;
  return `?paused#/1/${sceneLink(link, { event: 'BecameLeader topic=orders partition=0 brokerId=2' }, [kill])}`;
}

test('a link opens with its title and note, from this moment or from the beginning', async () => {
  const sender = await openLink(failover('first-look?mode=kraft'));
  await sender.click('Share');
  await sender.fill('Title', 'Week <b>3</b>');
  await sender.fill('Note', 'Watch the ISR.');
  await sender.until(() => expect(fieldOf('Link').value).toMatch(/note=Watch.*hash=/));
  const fromMoment = fieldOf('Link').value;
  await sender.click('From the beginning');
  const fromBeginning = fieldOf('Link').value;
  sender.close();

  const late = await openLink(fromMoment);
  await late.untilTexts(BANNER, [/^Week <b>3<\/b>Paused at .*Watch the ISR\.$/]);
  await late.untilControl('Restart broker 1');
  late.close();

  const early = await openLink(fromBeginning);
  await early.untilControl('Kill broker 1');
  await early.click('Play');
  await early.untilControl('Restart broker 1');
  expect(textsOf(BANNER)).toEqual(['Week <b>3</b>Watch the ISR.']);
});

test('restarting a run drops its commands but keeps its seed', async () => {
  const page = await openLink(failover('first-look?mode=kraft&seed=7'));
  // The page asks first, because this run is not stored.
  vi.stubGlobal('confirm', () => true);
  onTestFinished(() => void vi.unstubAllGlobals());
  await page.click('Restart run');
  await page.untilControl('Kill broker 1');
  expect(await page.linkFrom('Share')).toMatch(/first-look\?seed=7&mode=kraft(?!.*killProcess)/);
});

test("a scenario's captions pause at its key event, continue, and end when the user changes the run", async () => {
  const page = await openLink('#/1/kill-the-leader?mode=kraft');
  await page.untilControl('Continue');
  await page.untilText('[aria-label="Broker 2"] .role-chip', 'Leader');
  await page.click('Continue', 'Pause');
  expect(textsOf(BANNER)).toHaveLength(1);
  await page.click('Kill broker 3');
  await page.untilTexts(BANNER, []);
});

interface Shown {
  language: string;
  moment?: string;
  texts: string[];
}

/** These links differ from the others only in their runs, which `released-data.long.test.ts` replays. */
const REPLAYED_ONLY = ['short', 'one-kill', 'scripted', 'long', 'imported', 'terminal', 'counterexample'];

describe.each(['c74dcc64', '9c408ad2'])('of release %s', (release) => {
  const { links }: { links: { name: string; query?: string; link: string; shows: Shown }[] } = JSON.parse(
    readFileSync(`src/testing/released/${release}/links.json`, 'utf8'),
  );
  // `e2e/released-storage.long.spec.ts` opens the embeds.
  test.each(links.filter(({ name }) => name !== 'embed' && !REPLAYED_ONLY.includes(name)))(
    'the link $name opens at its time with its texts',
    async ({ name, query = '', link, shows }) => {
      const page = await openLink(`${query}${link}`);
      await page.untilControl(/^(Play|재생)$/);
      await page.until(() => expect(document.documentElement.lang).toBe(shows.language));
      if (shows.moment !== undefined) await page.untilText('.timeline .clock', shows.moment.slice(0, 5));
      // The title of a built-in lesson is the page's own wording, which may change.
      for (const text of name === 'lesson' ? [] : shows.texts) await page.untilText('.app', text);
      expect(textsOf('[role=alert]')).toEqual([]);
    },
  );
});
