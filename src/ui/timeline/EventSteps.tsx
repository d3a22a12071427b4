import type { EventsOf } from '../../engine/world/markers.ts';
import { usePage, usePlayground, useWords } from '../context/playground-context.tsx';
import { IconButton } from '../components/IconButton.tsx';
import { Unbroken } from '../components/Unbroken.tsx';

/** Buttons that step to the previous or next event of one item. */
export function EventSteps({ of, name }: { readonly of: EventsOf; readonly name: string }) {
  const { playground } = usePage();
  const { time } = useWords();
  const isOff = usePlayground(({ phase }) => phase === 'loading' || phase === 'failed' || phase === 'branching');
  const { session } = playground;
  if (!session.can.seek) return null;
  return (
    <div className="event-steps" role="group" aria-label={time.eventsOf(name)}>
      <span>
        <Unbroken text={time.eventsOf(name)} />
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
