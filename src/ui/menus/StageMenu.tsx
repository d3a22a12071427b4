import { Menu } from '@base-ui/react/menu';
import { useState } from 'react';
import { showZnode, showPanel } from '../../app/store/panels.ts';
import { setUiState } from '../../app/store/playground-store.ts';
import type { MachineMenuTarget, ViewportPoint } from '../../app/store/menus-and-dialogs.ts';
import { usePage, usePlayground, useStrings } from '../context/playground-context.tsx';
import { Icon } from '../components/Icon.tsx';
import { dedicatedServers, peersOf, isCut } from '../../projection/lookup.ts';
import { linkItems, machineItems, type MenuItem, type Submenu } from './menu-items.ts';
import { MachineTerms } from './MachineTerms.tsx';
import { PartitionMenu } from './PartitionMenu.tsx';
import { Item, Popover } from './Popover.tsx';
import { useSend } from './use-send.ts';
import { brokerIdOf } from '../../engine/metadata/hosts.ts';
import { RecordDetails } from './RecordDetails.tsx';
import { modeSwitchAction } from './mode-switch.ts';
import { serverRoleText } from '../i18n/quorum-status.ts';
import { isQuorumShown } from '../../app/store/selectors.ts';
import { useGuard } from '../components/use-guard.ts';

/** Shows the menu of the item that was clicked on the stage. */
export function StageMenu() {
  const menu = usePlayground((state) => state.uiState.menu);
  if (menu === null) return null;
  if (menu.kind === 'partition') return <PartitionMenu at={menu.at} />;
  if (menu.kind === 'topic' || menu.kind === 'group') return <PartitionMenu at={menu.at} />;
  if (menu.kind === 'record') return <RecordDetails key={`${menu.brokerId} ${menu.index}`} target={menu} />;
  if (menu.kind === 'ensemble') return <EnsembleMenu at={menu.at} />;
  return menu.kind === 'machine' ? (
    <MachineMenu key={menu.host} menu={menu} />
  ) : (
    <LinkMenu key={`${menu.host} ${menu.peer ?? ''}`} menu={menu} />
  );
}

const SUBMENUS = [
  { name: 'disk', icon: 'disk' },
  { name: 'cables', icon: 'cable' },
] as const;
/** These items are read-only and come last. */
const READ_ONLY_ITEMS: ReadonlySet<string> = new Set(['files', 'code', 'details']);

function MachineMenu({ menu }: { readonly menu: MachineMenuTarget }) {
  const servers = usePlayground((state) => state.view.run.servers);
  const { playground } = usePage();
  const strings = useStrings();
  const view = usePlayground((state) => state.view);
  const [opened, setOpened] = useState<Submenu | undefined>(undefined);
  const { host } = menu;
  const brokerId = brokerIdOf(servers, host);
  const all = machineItems(playground, strings, view, host);
  const items = all.filter((item) => item.under === opened);
  const submenus =
    opened === undefined
      ? SUBMENUS.filter(({ name }) => name === 'cables' || all.some((item) => item.under === name))
      : [];
  const line = (item: MenuItem) => (
    <Item key={item.id} icon={item.icon} text={item.text} hint={item.hint} does={item.does} onPress={item.press} />
  );
  return (
    <Popover
      at={menu.at}
      title={brokerId === null ? host : strings.stage.broker(brokerId)}
      submenu={
        opened === undefined
          ? undefined
          : { name: opened, title: strings.menu[opened], onBack: () => setOpened(undefined) }
      }
    >
      {opened === 'cables' ? <LinkChips host={host} /> : null}
      {opened === 'terms' ? <MachineTerms host={host} /> : null}
      {items.filter(({ id }) => !READ_ONLY_ITEMS.has(id)).map(line)}
      {opened === undefined ? <hr className="menu-rule" /> : null}
      {submenus.map(({ name, icon }) => (
        <Item
          key={name}
          icon={icon}
          text={strings.menu[name]}
          hint={strings.menu[`${name}Hint`]}
          opens={name}
          onPress={() => setOpened(name)}
        />
      ))}
      {items.filter(({ id }) => READ_ONLY_ITEMS.has(id)).map(line)}
      {opened === undefined ? (
        <Item
          icon="book"
          text={strings.menu.terms}
          hint={strings.menu.termsHint}
          opens="terms"
          onPress={() => setOpened('terms')}
        />
      ) : null}
    </Popover>
  );
}

