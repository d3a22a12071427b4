import { memo } from 'react';
import type { ExternalClientView } from '../../../projection/machines-view.ts';
import { usePlayground, useStrings } from '../../context/playground-context.tsx';
import type { ColumnBox } from '../../layout/side-column.ts';
import { machineAppearance } from '../shared/appearance.ts';
import { stateLabel } from '../shared/broker-chips.ts';
import { lineY, producerInset } from '../shared/client-sizes.ts';
import {
  accessibleName,
  BoxFrame,
  ClientFrame,
  ClientPort,
  FactRows,
  useSelect,
  type PortSide,
} from './ClientFrame.tsx';
import { connectionStatus, externalCounts, externalName } from '../shared/external-status.ts';
import { Pressable } from '../shared/Pressable.tsx';
import { SvgText } from '../shared/SvgText.tsx';

interface ExternalBoxProps {
  readonly client: ExternalClientView;
  readonly box: ColumnBox;
  readonly port: PortSide;
}

/** Draws a real client with its counters, and its latest error or else its connections. */
export const ExternalBox = memo(function ExternalBox({ client, box, port }: ExternalBoxProps) {
  const strings = useStrings();
  const { external } = strings.served;
  const { host, side, recentError } = client;
  const { isSelected, openMenu } = useSelect(host);
  const reach = usePlayground(({ view }) => machineAppearance({ host, process: 'running' }, view.brokers, view.links));
  const appearance = reach === 'live' && client.connectionCount === 0 ? 'dead' : reach;
  const problem = reach === 'live' ? recentError : stateLabel(strings, reach, 'running');
  const status = {
    name: problem ?? connectionStatus(client, external),
    value: '',
    color: problem === null ? 'var(--ink-3)' : 'var(--out)',
  };
  const counts = externalCounts(client, external).map((row) => ({ ...row, color: 'var(--ink-2)' }));
  const [first] = counts;
  const name = externalName(client, external);
  const inset = producerInset(box);
  const isLeft = side === 'producer';
  return (
    <g>
      <Pressable
        press={openMenu}
        data-host={host}
        label={accessibleName(`${external.client} ${name}`, [status.name])}
        hasMenu
        hit={<BoxFrame box={box} isSelected={isSelected} appearance={appearance} />}
      >
        <ClientFrame
          box={box}
          appearance={appearance}
          name={name}
          stripe={isLeft ? 'left' : 'right'}
          nameX={inset}
          maxWidth={box.width - inset - 8}
        />
        {box.form === 'line' ? (
          <SvgText
            x={box.x + inset}
            y={lineY(box)}
            text={problem === null && appearance === 'live' ? `${first?.short} ${first?.value}` : status.name}
            maxWidth={box.width - inset - 8}
            size={11}
            color={problem === null ? 'var(--ink-2)' : status.color}
          />
        ) : (
          <FactRows rows={[...counts, status]} box={box} top={41} inset={inset} />
        )}
      </Pressable>
      <ClientPort
        box={box}
        side={port === null ? null : isLeft ? 'right' : 'left'}
        color={isLeft ? 'var(--produce)' : 'var(--fetch)'}
      />
    </g>
  );
});
