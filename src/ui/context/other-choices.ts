import type { ScenarioChoice } from '../../runtime/api/session.ts';
import type { PlaygroundState } from '../../app/store/playground-store.ts';
import type { GroupView } from '../../projection/groups-view.ts';
import { sameChoice } from './timing-choice.ts';

/** Returns the current scenario choice with the other group protocol. */
export function otherProtocolChoice(state: PlaygroundState, protocol: GroupView['protocol']): ScenarioChoice {
  const { groupProtocol: _, ...same } = sameChoice(state);
  return protocol === 'classic' ? { ...same, groupProtocol: 'consumer' } : same;
}
