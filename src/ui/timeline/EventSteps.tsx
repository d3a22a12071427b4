import type { EventFilter } from '../../projection/event-filter.ts';
import { usePage, usePlayground, useStrings } from '../context/playground-context.tsx';
import { IconButton } from '../components/IconButton.tsx';
import { NoWrapNames } from '../components/NoWrapNames.tsx';
import { isTransportOff } from '../actions/playback-actions.ts';

/** Buttons that step to the previous or next event of one item. */
export function EventSteps({ of, name }: { readonly of: EventFilter; readonly name: string }) {
  const { playground } = usePage();
  const { time } = useStrings();
  const isOff = usePlayground(isTransportOff);
  const { session } = playground;
  if (!session.can.seek) return null;
  return (
    <div className="event-steps" role="group" aria-label={time.eventsOf(name)}>
      <span>
        <NoWrapNames text={time.eventsOf(name)} />
      </span>
      <IconButton
        icon="previous"
        label={time.previousOf(name)}
        isOff={isOff}
        onPress={() => session.stepToPreviousEvent(of)}
        size="small"
      />
      <IconButton
        icon="next"
        label={time.nextOf(name)}
        isOff={isOff}
        onPress={() => session.stepToNextEvent(of)}
        size="small"
      />
    </div>
  );
}
