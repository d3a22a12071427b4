import { useState } from 'react';
import type { Playground } from '../../app/playground.ts';
import { nextLanguage } from '../../engine/kernel/language.ts';
import { resolveAction } from '../actions/page-action.ts';
import { PAGE_ACTIONS, type PageActionId } from '../actions/page-actions.ts';
import { Icon } from '../components/Icon.tsx';
import { ActionMenu, type MenuAction } from '../components/ActionMenu.tsx';
import { usePage, useStrings } from '../context/playground-context.tsx';
import type { Dictionary } from '../i18n/en.ts';

type Groups = readonly (readonly PageActionId[])[];

const LEVELS: readonly PageActionId[] = ['cluster', 'partitions', 'replicas', 'disk', 'producer', 'controllers'];

const GROUPS: Groups = [
  ['theme', 'projector', 'language'],
  ['recentRuns', 'open', 'save', 'gif', 'teaching'],
  ['createTopic', 'addProducer', 'addConsumer', 'cutPower'],
  ['palette', 'glossary', 'help', 'shortcuts'],
];

/** A phone's menu also has the actions that have buttons in the wide layout. */
const PHONE_GROUPS: Groups = [
  LEVELS,
  ['lessons', 'newCluster', 'breakIt', 'inspector', 'terminal'],
  ['previous', 'startOver', 'undo', 'redo', 'branches'],
  ...GROUPS,
];

/** The header's menu of the actions that have no button of their own. */
export function MoreMenu({ isPhone = false }: { readonly isPhone?: boolean }) {
  const { playground } = usePage();
  const strings = useStrings();
  const [actions, setActions] = useState<readonly MenuAction[]>([]);
  const onOpen = (): void =>
    setActions((isPhone ? PHONE_GROUPS : GROUPS).flatMap((group) => itemsOf(playground, strings, group)));
  return (
    <ActionMenu className="btn icon more-menu" label={strings.header.more} actions={actions} onOpen={onOpen}>
      <Icon name="dots" size={17} />
    </ActionMenu>
  );
}

function itemsOf(playground: Playground, strings: Dictionary, group: Groups[number]): readonly MenuAction[] {
  const { uiState, preferences, time } = playground.store.getState();
  return group
    .filter((id) => id !== 'branches' || time.branches.length > 1)
    .map((id) => ({
      ...resolveAction(PAGE_ACTIONS[id], playground, strings),
      ...(LEVELS.includes(id) ? { isChosen: id === uiState.level } : {}),
      ...(id === 'language' ? { lang: nextLanguage(preferences.language) } : {}),
    }))
    .filter(({ isAvailable, isOff }) => isAvailable && !isOff)
    .map((item, i) => (i === 0 ? { heading: '', ...item } : item));
}
