import { usePlayground, useStrings } from '../../context/playground-context.tsx';
import type { StageLayout } from '../../layout/stage-types.ts';
import { zoneBoxes } from '../../layout/zone-layout.ts';
import { SvgText } from '../shared/SvgText.tsx';

/** Outlines the brokers of each zone in Detailed. */
export function ZoneOutlines({ layout }: { readonly layout: StageLayout }) {
  const strings = useStrings().zones;
  const zones = usePlayground(({ view }) => view.zones);
  const hasRoom = layout.form === 'wide' && layout.traffic === 'packets';
  return (zones.length < 2 ? [] : zones).flatMap((zone) =>
    zoneBoxes(zone, layout.cards, hasRoom ? 5 : 2).map((box, i) => (
      <g key={`${zone.rack} ${i}`} aria-hidden="true">
        <rect
          {...box}
          rx={14}
          fill="var(--raised)"
          stroke={zone.isIsolated ? 'var(--out)' : 'var(--line-2)'}
          strokeDasharray={zone.isOff ? '4 3' : undefined}
        />
        {hasRoom ? <SvgText x={box.x + 10} y={box.y - 3} text={strings.name(zone.rack)} size={11} bold /> : null}
      </g>
    )),
  );
}
