import { type MachineActionId, actionText, storesFiles, machineActions } from '../../menus/machine-actions.ts';
import { ACTION_ICONS, hintOf } from '../../menus/MachineActions.tsx';
import { useSend } from '../../menus/use-send.ts';
import { usePlayground, useStrings } from '../../context/playground-context.tsx';
import { Icon } from '../../components/Icon.tsx';
import { usePreservedFocus } from '../../interactions/use-preserved-focus.ts';
import { useGuard } from '../../components/use-guard.ts';

/** The actions that affect the disk. */
const SHOWN: readonly MachineActionId[] = ['kill', 'powerOff', 'tearPages', 'start', 'stop'];

/** Buttons that stop or restart a machine in ways that can lose unflushed data. */
export function DiskActions({ host }: { readonly host: string }) {
  const guard = useGuard();
  const strings = useStrings();
  const send = useSend();
  const preservedFocus = usePreservedFocus();
  const view = usePlayground((state) => state.view);
  const actions = machineActions(view, host).filter((action) => SHOWN.includes(action.id));
  return (
    <div key={actions.map(({ id }) => id).join()} ref={preservedFocus} className="disk-actions">
      {actions.map((action) => (
        <button
          key={action.id + (action.dir ?? '')}
          type="button"
          className="btn slim"
          title={hintOf(strings, action.id, !storesFiles(view, host))}
          {...guard(action.commands[0])}
          onClick={() => send(action.commands)}
        >
          <Icon name={ACTION_ICONS[action.id]} size={12} />
          {action.id === 'tearPages' ? strings.files.tearShort : actionText(strings, action)}
        </button>
      ))}
    </div>
  );
}
