import type { ComponentProps, KeyboardEvent } from 'react';
import { offeredLevels, showLevel } from '../../../app/store/levels.ts';
import { showsExerciseResults } from '../../../app/store/selectors.ts';
import { isCloseUp, type Level } from '../../../scenario/links/view-state.ts';
import { ActionMenu } from '../../components/ActionMenu.tsx';
import { Icon } from '../../components/Icon.tsx';
import { usePage, usePlayground, useStrings } from '../../context/playground-context.tsx';

const ARROW_STEPS: Readonly<Record<string, number>> = { ArrowLeft: -1, ArrowUp: -1, ArrowRight: 1, ArrowDown: 1 };

/**
 * The tabs of the offered levels. Several close-ups share the last tab, which is their menu. The tabs are one Tab stop,
 * and the arrow keys go through all levels, including each close-up.
 */
export function LevelTabs() {
  const { store } = usePage().playground;
  const { levels: strings } = useStrings();
  const levels = usePlayground(offeredLevels);
  const level = usePlayground((state) => (showsExerciseResults(state) ? null : state.uiState.level));
  const hasNetwork = usePlayground(({ view }) => view.network !== null);
  if (levels.length === 0) return null;
  const names = hasNetwork ? { ...strings.names, replicas: strings.network } : strings.names;
  const chosen = levels.find(
    (one) => one === (hasNetwork && level !== null && level !== 'cluster' ? 'replicas' : level),
  );
  const closeUps: readonly Level[] = levels.filter(isCloseUp);
  const inMenu = closeUps.length > 1 ? closeUps : [];
  const plain = levels.filter((one) => !inMenu.includes(one));
  const shownCloseUp = inMenu.find((one) => one === chosen);
  const tabProps = (own: Level | undefined): ComponentProps<'button'> => ({
    role: 'radio',
    'aria-checked': own !== undefined && own === chosen,
    tabIndex: own === (chosen ?? levels[0]) ? 0 : -1,
    // This runs before the menu's own handler, which would open it at a vertical arrow.
    onKeyDownCapture: (event: KeyboardEvent<HTMLButtonElement>) => {
      const step = ARROW_STEPS[event.key];
      if (step === undefined) return;
      event.preventDefault();
      event.stopPropagation();
      const index = own === undefined ? (step < 0 ? plain.length - 1 : 0) : levels.indexOf(own) + step;
      const next = levels.at(index % levels.length) ?? 'replicas';
      const tabs = event.currentTarget.parentElement?.querySelectorAll('button');
      tabs?.[inMenu.includes(next) ? plain.length : plain.indexOf(next)]?.focus();
      showLevel(store, { level: next });
    },
  });
  return (
    <div className="seg level-tabs" role="radiogroup" aria-label={strings.label}>
      {plain.map((name) => (
        <button key={name} type="button" {...tabProps(name)} onClick={() => showLevel(store, { level: name })}>
          {names[name]}
        </button>
      ))}
      {inMenu.length === 0 ? null : (
        <ActionMenu
          className="close-up-tab"
          // A radio button has no expanded state.
          trigger={{ ...tabProps(shownCloseUp), 'aria-expanded': undefined }}
          actions={inMenu.map((name) => ({
            text: names[name],
            isChosen: name === chosen,
            press: () => showLevel(store, { level: name }),
          }))}
        >
          {shownCloseUp === undefined ? strings.closeUp : names[shownCloseUp]}
          <Icon name="chevronDown" size={10} />
        </ActionMenu>
      )}
    </div>
  );
}
