import { Icon } from '../../../components/Icon.tsx';
import type { MachineAppearance } from '../../shared/appearance.ts';
import { MachineButton } from '../../shared/CardParts.tsx';

const ICONS = { dead: 'cross', isolated: 'cut', paused: 'pause' } as const;

interface MachineNameProps {
  readonly host: string;
  readonly name: string;
  readonly appearance: MachineAppearance;
}

/** A machine's name with the sign of its state. It opens the machine's menu. */
export function MachineName({ host, name, appearance }: MachineNameProps) {
  return (
    <h3 className={`machine-name ${appearance}`}>
      {appearance === 'live' ? <i className="dot" /> : <Icon name={ICONS[appearance]} size={13} />}
      <MachineButton host={host} name={name} />
    </h3>
  );
}
