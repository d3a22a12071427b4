import { onTestFinished } from 'vitest';
import { showLevel } from '../../../app/store/levels.ts';
import { required } from '../../../engine/kernel/assert.ts';
import type { Command } from '../../../engine/world/command.ts';
import type { ClusterMode } from '../../../engine/world/scenario.ts';
import type { ReplicaDiskView } from '../../../projection/disk/replica-disk-view.ts';
import { bootedRun, type ClusterName } from '../../../testing/learners/clusters.ts';
import { checkDisk } from '../../../testing/learners/disk-properties.ts';
import { LearnerPage } from '../../../testing/learners/learner-page.test-support.tsx';
import { LearnerSession } from '../../../testing/learners/learner-session.ts';
import { Oracle } from '../../../testing/learners/oracle.ts';
import { readScreen } from '../../../testing/learners/screen.ts';
import { checkStoryIsPure } from '../../../testing/learners/story-properties.ts';

const MAX_WAIT_MS = 90_000;

/** Broker 1's disk in the default cluster. Every frame that it draws is compared with the files. */
export class DiskPage {
  readonly page: LearnerPage;

  private constructor(mode: ClusterMode, width: number, cluster: ClusterName) {
    this.page = new LearnerPage(new LearnerSession(bootedRun(cluster, mode).shown), undefined, width);
    onTestFinished(() => this.page.close());
  }

  static async open(mode: ClusterMode = 'kraft', width = 1366, cluster: ClusterName = 'default'): Promise<DiskPage> {
    const disk = new DiskPage(mode, width, cluster);
    showLevel(disk.page.playground.store, { level: 'disk' });
    await disk.page.draw();
    await disk.draw();
    return disk;
  }

  /** Opens it with segments of five batches, of which some have rolled. */
  static async withTinySegments(mode: ClusterMode = 'kraft', width = 1366): Promise<DiskPage> {
    const disk = await DiskPage.open(mode, width);
    await disk.click('Use tiny segments');
    await disk.until(({ dirty }) => (dirty?.end ?? 0) > 45);
    return disk;
  }

  async draw(): Promise<void> {
    const { page } = this;
    await page.draw();
    const { shown, nowUs } = page.session;
    checkDisk(page.container, readScreen(page), new Oracle(shown.world(), shown.recorded.recordsBetween(0, nowUs)));
    checkStoryIsPure(page);
  }

  async do(...commands: readonly Command[]): Promise<void> {
    for (const command of commands) await this.page.session.api.send(command);
    await this.wait(1);
  }

  async wait(ms: number): Promise<void> {
    this.page.session.advance(ms);
    await this.draw();
  }

  /** Lets time pass until a condition holds, and then for long enough to draw its effect. */
  async until(holds: (disk: ReplicaDiskView) => boolean, afterMs = 0): Promise<void> {
    const { session } = this.page;
    for (let ms = 0; !holds(required(session.peek().stageStory?.disk, 'a disk')); ms += 200) {
      if (ms > MAX_WAIT_MS) throw new Error(`It never happened that ${String(holds)}`);
      session.advance(200);
    }
    await this.wait(afterMs);
  }

  async click(name: string): Promise<void> {
    const button = readScreen(this.page).buttons.find(
      (one) => (one.getAttribute('aria-label') ?? one.textContent) === name,
    );
    required(button, `a button named ${name}`).click();
    await this.wait(1);
  }

  element(selector: string): HTMLElement {
    return required(this.page.container.querySelector<HTMLElement>(selector), selector);
  }

  texts(selector: string): string[] {
    return [...this.page.container.querySelectorAll(selector)].map(({ textContent }) =>
      textContent.replaceAll(/\s/g, ' '),
    );
  }

  get headline(): string {
    return this.texts('.narrator h1').join();
  }
}
