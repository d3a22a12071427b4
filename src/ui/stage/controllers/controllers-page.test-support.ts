import { applySharedUiState } from '../../../app/sharing/shared-ui-state.ts';
import type { Command } from '../../../engine/world/command.ts';
import { EvaluatedRun } from '../../../runtime/expressions/evaluated-run.ts';
import { scenarioOfRun } from '../../../scenario/links/exported-scenario.ts';
import { decodeLink } from '../../../scenario/links/link.ts';
import { controllersFrameLink, type ControllersFrameName } from '../../../testing/controllers-frames.ts';
import { checkControllers } from '../../../testing/learners/controllers/controllers-properties.ts';
import { LearnerSession } from '../../../testing/learners/learner-session.ts';
import { readScreen } from '../../../testing/learners/screen.ts';
import { checkStory, checkStoryIsPure } from '../../../testing/learners/story-properties.ts';
import { CloseUpPage } from '../close-up-page.test-support.ts';

/** This is shorter than any trip of a message. */
const STEP_MS = 80;
const MAX_WAIT_MS = 60_000;

/** The inside of the control plane. Every frame that it draws is compared with the engine. */
export class ControllersPage extends CloseUpPage {
  private constructor(run: EvaluatedRun) {
    super(new LearnerSession(run.shown));
  }

  static async at(frame: ControllersFrameName, stage = 'controllers'): Promise<ControllersPage> {
    const decoded = decodeLink(`#/1/${controllersFrameLink(frame, stage)}`);
    if (!decoded.ok) throw new Error(decoded.reason);
    const { run } = decoded;
    const opened = new ControllersPage(EvaluatedRun.start(scenarioOfRun(run), run.seed, run.momentUs));
    applySharedUiState(opened.page.playground.store, { ...run.look, language: 'en' });
    await opened.page.draw();
    await opened.wait(0);
    return opened;
  }

  async do(...commands: readonly Command[]): Promise<void> {
    for (const command of commands) await this.page.session.api.send(command);
    await this.wait(1);
  }

  async wait(ms: number): Promise<void> {
    const { page } = this;
    page.session.advance(ms);
    await page.draw();
    checkControllers(page, readScreen(page), page.session.oracle());
    checkStory(page);
  }

  /** Plays until a headline, and returns the different texts that each selector has had, in their order. */
  async until(headline: RegExp, ...selectors: readonly string[]): Promise<string[][]> {
    const seen = selectors.map(() => new Set<string>());
    for (let ms = 0; ; ms += STEP_MS) {
      selectors.forEach((selector, i) => this.texts(selector).forEach((text) => seen[i]?.add(text)));
      if (headline.test(this.narrator)) break;
      if (ms > MAX_WAIT_MS) throw new Error(`The narrator never said ${String(headline)}`);
      await this.wait(STEP_MS);
    }
    checkStoryIsPure(this.page);
    return seen.map((texts) => [...texts]);
  }

  get ballots(): string[] {
    return this.all('[data-ballot]').map(({ dataset }) => dataset['ballot'] ?? '');
  }
}
