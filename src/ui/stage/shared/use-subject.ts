import { isAbout, type ReportSubject } from '../../../projection/story/narration/report-subject.ts';
import { usePlayground } from '../../context/playground-context.tsx';

/**
 * Returns the value of `data-subject` for an element that draws one of these things. The attribute is present, and
 * outlines the element, while the paragraph of a lesson or debrief is about it.
 */
export function useSubject(...about: readonly ReportSubject[]): '' | undefined {
  return usePlayground(({ uiState: { subjects } }) =>
    subjects !== null && isAbout({ about }, subjects) ? '' : undefined,
  );
}
