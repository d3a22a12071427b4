// @vitest-environment dom
import { expect, test } from 'vitest';
import { required } from '../../engine/kernel/assert.ts';
import { BUILT_IN_LESSONS } from '../../lessons/course/course.ts';
import { lookOfPart, openingLookOf } from '../../lessons/format/stage-look.ts';
import { inEachMode } from '../../lessons/modes.ts';
import { IS_SWEEP } from '../../testing/sweep/seeds.ts';
import { openLesson, textsOf, type LivePage } from './live-page.test-support.tsx';

/** Solves each lesson whose task is in Controllers with the controls that its last hint names. */

class HintFollower {
  readonly clicked: string[] = [];
  readonly page: LivePage;

  constructor(page: LivePage) {
    this.page = page;
  }

  /** Returns the name of the active controller's card, or that of the broker that is the controller. */
  get controller(): string {
    const card = document.querySelector('.controller-card:has(.role-chip.active), .zookeeper-broker.in-charge');
    return required(card?.getAttribute('aria-label'), 'an active controller');
  }

  /** Presses a button on a machine's card. */
  async press(label: string, machine: string): Promise<void> {
    const selector = `.controllers-stage [aria-label="${machine}"] .process-button`;
    await this.page.untilTexts(selector, [label]);
    await this.page.clickOn(selector);
    this.clicked.push(label);
  }

  /** Opens a menu of the close-up, and chooses each item in turn. */
  async choose(menu: string, ...items: readonly string[]): Promise<void> {
    await this.page.until(() => {
      const buttons = [...document.querySelectorAll<HTMLElement>('.controllers-stage :is(button, summary)')];
      required(
        buttons.find(({ textContent }) => textContent === menu),
        menu,
      ).click();
    });
    await this.page.click(...items);
    this.clicked.push(menu, ...items);
  }

  async untilGoals(count: number): Promise<void> {
    await this.page.until(() => expect(textsOf('.goal-reached').length).toBeGreaterThanOrEqual(count));
  }

  async createTopic(partitionCount: number): Promise<void> {
    await this.choose('Change the metadata', 'Create a topic with settings…');
    await this.page.fill('Name', 'clicks');
    await this.page.fill('Partitions', String(partitionCount));
    await this.page.fill('Replication factor', '2');
    await this.page.click('Create');
    await this.untilGoals(2);
    await this.page.until(() =>
      expect(this.page.state.view.partitions.every(({ leader }) => leader !== null)).toBe(true),
    );
  }
}

const SOLUTIONS: Readonly<Record<string, (learner: HintFollower) => Promise<void>>> = {
  'metadata-is-a-log': async (learner) => {
    await learner.choose('Broker 3', 'Pause');
    await learner.choose('Change the metadata', 'Create a topic');
    await learner.untilGoals(1);
    await learner.choose('Broker 3', 'Resume');
  },
  'active-controller': (learner) => learner.press('Kill', learner.controller),
  'losing-the-quorum': async (learner) => {
    const standbys = [101, 102, 103].map((id) => `Controller ${id}`).filter((name) => name !== learner.controller);
    for (const name of standbys) await learner.press('Kill', name);
    await learner.untilGoals(1);
    await learner.choose('Broker 1', 'Kill');
    await learner.untilGoals(2);
    await learner.press('Restart', required(standbys[0], 'a standby'));
  },
  'replacing-a-controller': async (learner) => {
    await learner.choose('Controller 103', 'Disk faults', 'Replace the disk');
    await learner.press('Restart', 'Controller 103');
    await learner.untilGoals(1);
    await learner.choose('Controller 103', 'Remove its old disk from the voters');
    await learner.untilGoals(2);
    await learner.choose('Controller 103', 'Add to the voters');
  },
  'fence-a-running-broker': async (learner) => {
    await learner.choose(learner.controller, 'Network');
    expect((await learner.page.untilControl('Cut the link to Broker 1')).textContent).toBe('Broker 1Cut');
    learner.clicked.push('Cut');
    await learner.page.click('Cut the link to Broker 1');
  },
  controller: (learner) => learner.press('Kill', 'Broker 1'),
  'isr-in-zookeeper': (learner) => learner.press('Kill', 'Broker 1'),
  'zookeeper-majority': async (learner) => {
    await learner.press('Kill', 'zk1');
    await learner.untilGoals(1);
    await learner.press('Kill', 'zk2');
    await learner.untilGoals(2);
    await learner.press('Kill', 'Broker 1');
    await learner.untilGoals(3);
    await learner.press('Restart', 'zk1');
  },
  'controller-failover': async (learner) => {
    await learner.press('Kill', learner.controller);
    await learner.untilGoals(1);
    await learner.createTopic(1990);
    await learner.press('Kill', learner.controller);
  },
  'failover-in-both-modes': async (learner) => {
    const first = learner.controller;
    await learner.press('Kill', first);
    await learner.untilGoals(1);
    await learner.press('Restart', first);
    await learner.createTopic(490);
    await learner.press('Kill', learner.controller);
  },
};

const LESSONS = BUILT_IN_LESSONS.filter((lesson) => {
  const looks = [openingLookOf(lesson), ...[...lesson.situation, lesson.task].map(lookOfPart)];
  return looks.findLast((look) => look !== undefined)?.stage === 'controllers';
});

test('every task in Controllers has a solution by its hint here', () => {
  expect(LESSONS.map(({ id }) => id).toSorted()).toEqual(Object.keys(SOLUTIONS).toSorted());
});

// controller-failover has 2,000 partitions, and the controls of failover-in-both-modes.
test.each(LESSONS.filter(({ id }) => IS_SWEEP || id !== 'controller-failover').flatMap(inEachMode))(
  '$id in $run.cluster.mode mode is solved in Controllers with the controls that its hint quotes',
  async (lesson) => {
    const page = await openLesson(lesson);
    await page.startTask();
    await page.untilText('.control-scene', /./);
    const learner = new HintFollower(page);
    await required(SOLUTIONS[lesson.id], 'a solution')(learner);
    expect(page.state.uiState.level).toBe('controllers');
    await page.untilText('.lesson-verdict, .lesson-remember', /./);
    const quoted = Array.from(lesson.task.hints[1]?.en.matchAll(/“([^”]+)”/g) ?? [], ([, label]) => label);
    expect(learner.clicked).toEqual(expect.arrayContaining(quoted));
  },
);
