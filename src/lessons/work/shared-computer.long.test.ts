import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { required } from '../../engine/kernel/assert.ts';
import { seedCount } from '../../testing/sweep/seeds.ts';
import { lessonOf } from '../course/course.ts';
import { NEW_ATTEMPT } from '../on-call/attempt.ts';
import { ownLesson, solvedResult } from '../own-lesson.test-support.ts';
import { decodeHandIn, encodeHandIn } from '../results/hand-in.ts';
import { encodeResultLink, type LessonResult } from '../results/result-link.ts';
import { handInOf } from './attempts-to-send.ts';
import { FakeBrowser, nextTimeMs, ONE, TWO } from './browser.test-support.ts';
import type { Content } from './entries.ts';
import { answerEntries, firstAnswersTo } from './first-answers.ts';
import { unfinishedEntry } from './guided-work.ts';
import { isSameLearner, isUnnamed, UNNAMED, type Identity } from './identity.ts';
import { parseProgressText, progressJson } from './progress-file.ts';
import { caseEntry } from './saved-cases.ts';
import { codeEntry, savedHints } from './saved-code.ts';
import type { LearnerWork, WorkStore } from './work-store.ts';
import { mergeEntries, type Work } from './work.ts';

/**
 * Two learners and the unnamed one work in two tabs of a shared computer, and in one tab at home. Each piece of work
 * carries its serial number, by which the test finds it in a hand-in and knows who did it.
 */

const EXERCISE = required(lessonOf('code-bill-once'), 'the exercise');
const CASE = required(lessonOf('on-call-growing-lag'), 'the case');
const COURSE = { title: 'Term', lessons: [ownLesson, 'acks', EXERCISE.id, CASE.id] };
const LEARNERS = [UNNAMED, ONE, TWO];
/** Full storage refuses some writes and accepts others. The empty text matches every key. */
const REFUSED_KEYS = ['', '.owner', '.owner', '.opened', '.result.', '.c'];
const KINDS = ['result', 'unfinished', 'code', 'hint', 'case', 'prediction'] as const;

interface Piece {
  readonly serial: number;
  readonly kind: (typeof KINDS)[number];
  /** The learner whom the tab showed when it opened the lesson. */
  readonly owner: Identity;
}

interface Tab {
  readonly browser: FakeBrowser;
  /** The pieces of this browser for which no failure is reported. */
  readonly saved: Piece[];
  store: WorkStore;
  lesson: { readonly work: LearnerWork; readonly owner: Identity } | null;
  unsaved: Piece[];
}

const newComputer = () => ({ browser: new FakeBrowser(), saved: [] });
const itemOf = <Item>(items: readonly Item[], index: number) => required(items[index % items.length], 'an item');
const goalCountOf = (serial: number) => (serial * 7) % 4;
const hintCountOf = (serial: number) => 1 + ((serial * 5) % 3);
const predictionOf = (serial: number) => ({ ...solvedResult, lesson: 'acks', answers: [serial % 5] });

function contentsOf({ kind, serial }: Piece): readonly Content[] {
  const goalsUs = Array.from({ length: goalCountOf(serial) }, () => 0);
  const steps = [{ atMs: 0, action: { type: 'rollBack', client: 'analytics' } }] as const;
  const attempt = { ...NEW_ATTEMPT, steps, elapsedMs: 30_000 + serial };
  const contents: Record<Piece['kind'], readonly Content[]> = {
    result: [{ kind: 'result', link: encodeResultLink({ ...solvedResult, endUs: serial }) }],
    unfinished: [unfinishedEntry({ ...solvedResult, lesson: 'acks', goalsUs, endUs: serial })],
    code: [codeEntry(EXERCISE, 1, { program: ['newConsumer'], configs: { serial: String(serial) } })],
    hint: [{ kind: 'hints', lesson: EXERCISE.id, count: hintCountOf(serial) }],
    case: [caseEntry(CASE, 'growingLag', { seed: 1, attemptId: serial, hints: 0, attempt })],
    prediction: answerEntries(predictionOf(serial)),
  };
  return contents[kind];
}

function serialOf({ code, attempt, endUs }: LessonResult): number {
  if (code !== undefined) return Number(code.configs['serial']);
  return attempt === undefined ? endUs : attempt.elapsedMs - 30_000;
}

