import { isTimeAdvancing } from '../../app/store/selectors.ts';
import { orderIdOf } from '../../projection/application-code.ts';
import type { InstanceView } from '../../projection/applications-view.ts';
import { Icon } from '../components/Icon.tsx';
import { usePanelStrings, usePlayground } from '../context/playground-context.tsx';
import type { PanelDictionary } from '../i18n/panel-strings-en.ts';
import { useExercise } from './use-exercise.ts';

/** Says where each instance is, and offers Step. */
export function EditorHead({ instances }: { readonly instances: readonly InstanceView[] }) {
  const strings = usePanelStrings().code;
  const session = useExercise();
  const isPlaying = usePlayground(isTimeAdvancing);
  const shown = instances.length > 0 ? instances : [{ host: session.exercise.client, ...NOT_STARTED }];
  const busy = instances.filter(({ execution }) => execution?.isIdle === false);
  return (
    <header>
      <ul>
        {shown.map((one) => (
          <li key={one.host} data-status={one.status}>
            <b>{one.host}</b> <span>{positionText(one, strings)}</span>
          </li>
        ))}
      </ul>
      <span className="sr-only" role="status">
        {isPlaying ? '' : busy.map((one) => `${one.host}: ${positionText(one, strings)}`).join('. ')}
      </span>
      <button type="button" className="btn" title={strings.editor.stepHint} onClick={() => void session.step()}>
        <Icon name="next" size={13} />
        {strings.editor.step}
      </button>
    </header>
  );
}

const NOT_STARTED = { status: 'starting', execution: null } as const;

function positionText(
  { status, execution }: Pick<InstanceView, 'status' | 'execution'>,
  { editor, orderNumber }: PanelDictionary['code'],
): string {
  if (status !== 'running' && status !== 'paused') return editor.statuses[status];
  if (execution === null) return editor.statuses.starting;
  const { line, isBlocked, order } = execution;
  const describe = status === 'paused' ? editor.pausedAtLine : isBlocked ? editor.waitingInLine : editor.lineRunsNext;
  return order === null ? describe(line) : `${describe(line)} · ${orderNumber(orderIdOf(order))}`;
}
