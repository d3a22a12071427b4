import type { MenuSubject } from '../../../app/store/menus-and-dialogs.ts';
import { Icon } from '../../components/Icon.tsx';
import { usePage, usePanelStrings } from '../../context/playground-context.tsx';
import { below } from '../shared/CardParts.tsx';
import { openMenu } from './open-menu.ts';

interface MenuButtonProps {
  readonly subject: MenuSubject;
  readonly name: string;
  /** The grid is one Tab stop, so its buttons are left out of the Tab order. */
  readonly tabIndex?: -1;
}

/** The button beside a name that opens the menu of that client, topic or partition. */
export function MenuButton({ subject, name, tabIndex }: MenuButtonProps) {
  const { store } = usePage().playground;
  const label = usePanelStrings().stage.menuOf(name);
  return (
    <button
      type="button"
      className="caret-button"
      tabIndex={tabIndex}
      aria-label={label}
      title={label}
      aria-haspopup="menu"
      onClick={(event) => openMenu(store, subject, below(event))}
    >
      {subject.kind === 'partition' ? <Icon name="dots" size={13} /> : <Icon name="chevronDown" size={11} />}
    </button>
  );
}
