import { isFirstScreen } from '../../app/store/selectors.ts';
import type { PageActionId } from '../actions/page-actions.ts';
import { useAction } from '../actions/use-action.ts';
import { Icon } from '../components/Icon.tsx';
import { IconButton } from '../components/IconButton.tsx';
import { usePage, usePlayground, useStrings } from '../context/playground-context.tsx';

/** The playback controls. */
export function Transport() {
  const { manageRun } = usePage().playground.session.can;
  const { timeline, time, served, story } = useStrings();
  const isPast = usePlayground((state) => state.phase === 'history');
  const host = usePlayground((state) => state.status?.host);
  const canGoBack = !usePlayground(isFirstScreen);
  const presentHint = manageRun ? undefined : served.pauseHint;
  return (
    <div className="transport" role="group" aria-label={timeline.playback} data-host={host}>
      <LabelledButton id="play" className="play" hint={isPast ? (manageRun ? time : served).pastHint : presentHint} />
      {canGoBack ? <ActionIconButton id="previous" className="previous-event" /> : null}
      <LabelledButton id="next" className="next-event" hint={story.pace.nextEventHint} />
      {canGoBack ? <LabelledButton id="startOver" className="ghost restart-run" hint={time.startOverHint} /> : null}
    </div>
  );
}

interface ActionButtonProps {
  readonly id: PageActionId;
  readonly className: string;
}

function LabelledButton({ id, className, hint }: ActionButtonProps & { readonly hint: string | undefined }) {
  const { icon, text, isAvailable, isOff, press, keys } = useAction(id);
  return isAvailable ? (
    <button
      type="button"
      className={`btn ${className}`}
      disabled={isOff}
      onClick={press}
      aria-label={text}
      title={hint ?? text}
      aria-keyshortcuts={keys === '' ? undefined : keys}
    >
      <Icon name={icon} size={14} />
      <span className="btn-word">{text}</span>
    </button>
  ) : null;
}

export function ActionIconButton({ id, className }: ActionButtonProps) {
  const { icon, text, isAvailable, isOff, press, keys } = useAction(id);
  return isAvailable ? (
    <IconButton icon={icon} label={text} isOff={isOff} onPress={press} className={className} keys={keys} />
  ) : null;
}
