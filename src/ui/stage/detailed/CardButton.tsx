import { usePage, useStrings } from '../../context/playground-context.tsx';
import { Glyph } from '../../components/Icon.tsx';
import { pressable, type PressPoint } from '../../interactions/press.ts';
import { showRejection } from '../../components/show-rejection.ts';
import { useGuard } from '../../components/use-guard.ts';

interface CardButtonProps {
  readonly broker: { readonly host: string; readonly brokerId: number };
  readonly isDead: boolean;
  readonly x: number;
  readonly y: number;
  readonly openMenu: (at: PressPoint) => void;
}

/** Opens a broker's menu, or starts the broker if it is down. */
export function CardButton({ broker, isDead, x, y, openMenu }: CardButtonProps) {
  const guard = useGuard();
  const { playground } = usePage();
  const { stage } = useStrings();
  const name = stage.broker(broker.brokerId);
  const start = (): void =>
    void playground.session.send({ type: 'start', machine: broker.host }).then((outcome) => {
      if (!outcome.ok) showRejection(playground.store, outcome.reason);
    });
  return (
    <g
      data-button
      {...pressable(isDead ? start : openMenu)}
      aria-label={isDead ? stage.startOf(name) : stage.menuOf(name)}
      {...guard(isDead ? 'start' : undefined)}
      className="pressable"
    >
      <rect
        className="hit"
        x={x}
        y={y}
        width={23}
        height={23}
        rx={7}
        fill={isDead ? 'var(--isr-soft)' : 'var(--raised)'}
        stroke={isDead ? 'var(--isr)' : 'var(--line)'}
      />
      <Glyph
        name={isDead ? 'play' : 'dots'}
        x={x + 5}
        y={y + 5}
        size={13}
        color={isDead ? 'var(--isr)' : 'var(--ink-2)'}
      />
    </g>
  );
}
