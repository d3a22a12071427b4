import { memo } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { brokerById } from '../../../projection/lookup.ts';
import type { PartitionView } from '../../../projection/view.ts';
import { usePlayground, useStrings } from '../../context/playground-context.tsx';
import { isrCorners, isrTab, roundedPolygon } from '../../layout/isr-outline.ts';
import type { SimpleLayout } from '../../layout/simple-layout.ts';
import { boxStyle } from './box-style.ts';
import { shownIsrOf } from './shown-leadership.ts';
import { useSubject } from '../shared/use-subject.ts';

const MIN_GUTTER_FOR_NOUN = 110;

/** Outlines the replicas that are in the ISR, with a tab that counts them. */
export const IsrOutline = memo(function IsrOutline({
  layout,
  partition,
}: {
  readonly layout: SimpleLayout;
  readonly partition: PartitionView;
}) {
  const { simple } = useStrings().stage;
  const members = usePlayground(
    useShallow(({ view }) => shownIsrOf(view, partition).map((id) => brokerById(view, id)?.host ?? '')),
  );
  const subject = useSubject({ kind: 'isr', key: partition.key });
  if (partition.leader === null) return null;
  return (
    <>
      <svg className="simple-overlay" width={layout.width} height={layout.height} aria-hidden="true">
        <path className="isr-outline" d={roundedPolygon(isrCorners(layout, members))} />
      </svg>
      <p className="isr-tab" data-subject={subject} style={boxStyle(isrTab(layout))}>
        <b>{simple.isr}</b>{' '}
        <span>
          {simple[layout.form !== 'small' && layout.gutter.width < MIN_GUTTER_FOR_NOUN ? 'isrCount' : 'isrSize'](
            members.length,
            partition.replicas.length,
          )}
        </span>
      </p>
    </>
  );
});
