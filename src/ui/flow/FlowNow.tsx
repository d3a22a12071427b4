import { useRef } from 'react';
import { useFrame, useStrings } from '../context/playground-context.tsx';
import { AXIS_PIXELS, type FlowLayout, type PlacedLine } from '../layout/flow-layout.ts';
import { secondsText } from '../layout/flow-scale.ts';
import { PacketShape } from '../stage/shared/PacketShape.tsx';

interface NowProps {
  readonly layout: FlowLayout;
  /** The time at which the flow is held, or null to follow the current time. */
  readonly heldUs: number | null;
  readonly height: number;
}

const MILLISECOND_US = 1000;

/** Draws the current time line and the packets on it, updated every frame. */
export function FlowNow({ layout, heldUs, height }: NowProps) {
  const strings = useStrings();
  const passed = useRef<SVGRectElement>(null);
  const ahead = useRef<SVGGElement>(null);
  const rest = useRef<SVGRectElement>(null);
  const clock = useRef<SVGTextElement>(null);
  const packets = useRef(new Map<number, SVGGElement>());
  const underWay = layout.lines.filter(({ message }) => message.deliveryStatus === 'underWay');
  useFrame((nowUs) => {
    const atUs = heldUs ?? nowUs;
    const y = layout.scale.yOf(atUs);
    passed.current?.setAttribute('height', y.toFixed(1));
    rest.current?.setAttribute('y', y.toFixed(1));
    ahead.current?.setAttribute('transform', `translate(0 ${y.toFixed(1)})`);
    if (clock.current !== null) clock.current.textContent = secondsText(atUs, MILLISECOND_US);
    for (const line of underWay) packets.current.get(line.message.id)?.setAttribute('transform', placeAt(line, atUs));
  });
  const { width } = layout;
  return (
    <g aria-hidden="true" className="flow-now">
      <clipPath id="flow-passed">
        <rect ref={passed} x={0} y={0} width={width} height={0} />
      </clipPath>
      <clipPath id="flow-ahead">
        <rect ref={rest} x={0} y={0} width={width} height={height} />
      </clipPath>
      <g ref={ahead}>
        <rect x={AXIS_PIXELS} y={0} width={width - AXIS_PIXELS} height={height} fill="url(#void-slot)" opacity={0.55} />
        <path d={`M${AXIS_PIXELS} 0H${width}`} stroke="var(--ink)" strokeWidth={1.4} />
        <rect x={2} y={-10} width={AXIS_PIXELS - 2} height={20} rx={5} fill="var(--ink)" />
        <text ref={clock} className="flow-clock" x={AXIS_PIXELS / 2 + 1} y={4} textAnchor="middle" />
        <text className="flow-ahead" x={width - 12} y={18} textAnchor="end">
          {strings.flow.ahead}
        </text>
      </g>
      {underWay.map(({ message }) => (
        <g
          key={message.id}
          ref={(element) => {
            if (element === null) packets.current.delete(message.id);
            else packets.current.set(message.id, element);
          }}
        >
          <PacketShape kind={message.kind} x={0} y={0} />
        </g>
      ))}
    </g>
  );
}

/** Returns a packet's position on its line, clamped to the end until the next view reports its arrival. */
function placeAt({ message, from, to }: PlacedLine, atUs: number): string {
  const part = Math.max(0, Math.min(1, (atUs - message.sentUs) / Math.max(1, message.arrivesUs - message.sentUs)));
  return `translate(${(from.x + (to.x - from.x) * part).toFixed(1)} ${(from.y + (to.y - from.y) * part).toFixed(1)})`;
}
