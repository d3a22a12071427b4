import { Icon } from './Icon.tsx';

interface IconButtonProps {
  readonly icon: Parameters<typeof Icon>[0]['name'];
  /** The accessible name and tooltip. */
  readonly label: string;
  readonly onPress: () => void;
  readonly isOff?: boolean;
  readonly size?: 'small' | 'usual';
  /** The shortcut in `aria-keyshortcuts` syntax. */
  readonly keys?: string;
  readonly className?: string;
}

/** A button with an icon and no text. */
export function IconButton({
  icon,
  label,
  onPress,
  isOff = false,
  size = 'usual',
  keys,
  className = '',
}: IconButtonProps) {
  return (
    <button
      type="button"
      className={`btn icon ${size === 'small' ? 'small ' : ''}${className}`.trimEnd()}
      disabled={isOff}
      onClick={onPress}
      aria-label={label}
      title={label}
      aria-keyshortcuts={keys}
    >
      <Icon name={icon} size={size === 'small' ? 12 : 16} />
    </button>
  );
}
