import { changePreferences, setUiState } from '../../app/store/playground-store.ts';
import { isAction } from '../../projection/issued-commands.ts';
import { encodeLink } from '../../scenario/links/link.ts';
import { createPrng, pick, type Prng } from '../../simulation/prng.ts';
import { ACTION_WEIGHTS, offeredActions, type Action } from './actions.ts';
import { adviceIn } from './advice.ts';
import { bootedRun } from './clusters.ts';
import { CONTROLLERS_ACTION_WEIGHTS } from './controllers/controllers-actions.ts';
import { checkControllers } from './controllers/controllers-properties.ts';
import { DISK_ACTION_WEIGHTS } from './disk-actions.ts';
import { checkDisk } from './disk-properties.ts';
import { PRODUCER_ACTION_WEIGHTS } from './producer-actions.ts';
import { checkProducer } from './producer-properties.ts';
import { checkAcknowledged, followStory, type ShownHeadline } from './follow-story.ts';
import { MENU_FAULT } from './menu-actions.ts';
import { GRID_ACTION_WEIGHTS } from './grid-actions.ts';
import { LearnerPage } from './learner-page.test-support.tsx';
import { LearnerSession } from './learner-session.ts';
import { LOAD_ACTION_WEIGHTS } from './load-actions.ts';
import { checkLoad } from './load-properties.ts';
import { Oracle } from './oracle.ts';
import { check, checkScreen, checkTranslation, PropertyFailure } from './properties.ts';
import { readScreen, type Screen } from './screen.ts';
import { toSharedUiState } from '../../app/sharing/shared-ui-state.ts';
import { SHARE_ACTION_WEIGHTS, TOPIC_ACTION_WEIGHTS } from './topic-actions.ts';
import { checkStory, checkStoryIsPure } from './story-properties.ts';
import type { Step, Visit } from './visits.ts';

export interface Failure {
  readonly property: string;
  readonly detail: string;
  /** The visit up to the failure, with every action named. */
  readonly visit: Visit;
  /** Opens the page at the failure. */
  readonly link: string;
}

/** This is enough for a session to expire, a broker to restart and catch up, and an admin call to time out. */
const PROMISE_TIMEOUT_MS = 130_000;

/** How often advice or a prediction was followed to its result. */
export const keptPromises = { count: 0 };

/** Plays a visit, and returns the first property that the page breaks, or null. */
export async function playVisit(visit: Visit, onLook: Learner['onLook'] = () => undefined): Promise<Failure | null> {
  const learner = new Learner(visit, onLook);
  try {
    await learner.look();
    for (const step of visit.steps) await learner.take(step);
    checkStoryIsPure(learner.page);
    return null;
  } catch (error) {
    const [property, detail] =
      error instanceof PropertyFailure ? [error.property, error.message] : ['nothing throws', (error as Error).stack];
    return {
      property,
      detail: `${detail}\n  Narrator: ${learner.screen.narrator}`,
      visit: { ...visit, steps: learner.taken },
      link: learner.link(),
    };
  } finally {
    learner.page.close();
  }
}

/** Returns a link to the last moment of a visit at which the most labelled messages are drawn. */
export async function busiestMomentOf(visit: Visit): Promise<string> {
  let best = { count: -1, link: '' };
  await playVisit(visit, (learner) => {
    const messages = learner.page.playground.store.getState().stageStory?.messages ?? [];
    const count = messages.filter(({ isLabelled, state }) => isLabelled || state === 'lost').length;
    if (count >= best.count) best = { count, link: learner.link() };
  });
  return best.link;
}

class Learner {
  readonly page: LearnerPage;
  readonly taken: Step[] = [];
  readonly stories: (readonly ShownHeadline[])[] = [];
  readonly onLook: (learner: Learner) => void;
  screen: Screen;

  constructor({ cluster, mode, stage, width }: Visit, onLook: Learner['onLook']) {
    this.onLook = onLook;
    this.page = new LearnerPage(new LearnerSession(bootedRun(cluster, mode).shown), undefined, width);
    if (stage !== undefined) setUiState(this.page.playground.store, { level: stage });
    this.screen = readScreen(this.page);
  }

  async take({ isOptional, ...step }: Step): Promise<void> {
    const isPassive = ['wait', 'follow advice', 'read Korean', 'follow its story', 'follow the story'].includes(
      step.action ?? '',
    );
    const offered = isPassive ? [] : offeredActions(this.page, this.screen);
    const prng = createPrng(step.seed ?? 0, 'action');
    const id =
      step.action === 'a fault'
        ? chooseFault(offered, prng)
        : (step.action ?? chooseAction(offered, this.screen, prng));
    const action = offered.find((one) => one.id === id);
    if (action === undefined && isOptional === true) return this.take({ action: 'wait', waitMs: step.waitMs });
    this.taken.push({ ...step, action: id });
    if (id === 'follow advice') await this.followAdvice();
    else if (id === 'read Korean') await this.readKorean();
    else if (id === 'follow its story' || id === 'follow the story')
      this.stories.push(await followStory(this.page, () => this.look(), { isAlone: id === 'follow its story' }));
    else if (id !== 'wait') {
      check(action !== undefined, 'a stored action is still offered', id);
      await this.perform(action, createPrng(step.seed ?? 0, 'values'));
    }
    await this.wait(step.waitMs);
  }

  async look(elapsedMs = 0): Promise<void> {
    await this.page.draw(elapsedMs);
    this.screen = readScreen(this.page);
    const oracle = this.page.session.oracle();
    checkScreen(this.screen, oracle);
    checkDisk(this.page.container, this.screen, oracle);
    checkProducer(this.page.container, this.screen, oracle);
    checkControllers(this.page, this.screen, oracle);
    checkStory(this.page);
    checkLoad(this.page.playground.store.getState().view.load, oracle);
    this.onLook(this);
  }

