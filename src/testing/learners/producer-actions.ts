import { setUiState } from '../../app/store/playground-store.ts';
import { drawnSender, sendersOf } from '../../app/store/shown-producer.ts';
import { pick } from '../../simulation/prng.ts';
import { sendCommands } from '../../ui/menus/use-send.ts';
import { changeSetting, SETTINGS, type SettingName } from '../../ui/stage/producer/producer-settings.ts';
import type { Action } from './actions.ts';
import type { LearnerPage } from './learner-page.test-support.tsx';

/** The weights that are added to `ACTION_WEIGHTS` in Producer. */
export const PRODUCER_ACTION_WEIGHTS: readonly (readonly [RegExp, number])[] = [
  [/^click (Lose the next|Show \S+, with)/, 20],
  [/^send$/, 15],
  [/^producer (set|choose) /, 60],
];

/** A faster application would make a visit take minutes. */
const MAX_RECORDS_PER_SECOND = 20;

/** Returns the actions of Producer that are not buttons: its forms and its menu. */
export function producerActions({ playground }: LearnerPage): readonly Action[] {
  const state = playground.store.getState();
  const { host, configs = null } = drawnSender(state) ?? {};
  if (host === undefined) return [];
  const choose: Action = {
    id: 'producer choose a client',
    perform: (prng) => setUiState(playground.store, { chosenProducer: pick(prng, sendersOf(state.view)).host }),
  };
  if (configs === null || configs.recordsPerSecond === null) return [choose];
  return [
    choose,
    ...(Object.keys(SETTINGS) as SettingName[]).map((name): Action => {
      const presets: readonly string[] = SETTINGS[name].presets;
      const values = presets.filter((value) => name !== 'rate' || Number(value) <= MAX_RECORDS_PER_SECOND);
      return {
        id: `producer set ${name}`,
        perform: (prng) => sendCommands(playground, [changeSetting(host, name, pick(prng, values), configs)]),
      };
    }),
  ];
}
