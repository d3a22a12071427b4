import { isTimeAdvancing } from '../../../app/store/selectors.ts';
import type { Lookup } from '../../../projection/disk/replica-disk-view.ts';
import { usePlayground } from '../../context/playground-context.tsx';

/** Returns how many of a lookup's three steps are lit. They light up in turn while its response travels. */
export function useLookupStep(lookup: Lookup | undefined): number {
  return usePlayground((state) => {
    if (lookup === undefined || state.stageStory === null) return 0;
    const step = 1 + Math.floor((state.view.nowUs - lookup.atUs) / state.stageStory.settleUs);
    return isTimeAdvancing(state) ? Math.min(3, step) : 3;
  });
}

export function StepNumber({ step }: { readonly step: 1 | 2 | 3 }) {
  return <span className="step-number">{step}</span>;
}
