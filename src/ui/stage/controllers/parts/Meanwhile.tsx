import { useShallow } from 'zustand/react/shallow';
import { workingPartitionsOf } from '../../../../projection/quorum/working-partitions.ts';
import { Icon } from '../../../components/Icon.tsx';
import { usePanelStrings, usePlayground } from '../../../context/playground-context.tsx';

/** Says what works and what does not while the metadata cannot change. */
export function Meanwhile() {
  const strings = usePanelStrings().controllers.meanwhile;
  const { works, fails } = usePlayground(
    useShallow(({ view }) => {
      const { writable, failing, offline } = workingPartitionsOf(view);
      return {
        works: writable.length === 0 ? null : strings.works(writable),
        // There is room only for the worse of the two failures.
        fails: offline.length > 0 ? strings.offline(offline) : failing.length > 0 ? strings.fails(failing) : null,
      };
    }),
  );
  const items = [
    { text: works, isGood: true },
    { text: fails, isGood: false },
    { text: strings.frozen, isGood: false },
  ];
  return (
    <p className="meanwhile">
      <b>{strings.label}</b>
      {items.map(({ text, isGood }) =>
        text === null ? null : (
          <span key={text} className={isGood ? 'good' : 'bad'}>
            <i role="img" aria-label={strings.signs[isGood ? 'good' : 'bad']}>
              <Icon name={isGood ? 'check' : 'cross'} size={12} />
            </i>
            {text}
          </span>
        ),
      )}
    </p>
  );
}
