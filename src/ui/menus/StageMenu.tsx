import { useEffect, type ReactNode } from 'react';
import type { OpenMenu, RecordTarget } from '../../app/store/menus-and-dialogs.ts';
import type { PlaygroundState } from '../../app/store/playground-store.ts';
import { select } from '../../app/store/selection.ts';
import { focusKey, focusPartition } from '../../app/store/selectors.ts';
import { unreachable } from '../../engine/kernel/assert.ts';
import type { Selected } from '../../scenario/links/view-state.ts';
import { usePage, usePanelStrings, usePlayground } from '../context/playground-context.tsx';
import { groupEntries } from './client-entries.ts';
import { Entries, SubmenuItem } from './Entries.tsx';
import { machineEntries } from './machine-entries.ts';
import { MachineTerms } from './MachineTerms.tsx';
import { machineName, type MenuContext } from './menu-entries.ts';
import { linkEntries } from './network-entries.ts';
import { Popover } from './Popover.tsx';
import { quorumEntries } from './quorum-entries.ts';
import { RecordDetails } from './RecordDetails.tsx';
import { SplitForm } from './SplitForm.tsx';
import { partitionEntries, topicEntries } from './topic-entries.ts';

type ThingMenu = Exclude<OpenMenu, RecordTarget>;

/** Shows the menu of the thing that was clicked on the stage. It is the same at every level. */
export function StageMenu() {
  const menu = usePlayground((state) => state.uiState.menu);
  if (menu === null) return null;
  if (menu.kind === 'record') return <RecordDetails key={`${menu.brokerId} ${menu.index}`} target={menu} />;
  return <MenuOfThing key={JSON.stringify(menu)} menu={menu} />;
}

function MenuOfThing({ menu }: { readonly menu: ThingMenu }) {
  const { playground } = usePage();
  const strings = usePanelStrings();
  const view = usePlayground((state) => state.view);
  // The entries read a producer's rate and a leader's records from the focus.
  usePlayground((state) => state.focus);
  useEffect(() => select(playground.store, subjectOf(menu, playground.store.getState())), [playground, menu]);
  const { title, content } = contentOf({ playground, strings, view }, menu);
  return (
    <Popover at={menu.at} title={title}>
      {content}
    </Popover>
  );
}

/** Returns the thing that opening a menu selects for the Inspector. */
function subjectOf(menu: ThingMenu, state: PlaygroundState): Selected | null {
  switch (menu.kind) {
    case 'machine':
    case 'split':
      return { kind: 'machine', host: menu.host };
    case 'link':
      return { kind: 'link', a: menu.host, b: menu.peer ?? '' };
    case 'partition': {
      const key = focusKey(state);
      return key === null ? null : { kind: 'partition', key };
    }
    case 'topic':
      return { kind: 'topic', topic: menu.topic };
    case 'group':
      return { kind: 'group', group: menu.group };
    case 'ensemble':
      return { kind: 'quorum' };
    default:
      return unreachable(menu);
  }
}

function contentOf(context: MenuContext, menu: ThingMenu): { readonly title: string; readonly content: ReactNode } {
  const { playground, strings, view } = context;
  const { at } = menu;
  switch (menu.kind) {
    case 'machine':
      return {
        title: machineName(context, menu.host),
        content: (
          <>
            <Entries entries={machineEntries(context, menu.host, at)} />
            <SubmenuItem label={{ icon: 'book', text: strings.stageMenu.terms }}>
              <MachineTerms host={menu.host} />
            </SubmenuItem>
          </>
        ),
      };
    case 'split':
      return { title: strings.stageMenu.network.splitTitle, content: <SplitForm context={context} host={menu.host} /> };
    case 'link': {
      const [from, to] = [menu.host, menu.peer ?? ''];
      return {
        title: `${machineName(context, from)} – ${machineName(context, to)}`,
        content: <Entries entries={linkEntries(context, { from, to })} />,
      };
    }
    case 'partition': {
      const row = focusPartition(playground.store.getState());
      return { title: row?.key ?? '', content: row && <Entries entries={partitionEntries(context, row, at)} /> };
    }
    case 'topic':
      return {
        title: strings.operator.topicHead(menu.topic),
        content: <Entries entries={topicEntries(context, menu.topic)} />,
      };
    case 'group':
      return {
        title: strings.palette.group(menu.group),
        content: <Entries entries={groupEntries(context, menu.group, at)} />,
      };
    case 'ensemble':
      return {
        title: view.run.mode === 'kraft' ? strings.controlPlane.quorum : strings.controlPlane.names.zookeeper,
        content: <Entries entries={quorumEntries(context, at)} />,
      };
    default:
      return unreachable(menu);
  }
}
