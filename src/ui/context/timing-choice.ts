import { ENSEMBLE_SIZES, type ScenarioChoice } from '../../runtime/api/session.ts';
import type { PlaygroundState } from '../../app/store/playground-store.ts';

/** Returns the current scenario choice, for restarting the run. */
export function sameChoice(state: Pick<PlaygroundState, 'view'>): ScenarioChoice {
  return timingChoice(state, state.view.run.timing);
}

/** Returns the current scenario choice with different timing. */
export function timingChoice({ view }: Pick<PlaygroundState, 'view'>, timing: 'classroom' | 'kafka'): ScenarioChoice {
  const { scenario, features, seed, mode } = view.run;
  const zookeeperServers = ENSEMBLE_SIZES.find((size) => size === view.quorum.servers.length);
  return {
    name: scenario,
    mode,
    timing,
    seed,
    disableLegacyBehaviour: Object.keys(features).every((name) => name === 'consumerGroupProtocol'),
    ...(features.consumerGroupProtocol === true ? { groupProtocol: 'consumer' as const } : {}),
    ...(zookeeperServers === undefined ? {} : { zookeeperServers }),
  };
}