/** Returns the serial numbers in the link that a learner would send. */
function handedIn(work: Work): readonly number[] {
  const handIn = decodeHandIn(encodeHandIn(handInOf(work, ONE, COURSE)));
  return handIn.ok ? handIn.value.results.map(serialOf) : [];
}

class Simulation {
  readonly pieces: Piece[] = [];
  readonly tabs: readonly Tab[];
  readonly files: { readonly text: string; readonly pieces: readonly Piece[] }[] = [];
  /** The learners who have put their name on unnamed work. */
  readonly claimants: Identity[] = [];

  constructor() {
    const [shared, home] = [newComputer(), newComputer()];
    this.tabs = [shared, shared, home].map((computer) => ({
      ...computer,
      store: computer.browser.openTab(),
      lesson: null,
      unsaved: [],
    }));
  }

  perform({ name, tabIndex, choice }: Action): void {
    const tab = itemOf(this.tabs, tabIndex);
    const learner = choice % 2 === 0 ? ONE : TWO;
    const openLesson = () => (tab.lesson = { work: tab.store.openWork(), owner: tab.store.state.open.identity });
    const actions: Record<Action['name'], () => unknown> = {
      openLesson,
      work: () => this.work(tab, tab.lesson ?? openLesson(), itemOf(KINDS, choice)),
      notYou: () => tab.store.open(itemOf(LEARNERS, choice)),
      storageEvent: () => tab.store.sync(),
      reload: () => Object.assign(tab, { store: tab.browser.openTab(), lesson: null, unsaved: [] }),
      export: () => this.export(tab),
      import: () => this.import(tab, choice),
      handIn: () => this.handIn(tab, learner),
      failWrites: () => (tab.browser.refuses = (key) => key.includes(itemOf(REFUSED_KEYS, choice))),
      allowWrites: () => (tab.browser.refuses = () => false),
    };
    actions[name]();
    if (tab.store.state.all.every(({ isUnsaved }) => !isUnsaved)) tab.saved.push(...tab.unsaved.splice(0));
  }

  work(tab: Tab, { work, owner }: NonNullable<Tab['lesson']>, kind: Piece['kind']): void {
    const piece = { serial: this.pieces.length, kind, owner };
    this.pieces.push(piece);
    tab.unsaved.push(piece);
    work.save(contentsOf(piece));
  }

  export(tab: Tab): void {
    tab.store.sync();
    const { identity, work } = tab.store.state.open;
    const text = JSON.stringify(progressJson({ learner: identity, courses: [COURSE], work }));
    const own = [...tab.saved, ...tab.unsaved].filter(
      ({ owner }) => !isUnnamed(owner) && isSameLearner(owner, identity),
    );
    this.files.push({ text, pieces: own });
    const elsewhere = new FakeBrowser().openTab();
    importInto(elsewhere, text);
    const { open } = elsewhere.state;
    expect(handInOf(open.work, open.identity, COURSE)).toEqual(handInOf(work, identity, COURSE));
  }

  import(tab: Tab, choice: number): void {
    const file = this.files[choice % this.files.length];
    if (file === undefined) return;
    importInto(tab.store, file.text);
    tab.unsaved.push(...file.pieces);
  }

  /** Taking the link names unnamed work. The link must equal that of a new tab, in which no lesson is open. */
  handIn(tab: Tab, learner: Identity): void {
    if (isUnnamed(tab.store.state.open.identity)) {
      this.claimants.push(learner);
      tab.store.nameOpenWork(learner);
    }
    tab.store.sync();
    const { open, all } = tab.store.state;
    if (all.some(({ isUnsaved }) => isUnsaved)) return;
    const other = tab.browser.openTab().state.open;
    expect(handInOf(open.work, open.identity, COURSE)).toEqual(handInOf(other.work, other.identity, COURSE));
  }

  /** Checks what a new tab finds in storage, and what a tab holds of the work that it could not store. */
  check(tab: Tab): void {
    this.checkStore(tab.store, tab.unsaved);
    this.checkStore(tab.browser.openTab(), tab.saved);
  }