/** Shows a chip per peer that cuts or restores the network link to it. */
function LinkChips({ host }: { readonly host: string }) {
  const guard = useGuard();
  const strings = useStrings();
  const send = useSend();
  const view = usePlayground((state) => state.view);
  const hidesServers = usePlayground((state) => state.uiState.revealed?.controlPlane === false);
  const hidden = hidesServers ? dedicatedServers(view).map((server) => server.host) : [];
  const peers = peersOf(view, host).filter((peer) => !hidden.includes(peer) || isCut(view.links, host, peer));
  const nameOf = (peer: string): string => {
    const brokerId = brokerIdOf(view.run.servers, peer);
    return brokerId === null ? peer : strings.menu.broker(brokerId);
  };
  return (
    <div className="cables" role="presentation">
      {peers.map((peer) => {
        const cut = isCut(view.links, host, peer);
        return (
          <Menu.Item
            key={peer}
            className={cut ? 'cable-chip cut' : 'cable-chip'}
            {...guard('network')}
            onClick={() => send([{ type: cut ? 'healLink' : 'cutLink', from: host, to: peer }])}
          >
            <Icon name={cut ? 'cable' : 'cut'} size={12} />
            {cut ? strings.menu.healTo(nameOf(peer)) : strings.menu.cutTo(nameOf(peer))}
          </Menu.Item>
        );
      })}
    </div>
  );
}

/** Lists the ZooKeeper servers or controllers, or in Simple shows their cards, and offers the other mode. */
function EnsembleMenu({ at }: { readonly at: ViewportPoint }) {
  const { playground } = usePage();
  const strings = useStrings();
  const servers = usePlayground((state) => state.view.quorum.servers);
  const mode = usePlayground((state) => state.view.run.mode);
  const switchMode = modeSwitchAction(playground, strings);
  const hasCards = usePlayground(({ uiState }) => uiState.level !== 'cluster');
  const isShown = usePlayground(isQuorumShown);
  const panel = mode === 'kraft' ? 'metadata' : 'znodes';
  return (
    <Popover at={at} title={mode === 'kraft' ? strings.controlPlane.quorum : 'ZooKeeper'}>
      {hasCards ? (
        <Item
          icon="eye"
          text={strings.controlPlane[isShown ? 'hideServers' : 'showServers'][mode]}
          hint=""
          onPress={() => setUiState(playground.store, { menu: null, showsQuorum: !isShown })}
        />
      ) : null}
      {(hasCards ? [] : servers).map((server) => (
        <Item
          key={server.host}
          icon={server.role === 'leading' ? 'hexagon' : 'disk'}
          text={server.host}
          hint={
            server.process === 'running'
              ? serverRoleText(strings, server, mode)
              : strings.stage.processes[server.process]
          }
          onPress={() => setUiState(playground.store, { menu: { kind: 'machine', host: server.host, peer: null, at } })}
        />
      ))}
      <Item
        icon="search"
        text={strings.why.quorum}
        hint=""
        onPress={() => playground.requestExplanation({ kind: 'quorum' })}
      />
      <Item
        icon="tree"
        text={strings.panel.tabs[panel]}
        hint=""
        onPress={() => (panel === 'znodes' ? showZnode(playground.store, '/') : showPanel(playground.store, panel))}
      />
      {switchMode.map(({ id, icon, text, hint, press }) => (
        <Item key={id} icon={icon} text={text} hint={hint} onPress={press} />
      ))}
    </Popover>
  );
}

function LinkMenu({ menu }: { readonly menu: MachineMenuTarget }) {
  const { playground } = usePage();
  const strings = useStrings();
  const view = usePlayground((state) => state.view);
  const peer = menu.peer ?? '';
  return (
    <Popover at={menu.at} title={`${menu.host} – ${peer}`}>
      {linkItems(playground, strings, view, { from: menu.host, to: peer }).map((item) => (
        <Item key={item.id} icon={item.icon} text={item.text} hint={item.hint} does={item.does} onPress={item.press} />
      ))}
    </Popover>
  );
}
