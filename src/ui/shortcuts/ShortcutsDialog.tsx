import { resolveAction, type PageAction } from '../actions/page-action.ts';
import { PAGE_ACTIONS } from '../actions/page-actions.ts';
import { Modal } from '../components/Modal.tsx';
import { usePage, useStrings } from '../context/playground-context.tsx';
import { isMac, keyText } from './key-text.ts';

/** The keys that are not those of one page action. Most are handled by the focused component. */
const OTHER_KEYS = {
  panels: ['1–9'],
  leave: ['Escape'],
  move: ['Tab'],
  open: ['Enter'],
  menu: ['Shift+F10'],
  lift: ['m'],
  scrub: ['ArrowLeft', 'ArrowRight'],
} as const;

/** Lists the keyboard shortcuts. */
export function ShortcutsDialog() {
  const { playground } = usePage();
  const strings = useStrings();
  const onMac = isMac();
  const rows = [
    ...Object.values<PageAction>(PAGE_ACTIONS).flatMap((action) => {
      const { text, isAvailable } = resolveAction(action, playground, strings);
      if (action.key === undefined || !isAvailable) return [];
      return { keys: [action.key], text: action === PAGE_ACTIONS.play ? strings.shortcuts.play : text };
    }),
    ...Object.entries(OTHER_KEYS).map(([name, keys]) => ({
      keys,
      text: strings.shortcuts[name as keyof typeof OTHER_KEYS],
    })),
  ];
  return (
    <Modal help="learn/stage" title={strings.shortcuts.title}>
      <dl className="shortcuts" tabIndex={0}>
        {rows.map(({ keys, text }) => (
          <div key={keys[0]}>
            <dt>
              {keys.map((key) => (
                <kbd key={key}>{keyText(key, onMac)}</kbd>
              ))}
            </dt>
            <dd>{text}</dd>
          </div>
        ))}
      </dl>
    </Modal>
  );
}
