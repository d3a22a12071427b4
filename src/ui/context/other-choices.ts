import type { ScenarioChoice } from '../../runtime/api/session.ts';
import type { PlaygroundState } from '../../app/store/playground-store.ts';
import type { GroupView } from '../../projection/groups-view.ts';
import { sameChoice } from './timing-choice.ts';

/** The run that is open, with groups that speak the other protocol than this one. */
export function otherProtocolChoice(state: PlaygroundState, protocol: GroupView['protocol']): ScenarioChoice {
  const { groupProtocol: _, ...same } = sameChoice(state);
  return protocol === 'classic' ? { ...same, groupProtocol: 'consumer' } : same;
}