  checkStore({ state }: WorkStore, expected: readonly Piece[]): void {
    const mayOwn = (identity: Identity, owner: Identity) =>
      [owner, ...(isUnnamed(owner) ? this.claimants : [])].some((allowed) => isSameLearner(allowed, identity));
    for (const { identity, work } of state.all) {
      const stolen = handedIn(work).filter((serial) => !mayOwn(identity, itemOf(this.pieces, serial).owner));
      expect(stolen, `the work of others that ${identity.name} has`).toEqual([]);
    }
    for (const owner of LEARNERS) {
      const work = mergeEntries(state.all.flatMap((learner) => (mayOwn(learner.identity, owner) ? learner.work : [])));
      const sent = handedIn(work).map((serial) => itemOf(this.pieces, serial));
      const lost = expected.filter((piece) => isSameLearner(piece.owner, owner) && !this.isKept(piece, work, sent));
      expect(lost, 'the lost work').toEqual([]);
    }
  }

  /** Only newer code, a further attempt, more hints or an earlier prediction may take a piece's place. */
  isKept({ kind, serial }: Piece, work: Work, sent: readonly Piece[]): boolean {
    const others = sent.filter((piece) => piece.kind === kind).map((piece) => piece.serial);
    if (kind === 'code') return others.some((other) => other >= serial);
    if (kind === 'unfinished') return others.some((other) => goalCountOf(other) >= goalCountOf(serial));
    if (kind === 'hint') return savedHints(work, EXERCISE.id) >= hintCountOf(serial);
    if (kind !== 'prediction') return others.includes(serial);
    const [first] = firstAnswersTo(work, { ...predictionOf(0), answers: [null] });
    return this.pieces.some((piece) => piece.kind === kind && piece.serial <= serial && piece.serial % 5 === first);
  }
}

function importInto(store: WorkStore, text: string): void {
  const file = parseProgressText(text, nextTimeMs());
  if (!file.ok) throw new Error(`${file.path} ${file.reason}`);
  store.import(file.value.learner, file.value.work);
}

const NAMES = ['openLesson', 'notYou', 'storageEvent', 'reload', 'export', 'import', 'handIn'] as const;
const actionArbitrary = fc.record({
  name: fc.constantFrom(...NAMES, 'notYou', 'failWrites', 'allowWrites', 'work', 'work', 'work', 'work', 'work'),
  tabIndex: fc.constantFrom(0, 0, 1, 1, 2),
  choice: fc.nat(59),
});
type Action = typeof actionArbitrary extends fc.Arbitrary<infer Value> ? Value : never;

function play(actions: readonly Action[]): Simulation {
  const simulation = new Simulation();
  for (const action of actions) {
    simulation.perform(action);
    simulation.check(itemOf(simulation.tabs, action.tabIndex));
  }
  return simulation;
}

test('no saved work is lost or changes its owner, whatever two learners do in two tabs', async () => {
  const numRuns = seedCount({ ci: 30, sweep: 100 });
  let savedCount = 0;
  await fc.assert(
    fc.property(fc.array(actionArbitrary, { maxLength: 50, size: 'max' }), (actions) => {
      savedCount += itemOf(play(actions).tabs, 0).saved.length;
    }),
    { numRuns },
  );
  expect(savedCount).toBeGreaterThan(numRuns);
});

const step = (name: Action['name'], tabIndex: Action['tabIndex'], choice = 0) => ({ name, tabIndex, choice });
const UNNAMED_WORK = [step('work', 0), step('storageEvent', 1)];

function workByName({ tabs }: Simulation) {
  return Object.fromEntries(
    itemOf(tabs, 0).store.state.all.map(({ identity, work }) => [identity.name, handedIn(work)]),
  );
}

test('work under a name that could not be stored does not go to the learner who names the record next', () => {
  const oneWorks = [step('failWrites', 0), step('handIn', 0, 0), step('openLesson', 0), step('work', 0)];
  const twoClaims = [step('allowWrites', 0), step('handIn', 1, 1)];
  const simulation = play([...UNNAMED_WORK, ...oneWorks, ...twoClaims, step('storageEvent', 0)]);
  expect(workByName(simulation)).toEqual({ [ONE.name]: [1], [TWO.name]: [0] });
});

test('a name that is stored late does not rename the work that another learner has claimed meanwhile', () => {
  const bothClaim = [step('failWrites', 0), step('handIn', 1, 1), step('handIn', 0, 0), step('allowWrites', 0)];
  const twoWorks = [step('openLesson', 1), step('work', 1)];
  const simulation = play([...UNNAMED_WORK, ...bothClaim, ...twoWorks, step('storageEvent', 0)]);
  expect(workByName(simulation)).toEqual({ [TWO.name]: [0, 1] });
});
