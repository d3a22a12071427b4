import { Icon } from './Icon.tsx';

interface IconButtonProps {
  readonly icon: Parameters<typeof Icon>[0]['name'];
  /** What it does: for whoever hears the page, and for whoever points at it. */
  readonly label: string;
  readonly onPress: () => void;
  readonly isOff?: boolean;
  readonly size?: 'small' | 'usual';
  /** As `aria-keyshortcuts` writes them. */
  readonly keys?: string;
  readonly className?: string;
}

/** A button that shows a picture and no word. */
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
