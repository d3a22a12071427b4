import type { IconName } from '../components/icons.ts';
import { showFiles } from '../../app/store/panels.ts';
import { usePage, usePlayground, useStrings } from '../context/playground-context.tsx';
import type { Dictionary } from '../i18n/en.ts';
import { Icon } from '../components/Icon.tsx';
import { usePreservedFocus } from '../interactions/use-preserved-focus.ts';
import { actionText, storesFiles, machineActions, type MachineActionId } from './machine-actions.ts';
import { useSend } from './use-send.ts';
import { useGuard } from '../components/use-guard.ts';

export const ACTION_ICONS: Readonly<Record<MachineActionId, IconName>> = {
  stop: 'power',
  kill: 'cross',
  pause: 'pause',
  resume: 'play',
  powerOff: 'bolt',
  start: 'play',
  remove: 'minus',
  isolate: 'cut',
  rejoin: 'networkLink',
  loseAcknowledgment: 'cut',
  tearPages: 'bolt',
  fillDisk: 'disk',
  freeDisk: 'disk',
  failDisk: 'warning',
  replaceDisk: 'disk',
  healDisk: 'check',
  slowDisk: 'clock',
  speedDisk: 'clock',
};

/** Returns a short hint for an action. Client hints omit the disk, since clients store nothing. */
export function hintOf({ menu }: Dictionary, action: MachineActionId, isClient: boolean): string {
  if (isClient && action === 'kill') return menu.killHintClient;
  return isClient && action === 'powerOff' ? menu.powerOffHintClient : menu[`${action}Hint`];
}

/** Shows a machine's menu actions as buttons. */
export function MachineActions({ host }: { readonly host: string }) {
  const guard = useGuard();
  const { playground } = usePage();
  const strings = useStrings();
  const send = useSend();
  const preservedFocus = usePreservedFocus();
  const isClient = usePlayground((state) => !storesFiles(state.view, host));
  usePlayground((state) => state.view.brokers);
  usePlayground((state) => state.view.quorum);
  usePlayground((state) => state.view.links);
  const actions = machineActions(playground.store.getState().view, host);
  return (
    // Remount the row when the actions change, so that no button slides under the pointer.
    <div key={actions.map(({ id }) => id).join()} ref={preservedFocus} className="actions">
      {isClient ? null : (
        <button type="button" className="btn" onClick={() => showFiles(playground.store, host)}>
          <Icon name="list" size={13} />
          {strings.files.open}
        </button>
      )}
      {actions.map((action) => (
        <button
          key={action.id + (action.dir ?? '')}
          type="button"
          className="btn"
          title={hintOf(strings, action.id, isClient)}
          {...guard(action.commands[0])}
          onClick={() => send(action.commands)}
        >
          <Icon name={ACTION_ICONS[action.id]} size={13} />
          {actionText(strings, action)}
        </button>
      ))}
    </div>
  );
}
