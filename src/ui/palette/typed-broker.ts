import type { Playground } from '../../app/playground.ts';
import { isInvestigating } from '../../app/store/selectors.ts';
import { leavesSomeWithoutRack, rackForNewBroker } from '../../projection/topics/rack-spread.ts';
import type { PanelDictionary } from '../i18n/panel-strings-en.ts';
import { addBroker } from '../menus/additions.ts';
import { withSubject, type PaletteAction } from './action.ts';

/** Returns the action that adds a broker with the `broker.id=` or `broker.rack=` in a query, if the query has either. */
export function typedBrokerActions(
  playground: Playground,
  strings: PanelDictionary,
  query: string,
): readonly PaletteAction[] {
  const state = playground.store.getState();
  const id = /broker\.id=(\d+)/.exec(query);
  const rack = /broker\.rack=(\S+)/.exec(query);
  if ((id === null && rack === null) || isInvestigating(state)) return [];
  const { brokers } = state.view;
  const isMixed = leavesSomeWithoutRack(brokers, rack?.[1] ?? rackForNewBroker(brokers));
  return withSubject(strings.palette.cluster, [
    {
      id: 'addTypedBroker',
      icon: 'plus',
      text: `${strings.header.addBroker}: ${[id, rack].flatMap((match) => match?.[0] ?? []).join(' ')}`,
      hint: isMixed ? strings.stageMenu.othersHaveNoRack : '',
      does: 'admin',
      press: () => addBroker(playground, { rack: rack?.[1], brokerId: id === null ? undefined : Number(id[1]) }),
    },
  ]);
}
