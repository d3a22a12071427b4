import { memo } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { isTaught } from '../../../app/store/selectors.ts';
import type { Command } from '../../../engine/world/command.ts';
import { valueWithoutOverride } from '../../../projection/topics/topic-settings.ts';
import { ActionMenu, type MenuAction } from '../../components/ActionMenu.tsx';
import { Icon } from '../../components/Icon.tsx';
import { usePage, usePanelStrings, usePlayground } from '../../context/playground-context.tsx';
import { SEGMENT_SIZES, segmentBytesOf, segmentConfigName, segmentSizeChange } from '../../menus/segment-size.ts';
import { useSend } from '../../menus/use-send.ts';
import { boxStyle } from '../simple/box-style.ts';
import type { DiskScene } from './disk-scene.ts';
import { FetchForm } from './FetchForm.tsx';
import { tinySegmentsCommands } from './tiny-segments.ts';

const POLICIES = ['delete', 'compact', 'compact,delete'];
const RETENTIONS_MS = ['15000', '120000', '604800000'];
const MIB = 1024 * 1024;

/** The topic's configs that shape its files, and a Fetch from any offset. With less room, they are in the broker's bar. */
export function DiskTools({ scene: { frame, partition, disk } }: { readonly scene: DiskScene }) {
  const hasMenus = usePlayground((state) => isTaught(state, 'menus'));
  const isRow = frame.form === 'wide';
  return (
    <div className="disk-tools" style={isRow ? boxStyle(frame.footer) : undefined}>
      {hasMenus ? <Configs topic={partition.topic} isRow={isRow} /> : null}
      <FetchForm brokerId={disk.brokerId} partition={partition} isShort={!isRow} />
    </div>
  );
}

interface Setting {
  readonly name: string;
  readonly value: string;
  readonly choices: readonly MenuAction[];
}

const Configs = memo(function Configs({ topic, isRow }: { readonly topic: string; readonly isRow: boolean }) {
  const { store } = usePage().playground;
  const strings = usePanelStrings().disk;
  const send = useSend();
  const view = usePlayground(useShallow(({ view: { run, configs } }) => ({ run, configs })));
  const row = usePlayground(({ view: { topics } }) => topics.find((one) => one.topic === topic));
  if (row === undefined) return null;
  const choice = (text: string, isChosen: boolean, command: Command): MenuAction => ({
    text,
    isChosen,
    does: command,
    press: () => send(isChosen ? [] : [command]),
  });
  const setting = (
    name: 'cleanup.policy' | 'retention.ms',
    values: readonly string[],
    textOf: (value: string) => string,
  ): Setting => {
    const value = row.configs[name] ?? valueWithoutOverride(name, view.configs);
    return {
      name,
      value,
      choices: values.map((one) =>
        choice(textOf(one), one === value, { type: 'alterConfig', topic, set: { [name]: one } }),
      ),
    };
  };
  const sizeBytes = segmentBytesOf(view, row);
  const settings: readonly Setting[] = [
    setting('cleanup.policy', POLICIES, String),
    setting('retention.ms', RETENTIONS_MS, (value) => `${value} (${strings.duration(Number(value) / 1000)})`),
    {
      name: 'internal.segment.bytes' in row.configs ? segmentConfigName(view, sizeBytes) : 'segment.bytes',
      value: String(sizeBytes),
      choices: [
        { text: strings.tools.tiny, does: 'admin', press: () => send(tinySegmentsCommands(store.getState())) },
        ...[...SEGMENT_SIZES].map(([bytes, text]) =>
          choice(text, bytes === sizeBytes, segmentSizeChange(view, row, bytes)),
        ),
      ],
    },
  ];
  if (!isRow) {
    const actions = settings.flatMap(({ name, value, choices }) =>
      choices.map((one, i) => (i === 0 ? { ...one, heading: `${name}=${value}` } : one)),
    );
    return (
      <ActionMenu className="btn icon" label={strings.tools.configs(topic)} actions={actions}>
        <Icon name="gear" size={14} />
      </ActionMenu>
    );
  }
  return (
    <>
      {settings.map(({ name, value, choices }, i) => (
        <ActionMenu key={i} className="btn config-menu" opens="up" actions={choices}>
          {name} <b>{value}</b>
          <Icon name="chevronDown" size={10} />
        </ActionMenu>
      ))}
      <p>{sizeBytes < MIB ? strings.tools.tinyNote : ''}</p>
    </>
  );
});
