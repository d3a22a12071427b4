import { useMemo } from 'react';
import { usePlayground } from '../../context/playground-context.tsx';
import { MARK_RADIUS, placeLessonMarks } from '../../layout/lesson-markers.ts';
import type { StageLayout } from '../../layout/stage-types.ts';

/** Numbered markers on the parts of the stage that a lesson refers to. */
export function StageMarks({ layout }: { readonly layout: StageLayout }) {
  const marks = usePlayground((state) => state.uiState.marks);
  const placed = useMemo(() => placeLessonMarks(layout, marks), [layout, marks]);
  return (
    <g aria-hidden="true">
      {placed.map(({ number, x, y }) => (
        <g key={`${number} ${x} ${y}`} className="stage-mark" transform={`translate(${x} ${y})`}>
          <circle r={MARK_RADIUS} />
          <text y={4}>{number === 0 ? '•' : number}</text>
        </g>
      ))}
    </g>
  );
}
