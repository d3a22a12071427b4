import { useLayoutEffect, useRef } from 'react';
import { isTimeAdvancing } from '../../../app/store/selectors.ts';
import { usePlayground } from '../../context/playground-context.tsx';
import { LessonMarks } from './CardParts.tsx';

/** The number reaches this far above its part, and would be cut off at the top of a stage that scrolls. */
const MARK_OVERHANG = 11;
/** At the corner of a lower part, the number would cover its text. */
const MIN_HEIGHT_FOR_CORNER = 19;

/** Repeats the number of a lesson's newest paragraph at the part that it outlines, which a small stage scrolls to. It is placed again when `scene` changes. */
export function SubjectMark({ scene }: { readonly scene: object }) {
  const anchor = useRef<HTMLDivElement>(null);
  const subjects = usePlayground(({ uiState }) => uiState.subjects);
  const newest = usePlayground(({ uiState }) => uiState.marks.at(-1));
  // A pause completes the rows' slide without changing the scene.
  const isPlaying = usePlayground(isTimeAdvancing);
  useLayoutEffect(() => {
    const root = anchor.current?.parentElement;
    if (anchor.current === null || root === null || root === undefined) return;
    const subject = root.querySelector('[data-subject]:not(.disk-bar)')?.getBoundingClientRect();
    anchor.current.hidden = subject === undefined;
    if (subject === undefined) return;
    const origin = root.getBoundingClientRect();
    // Projector mode zooms the page.
    const zoom = origin.width / root.offsetWidth || 1;
    const [left, top, width, height] = [
      // A part that is still sliding in must not widen the stage.
      Math.min(subject.left - origin.left, origin.width - subject.width),
      Math.max(subject.top - origin.top, MARK_OVERHANG * zoom),
      subject.width,
      subject.height,
    ].map((size) => `${size / zoom}px`);
    anchor.current.classList.toggle('beside', subject.height < MIN_HEIGHT_FOR_CORNER * zoom);
    Object.assign(anchor.current.style, { left, top, width, height });
  }, [scene, subjects, newest, isPlaying]);
  return newest === undefined ? null : (
    <div ref={anchor} className="subject-mark">
      <LessonMarks isAt={(target) => target === newest.target} />
    </div>
  );
}
