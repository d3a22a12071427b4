import { usePage, useStrings } from '../context/playground-context.tsx';
import { Modal } from '../components/Modal.tsx';
import { isMac, keyText, SHORTCUTS } from './shortcuts.ts';

/** Lists the keyboard shortcuts. */
export function ShortcutsDialog() {
  const strings = useStrings().shortcuts;
  const { manageRun } = usePage().playground.session.can;
  const onMac = isMac();
  return (
    <Modal help="learn/stage" title={strings.title}>
      <dl className="shortcuts" tabIndex={0}>
        {SHORTCUTS.filter(({ needsOwnRun }) => manageRun || needsOwnRun !== true).map(({ id, keys }) => (
          <div key={id}>
            <dt>
              {(keys.length > 2 ? [keys[0] ?? '', '…', keys.at(-1) ?? ''] : keys).map((key) =>
                key === '…' ? '–' : <kbd key={key}>{keyText(key, onMac)}</kbd>,
              )}
            </dt>
            <dd>{strings.does[id]}</dd>
          </div>
        ))}
      </dl>
    </Modal>
  );
}
