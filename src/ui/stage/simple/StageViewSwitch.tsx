import { flushSync } from 'react-dom';
import { setUiState, type PlaygroundStore, type UiState } from '../../../app/store/playground-store.ts';
import { STAGE_VIEWS } from '../../../scenario/links/view-state.ts';
import { RadioSwitch } from '../../components/RadioSwitch.tsx';
import { usePage, usePlayground, useStrings } from '../../context/playground-context.tsx';

/** Switches between Partitions and Replicas. */
export function StageViewSwitch() {
  const { store } = usePage().playground;
  const { partitions } = useStrings().stage;
  const chosen = usePlayground(({ uiState }) => uiState.stageView);
  return (
    <RadioSwitch
      className="stage-switch"
      label={partitions.view}
      names={STAGE_VIEWS}
      texts={partitions.views}
      chosen={chosen}
      onChoose={(stageView) => switchStageView(store, { stageView })}
    />
  );
}

/** Changes the view. The control that had the focus goes away with the old one, so the new switch takes it. */
export function switchStageView(store: PlaygroundStore, change: Partial<UiState>): void {
  flushSync(() => setUiState(store, change));
  document.querySelector<HTMLElement>('.stage-switch [aria-checked=true]')?.focus();
}
