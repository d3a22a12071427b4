import { Menu } from '@base-ui/react/menu';
import { useState } from 'react';
import type { Hardware } from '../../../engine/kernel/hardware.ts';
import type { Command } from '../../../engine/world/command.ts';
import { SMALL_MACHINES } from '../../../scenario/format/small-machines.ts';
import { Icon } from '../../components/Icon.tsx';
import type { IconName } from '../../components/icons.ts';
import { usePage, usePanelStrings, usePlayground } from '../../context/playground-context.tsx';
import { Entries, SubmenuItem } from '../../menus/Entries.tsx';
import type { MenuItem } from '../../menus/menu-entries.ts';
import { canReplaceRun } from '../../menus/mode-switch.ts';
import { EDGE_PX } from '../../menus/Popover.tsx';
import { sendCommands } from '../../menus/use-send.ts';
import { withHardware } from './with-hardware.ts';
import '../../theme/machines-menu.css';

const kilobytes = (bytes: number): string => `${(bytes / 1000).toLocaleString('en')} kB`;
const speed = (bytes: number): string => `${kilobytes(bytes)}/s`;

/** The limits that the menu shows, with their choices as multiples of the small machines' values. */
const LIMITS = [
  { name: 'networkBytesPerSecond', icon: 'networkLink', format: speed, factors: [0.5, 1, 2, 4] },
  { name: 'diskBytesPerSecond', icon: 'disk', format: speed, factors: [0.25, 0.5, 1, 2, 4] },
  { name: 'pageCacheBytes', icon: 'layers', format: kilobytes, factors: [0.5, 1, 2, 4, 10] },
  { name: 'requestMs', icon: 'clock', format: (ms: number) => `${ms} ms`, factors: [0.4, 1, 2] },
] as const satisfies readonly { name: keyof Hardware; icon: IconName; format: unknown; factors: unknown }[];

const MAX_THREADS = 16;

/** The button that shows the limits of a run's machines, and changes them. */
export function MachinesMenu() {
  const strings = usePanelStrings().machinesMenu;
  const [isOpen, setOpen] = useState(false);
  return (
    <Menu.Root open={isOpen} onOpenChange={setOpen} modal={false}>
      <Menu.Trigger className="machines-menu-button">
        {strings.small}
        <Icon name="chevronDown" size={12} />
      </Menu.Trigger>
      <Menu.Portal>
        <Menu.Positioner
          className="popup-layer"
          positionMethod="fixed"
          align="start"
          sideOffset={6}
          collisionPadding={EDGE_PX}
        >
          <Menu.Popup className="menu machines-menu">
            <Limits onChange={() => setOpen(false)} />
          </Menu.Popup>
        </Menu.Positioner>
      </Menu.Portal>
    </Menu.Root>
  );
}

function Limits({ onChange }: { readonly onChange: () => void }) {
  const { playground } = usePage();
  const strings = usePanelStrings().machinesMenu;
  const hardware = usePlayground(({ view }) => view.run.hardware);
  const threadCount = usePlayground(({ view }) => view.load?.brokers[0]?.threadCount);
  const isLesson = usePlayground(({ uiState }) => uiState.lesson !== null);
  const isFixed = usePlayground(({ uiState }) => uiState.isBareEmbed) || !canReplaceRun(playground);
  const choice = (text: string, isChosen: boolean, change: () => void): MenuItem => ({
    id: text,
    icon: 'check',
    text,
    isChosen,
    press: () => {
      onChange();
      if (!isChosen) change();
    },
  });
  const replayWith = async (change: Hardware): Promise<void> =>
    playground.openRun(withHardware(await playground.session.requestRun(), change));
  const rows = LIMITS.map(({ name, icon, format, factors }) => {
    const current = hardware?.[name];
    const values = new Set([...factors.map((factor) => factor * SMALL_MACHINES[name]), ...(current ? [current] : [])]);
    return {
      label: { icon, text: strings.limits[name], hint: current === undefined ? strings.noLimit : format(current) },
      note: strings.replays,
      choices: [...values]
        .toSorted((a, b) => a - b)
        .map((value) => ({
          ...choice(format(value), value === current, () => void replayWith({ [name]: value })),
          hint: value === SMALL_MACHINES[name] ? strings.standard : '',
        })),
    };
  });
  const threads = (threadCount === undefined ? [] : [threadCount]).map((current) => ({
    label: { icon: 'gear' as const, text: strings.threads, hint: String(current) },
    note: strings.threadsAtOnce,
    choices: [...new Set([Math.ceil(current / 2), current, Math.max(current, Math.min(current * 2, MAX_THREADS))])].map(
      (count) => choice(String(count), count === current, () => sendCommands(playground, [setThreads(count)])),
    ),
  }));
  return (
    <>
      {[...rows, ...threads].map(({ label, note, choices }) =>
        isFixed ? (
          <Menu.Item key={label.text} className="menu-item" label={label.text} closeOnClick={false}>
            <Icon name={label.icon} size={15} />
            <span>{label.text}</span>
            <small>{label.hint}</small>
          </Menu.Item>
        ) : (
          <SubmenuItem key={label.text} label={label}>
            <Note text={note} />
            <Entries entries={choices} />
          </SubmenuItem>
        ),
      )}
      <Note
        text={isFixed ? `${strings.onPurpose} ${isLesson ? strings.fixedByLesson : strings.fixed}` : strings.onPurpose}
      />
    </>
  );
}

function setThreads(count: number): Command {
  return { type: 'alterConfig', broker: 'default', set: { 'num.io.threads': String(count) } };
}

/** A note is an item, so that the arrow keys and screen readers reach it. */
function Note({ text }: { readonly text: string }) {
  return (
    <Menu.Item className="machines-menu-note" disabled>
      {text}
    </Menu.Item>
  );
}
