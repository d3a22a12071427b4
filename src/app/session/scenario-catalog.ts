import type { Command } from '../../engine/world/command.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import { defaultCluster } from '../../scenario/built-in/default-cluster.ts';
import type { ScenarioTitle } from '../../runtime/api/session.ts';
import type { Level } from '../../scenario/links/view-state.ts';
import { inEachLanguage } from '../../engine/kernel/language.ts';
import { download } from '../../downloads/download.ts';

/** The built-in scenarios. The default one is available immediately and the rest are loaded lazily. */
export interface ScenarioCatalog {
  readonly titles: () => readonly ScenarioTitle[];
  /** Loads the missing scenarios and notifies the caller. */
  readonly fill: () => Promise<void>;
  /**
   * Passes the named scenario to the callback, synchronously if it is loaded. `own` provides a scenario that is not
   * built in. A newer request cancels a pending one.
   */
  readonly take: (name: string, own: () => Promise<Scenario>, taken: (scenario: Scenario) => void) => Promise<void>;
  /** Cancels the pending request. */
  readonly cancelRequest: () => void;
}

export function createScenarioCatalog(load: () => Promise<readonly Scenario[]>, onLoaded: () => void): ScenarioCatalog {
  let scenarios: readonly Scenario[] = [defaultCluster];
  let titles = scenarios.map(titleOf);
  let requestCount = 0;
  const find = (name: string): Scenario | undefined => scenarios.find((scenario) => scenario.name === name);
  const fetch = async (): Promise<void> => {
    const all = await load();
    if (all === scenarios) return;
    scenarios = all;
    titles = all.map(titleOf);
    onLoaded();
  };
  return {
    titles: () => titles,
    fill: () => download(fetch),
    take: async (name, own, taken) => {
      requestCount += 1;
      const requestNumber = requestCount;
      const found = find(name);
      if (found !== undefined) return taken(found);
      try {
        await download(fetch);
        const scenario = find(name) ?? (await own());
        if (requestNumber === requestCount) taken(scenario);
      } catch (error) {
        if (requestNumber === requestCount) throw error;
      }
    },
    cancelRequest: () => void (requestCount += 1),
  };
}

function titleOf({ name, title, text, cluster, commands }: Scenario): ScenarioTitle {
  return {
    name,
    title,
    opening: inEachLanguage((language) => openingOf(text?.[language])),
    stage: commands.some(({ command }) => isOnZooKeeper(command)) ? 'controllers' : levelOf(cluster),
  };
}

function isOnZooKeeper(command: Command): boolean {
  const host = 'machine' in command ? command.machine : command.type === 'cutLink' ? command.to : '';
  return /^zk\d+$/.test(host);
}

/** Replicas shows neither keys, nor how consumers share a topic, nor gauges. */
function levelOf({ consumers, processors = [], topics, hardware }: Scenario['cluster']): Level {
  if (hardware !== undefined) return 'cluster';
  const isCompacted = topics.some(({ configs }) => configs?.['cleanup.policy']?.includes('compact') === true);
  return isCompacted || consumers.length + processors.length > 1 ? 'partitions' : 'replicas';
}

/** Returns the first paragraph of a scenario's text. */
function openingOf(text: string | undefined): string {
  return text?.split('\n\n')[0] ?? '';
}
