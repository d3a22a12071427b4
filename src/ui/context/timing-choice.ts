import { ENSEMBLE_SIZES, type ScenarioChoice } from '../../runtime/api/session.ts';
import type { PlaygroundState } from '../../app/store/playground-store.ts';

/** The scenario that runs, as somebody chose it: to start over with. */
export function sameChoice(state: Pick<PlaygroundState, 'view'>): ScenarioChoice {
  return timingChoice(state, state.view.run.timing);
}

/** The scenario that runs, in another timing; all else stays as somebody chose it. */
export function timingChoice({ view }: Pick<PlaygroundState, 'view'>, timing: 'classroom' | 'kafka'): ScenarioChoice {
  const { scenario, features, seed } = view.run;
  const zookeeperServers = ENSEMBLE_SIZES.find((size) => size === view.quorum.servers.length);
  return {
    name: scenario,
    timing,
    seed,
    byTodaysRules: Object.keys(features).every((name) => name === 'consumerGroupProtocol'),
    ...(features.consumerGroupProtocol === true ? { groupProtocol: 'consumer' as const } : {}),
    ...(zookeeperServers === undefined ? {} : { zookeeperServers }),
  };
}
