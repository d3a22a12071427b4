import { expect, test } from 'vitest';
import { FakeBrowser, nextTimeMs, ONE, TWO } from './browser.test-support.ts';
import { entryOf, type Content } from './entries.ts';
import { UNNAMED } from './identity.ts';
import { parseProgressText, progressJson } from './progress-file.ts';
import { contentsOf, countUnreadable, finishedIds } from './work.ts';

const tick = (id: string): Content => ({ kind: 'finished', id });
const origin = { fingerprint: 1, seed: 1, mode: 'kraft' } as const;
const code = (value: string): Content => ({
  kind: 'code',
  lesson: 'x',
  code: { program: [], configs: { value } },
  origin,
});

test('a lesson that was opened for one learner keeps saving to that learner', () => {
  const tab = new FakeBrowser().openTab();
  tab.open(ONE);
  const work = tab.openWork();
  tab.open(TWO);
  work.save([tick('acks')]);
  expect([work.isOpen(), finishedIds(work.read()), tab.state.open.work]).toEqual([false, ['acks'], []]);
});

test('naming the unnamed work keeps its lesson open, in another tab too', () => {
  const browser = new FakeBrowser();
  const [first, second] = [browser.openTab(), browser.openTab()];
  const work = second.openWork();
  first.nameOpenWork(ONE);
  second.sync();
  expect([work.isOpen(), work.identity()]).toEqual([true, ONE]);
});

test('a tab that still shows the previous learner neither renames nor deletes the next one', () => {
  const browser = new FakeBrowser();
  const [first, renaming, deleting] = [browser.openTab(), browser.openTab(), browser.openTab()];
  first.open(ONE);
  first.openWork().save([tick('acks')]);
  renaming.nameOpenWork(TWO);
  deleting.delete(['acks']);
  const { identity, work } = browser.openTab().state.open;
  expect([identity, finishedIds(work)]).toEqual([ONE, ['acks']]);
});

test.each([
  ['the same number in full-width digits', { name: 'One', studentNumber: '００１２３４５' }, ONE, 1],
  ['the same name in another case', { name: 'learner  one', studentNumber: '' }, { ...ONE, studentNumber: '' }, 1],
  ['numbers that differ in their hyphens', { ...ONE, studentNumber: '2-1-11' }, { ...TWO, studentNumber: '2-11-1' }, 2],
  ['a placeholder for a number', { ...ONE, studentNumber: 'N/A' }, { ...TWO, studentNumber: 'N/A' }, 2],
])('two identities with %s are counted correctly', (_, first, second, count) => {
  const tab = new FakeBrowser().openTab();
  for (const identity of [first, second]) tab.open(identity);
  expect(tab.state.all).toHaveLength(count);
});

test('a refused write is reported at once, and is stored when storage has room again', () => {
  const browser = new FakeBrowser();
  const tab = browser.openTab();
  browser.refuses = () => true;
  const work = tab.openWork();
  expect(tab.state.open.isUnsaved).toBe(false);
  work.save([tick('acks')]);
  expect(tab.state.open.isUnsaved).toBe(true);
  browser.refuses = () => false;
  tab.sync();
  expect([tab.state.open.isUnsaved, finishedIds(browser.openTab().state.open.work)]).toEqual([false, ['acks']]);
});

test('an edit replaces code that was imported from a clock that is ahead', () => {
  const tab = new FakeBrowser().openTab();
  tab.import(UNNAMED, [entryOf(code('imported'), nextTimeMs() + 86_400_000)]);
  tab.openWork().save([code('edited')]);
  expect(contentsOf(tab.state.open.work, 'code')).toEqual([code('edited')]);
});

test('an entry from a later release is set aside instead of overwritten, and travels in the progress file', () => {
  const browser = new FakeBrowser();
  const work = browser.openTab().openWork();
  work.save([code('first')]);
  const later = JSON.stringify({ format: 2, code: 'later' });
  for (const key of browser.keys()) if (key.includes('.code.')) browser.items.set(key, later);
  work.save([code('second')]);
  const file = parseProgressText(JSON.stringify(progressJson({ learner: ONE, courses: [], work: work.read() })), 0);
  expect(file.ok && file.value.work.map(({ content }) => content)).toMatchObject([{ text: later }, code('second')]);
});

test('a record whose owner cannot be read is not shown to the unnamed learner', () => {
  const browser = new FakeBrowser({
    'highwater.work.r1.owner': '{"cut',
    'highwater.work.r1.finished.acks': JSON.stringify(entryOf(tick('acks'), 1)),
  });
  const { open, all } = browser.openTab().state;
  expect([open.work, all.map(({ work }) => [finishedIds(work), countUnreadable(work)])]).toEqual([[], [[['acks'], 1]]]);
});

test('deleting the last work deletes the name, and does not open the previous learner', () => {
  const browser = new FakeBrowser();
  const tab = browser.openTab();
  for (const identity of [TWO, ONE]) tab.open(identity);
  tab.openWork().save([tick('acks'), code('mine')]);
  tab.delete(['acks']);
  expect(tab.state.open.identity).toEqual(ONE);
  tab.delete(['x']);
  expect(tab.state.open.identity).toEqual(UNNAMED);
  expect(JSON.stringify([...browser.items])).not.toContain(ONE.name);
});
