import type { InstantUs } from '../../../engine/kernel/units.ts';
import type { MessageView } from '../../../projection/view.ts';
import type { WhyStep } from '../../../projection/why/why-view.ts';
import type { Playground } from '../../../app/playground.ts';
import { setUiState } from '../../../app/store/playground-store.ts';

interface Shown extends Pick<WhyStep, 'host' | 'key'> {
  readonly event: { readonly atUs: InstantUs } | null;
}

/** Seeks to just after an event, selects its machine and focuses its partition. */
export function showEvent({ store, session }: Playground, { event, host, key }: Shown): void {
  setUiState(store, {
    ...(host === null ? {} : { selected: { kind: 'machine', host } }),
    ...(key === null ? {} : { chosenPartition: key }),
  });
  if (event !== null) session.seekTo(event.atUs + 1);
}

/** Selects a message and seeks to the middle of its flight. */
export function showMessage({ store, session }: Playground, { id, sentUs, arrivesUs }: MessageView): void {
  setUiState(store, { selected: { kind: 'message', id } });
  session.seekTo(Math.floor((sentUs + arrivesUs) / 2));
}
