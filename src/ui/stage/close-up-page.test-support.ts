import { onTestFinished } from 'vitest';
import { required } from '../../engine/kernel/assert.ts';
import { LearnerPage } from '../../testing/learners/learner-page.test-support.tsx';
import type { LearnerSession } from '../../testing/learners/learner-session.ts';

/** The base of the page objects that test a close-up. The page is closed when the test ends. */
export abstract class CloseUpPage {
  readonly page: LearnerPage;

  protected constructor(session: LearnerSession) {
    this.page = new LearnerPage(session, undefined, 1366);
    onTestFinished(() => this.page.close());
  }

  /** Advances the run, draws a frame and compares it with the engine. */
  abstract wait(ms: number): Promise<void>;

  /** Clicks a button of the page, or of an open menu or form. */
  async click(name: string): Promise<void> {
    const button = this.all('button').find((one) => (one.getAttribute('aria-label') ?? one.textContent) === name);
    required(button, `a button named ${name}`).click();
    await this.wait(1);
    await this.wait(1);
  }

  /** Menus and forms open outside the page's container. */
  all(selector: string): HTMLElement[] {
    return [this.page.container, document.body].flatMap((root) => [...root.querySelectorAll<HTMLElement>(selector)]);
  }

  texts(selector: string): string[] {
    return this.all(selector).map(({ textContent }) => textContent.replaceAll(/\s/g, ' '));
  }

  get narrator(): string {
    return this.texts('.narrator :is(h1, p)').join(' ');
  }
}
