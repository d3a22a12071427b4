import type { Scenario } from '../../engine/world/scenario.ts';
import { firstLook } from '../../scenario/built-in/first-look.ts';
import type { ScenarioTitle } from '../../runtime/api/session.ts';

/** The scenarios that come with the page: the first is there at once, the others when they have been fetched. */
export interface ScenarioShelf {
  readonly titles: () => readonly ScenarioTitle[];
  /** Fetches those that are missing, and tells when there are more than before. Without a network it stays at those that are there. */
  readonly fill: () => void;
  /**
   * Hands out a scenario by its name, at once when it is there. One that did not come with the page is known to its run alone: `own` answers with it. One that has to be
   * waited for is not handed out any more when another was asked for meanwhile.
   */
  readonly take: (name: string, own: () => Promise<Scenario>, taken: (scenario: Scenario) => void) => Promise<void>;
  /** Nobody waits for a scenario any more. */
  readonly forgetWish: () => void;
}

export function scenarioShelf(load: () => Promise<readonly Scenario[]>, grown: () => void): ScenarioShelf {
  let scenarios: readonly Scenario[] = [firstLook];
  let titles = scenarios.map(titleOf);
  let wishes = 0;
  const find = (name: string): Scenario | undefined => scenarios.find((scenario) => scenario.name === name);
  const fetch = async (): Promise<void> => {
    const all = await load();
    if (all === scenarios) return;
    scenarios = all;
    titles = all.map(titleOf);
    grown();
  };
  return {
    titles: () => titles,
    fill: () => void fetch().catch(() => undefined),
    take: async (name, own, taken) => {
      wishes += 1;
      const wish = wishes;
      const found = find(name);
      if (found !== undefined) return taken(found);
      try {
        await fetch();
        const scenario = find(name) ?? (await own());
        if (wish === wishes) taken(scenario);
      } catch (error) {
        if (wish === wishes) throw error;
      }
    },
    forgetWish: () => void (wishes += 1),
  };
}

function titleOf({ name, title, text }: Scenario): ScenarioTitle {
  return { name, title, opening: { en: openingOf(text?.en), ko: openingOf(text?.ko) } };
}

/** The first paragraph of a scenario's text. */
function openingOf(text: string | undefined): string {
  return text?.split('\n\n')[0] ?? '';
}