  link(): string {
    const { shown, nowUs, openedUs } = this.page.session;
    const { scenario, seed, commands } = shown.line.world;
    const encoded = encodeLink({
      scenario,
      seed,
      script: 'played',
      commands: commands.filter(({ atUs }) => atUs >= openedUs).map(({ atUs, command }) => ({ atUs, command })),
      momentUs: nowUs,
      engineVersion: null,
      traceHash: null,
      branch: null,
      look: toSharedUiState(this.page.playground.store.getState()),
    });
    return encoded.ok ? encoded.link : encoded.reason;
  }

  private async perform(action: Action, prng: Prng): Promise<void> {
    const { session, playground } = this.page;
    const before = session.shown.line.world.commands.at(-1);
    const startUs = session.nowUs;
    await action.perform(prng);
    const issued = session.shown.line.world.commands.at(-1);
    if (issued !== before) session.advance(1);
    await this.look();
    // A command that is rejected in the past leaves an earlier one as the last.
    if (issued !== undefined && issued !== before && issued.atUs >= startUs && isAction(issued))
      checkAcknowledged(this.page, action.id);
    if (playground.store.getState().why === null) return;
    check(this.screen.why.includes('|'), 'Why? has an answer', `${action.id}: ${this.screen.why}`);
    await this.readKorean();
    playground.requestExplanation(null);
  }

  /** Lets time pass, or until a condition holds. Looks at the end, and soon after each event that the page reports. */
  private async wait(totalMs: number, isOver: () => boolean = () => false): Promise<void> {
    const { session } = this.page;
    // The steps of an election or of a controller's work are single messages, which the page does not list as events.
    const isInside = this.screen.level === 'controllers';
    const eventCount = (): number =>
      session.shown.written().events.length + (isInside ? session.controlMessageCount : 0);
    let [passedMs, lookedMs, gapMs, seen] = [0, 0, 0, eventCount()];
    while (passedMs < totalMs && !isOver()) {
      const stepMs = Math.min(250, totalMs - passedMs);
      session.advance(stepMs);
      passedMs += stepMs;
      if (eventCount() === seen || passedMs - lookedMs < gapMs) continue;
      await this.look(passedMs - lookedMs);
      // The gaps grow, because a producer that retries makes events without end, and so does a candidate.
      [lookedMs, gapMs, seen] = [passedMs, isInside ? gapMs + 15 : 2 * gapMs + 500, eventCount()];
    }
    if (passedMs > lookedMs) await this.look(passedMs - lookedMs);
  }

  private async readKorean(): Promise<void> {
    const { store } = this.page.playground;
    const english = readScreen(this.page);
    changePreferences(store, { language: 'ko' });
    await this.page.draw();
    checkTranslation(readScreen(this.page), english);
    changePreferences(store, { language: 'en' });
    await this.look();
  }

  private async followAdvice(): Promise<void> {
    const { session } = this.page;
    const { narrator, key, level } = this.screen;
    const advice = key === null ? null : adviceIn(narrator, key, session.oracle(), level);
    // An admin command that is still on its way can change the cluster that the advice is about.
    if (advice === null || session.oracle().hasPendingAdminCommand()) return;
    session.branch();
    for (const id of advice.actions) {
      const action = offeredActions(this.page, this.screen).find((one) => one.id === id);
      check(action !== undefined, 'advice can be followed', `${id} is not offered after: ${narrator}`);
      await this.perform(action, createPrng(0, 'values'));
    }
    const isFulfilled = (): boolean => advice.isFulfilled(new Oracle(session.shown.world(), []));
    await this.wait(PROMISE_TIMEOUT_MS, isFulfilled);
    if (narrator.includes('may then have to run an election') && this.screen.narrator.includes('would elect'))
      await this.followAdvice();
    check(isFulfilled(), 'advice works', narrator);
    keptPromises.count++;
  }
}

/** Chooses a kind of fault first, because links outnumber everything else. */
function chooseFault(offered: readonly Action[], prng: Prng): string {
  const faults = offered.map(({ id }) => id).filter((id) => MENU_FAULT.test(id));
  const kindOf = (id: string): string | undefined => id.split(' ').at(-1);
  const kind = pick(prng, [...new Set(faults.map(kindOf))]);
  return pick(
    prng,
    faults.filter((id) => kindOf(id) === kind),
  );
}

function chooseAction(offered: readonly Action[], { showsPartitions, topicCards, level }: Screen, prng: Prng): string {
  const hasShareGroup = topicCards.some(({ names }) => names[0] === 'share-group');
  const kinds = [
    ...ACTION_WEIGHTS,
    ...(showsPartitions ? TOPIC_ACTION_WEIGHTS : []),
    ...(level === 'cluster' ? GRID_ACTION_WEIGHTS : []),
    ...(level === 'disk' ? DISK_ACTION_WEIGHTS : []),
    ...(level === 'producer' ? PRODUCER_ACTION_WEIGHTS : []),
    ...(level === 'controllers' ? CONTROLLERS_ACTION_WEIGHTS : []),
    ...(offered.some(({ id }) => id.startsWith('load ')) ? LOAD_ACTION_WEIGHTS : []),
    ...(hasShareGroup ? SHARE_ACTION_WEIGHTS : []),
  ].flatMap(([pattern, weight]) => Array.from({ length: weight }, () => pattern));
  for (;;) {
    const pattern = pick(prng, kinds);
    const matching = offered.filter(({ id }) => pattern.test(id));
    if (matching.length > 0) return pick(prng, matching).id;
  }
}
