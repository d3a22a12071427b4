import type { GroupEvent } from '../../app/break-it/group-log.ts';
import type { Frame } from '../../app/break-it/storyboard.ts';
import type { ProcessingViolation } from '../../scenario/claims/processor-output.ts';
import { Icon } from '../components/Icon.tsx';
import { Log, LogCell } from '../stage/shared/Log.tsx';
import { valueText } from './frame-text.ts';
import { usePanelStrings } from '../context/playground-context.tsx';

interface GroupFrameProps {
  readonly group: Required<Frame>['group'];
  readonly violation: ProcessingViolation;
  readonly isLast: boolean;
}

/** Says what a group does with the affected record during a step, and draws the offsets around it. */
export function GroupFrame({
  group: { earlier, groupEvents, cells, committedOffset },
  violation,
  isLast,
}: GroupFrameProps) {
  const { group: strings, events } = usePanelStrings().breakIt;
  const { topic, partition, offset: marked, outcome, output } = violation;
  const result = valueText(output?.value ?? null);
  const sentenceOf = (event: GroupEvent): string => {
    if (event.type === 'committed') return strings.committed(event.offset);
    if (event.type === 'wrote' || event.type === 'wroteAgain') return strings[event.type](event.client, result);
    return strings[event.type](event.client, 'offset' in event ? event.offset : marked);
  };
  const caption = groupEvents.length === 0 ? strings.none(marked) : groupEvents.map(sentenceOf).join(' ');
  const ending = output === null ? strings.outcomes[outcome](marked) : strings.outputs[outcome](result);
  return (
    <>
      <p>{earlier.length === 0 ? caption : events.beforeAndAfter(earlier.map(sentenceOf).join(' '), caption)}</p>
      <div>
        <small>{strings.lane(`${topic}-${partition}`)}</small>
        <Log
          className="break-lane"
          columns={`repeat(${cells.length}, minmax(0, 1fr))`}
          role="img"
          aria-label={cells.map(({ offset, times }) => strings.times(offset, times)).join(', ')}
        >
          {cells.map(({ offset, times }, i) => (
            <LogCell
              key={offset}
              index={i}
              offset={offset}
              look={offset === marked ? 'mine' : 'committed'}
              label={<b className={times > 1 ? 'repeated' : undefined}>×{times}</b>}
            >
              {offset}
            </LogCell>
          ))}
        </Log>
        <small>{strings.committedOffset(committedOffset)}</small>
      </div>
      <footer>
        {isLast ? <Icon name="warning" size={14} /> : null}
        {isLast ? ending : strings.times(marked, cells.find(({ offset }) => offset === marked)?.times ?? 0)}
      </footer>
    </>
  );
}
