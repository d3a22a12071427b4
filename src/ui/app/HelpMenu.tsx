import { setUiState, changePreferences, type DialogName } from '../../app/store/playground-store.ts';
import { Icon } from '../components/Icon.tsx';
import { MenuButton } from '../components/MenuButton.tsx';
import { usePage, usePlayground, useStrings } from '../context/playground-context.tsx';
import { timingChoice } from '../context/timing-choice.ts';
import { sendCommands } from '../menus/use-send.ts';

/** The menu for help and presentation options. */
export function HelpMenu() {
  const { playground } = usePage();
  const strings = useStrings();
  const projector = usePlayground((state) => state.preferences.projector === true);
  const otherTiming = usePlayground((state) => (state.view.run.timing === 'kafka' ? 'classroom' : 'kafka'));
  const choose = (id: 'projector' | 'timing' | 'cutPower' | DialogName): void => {
    if (id === 'projector') changePreferences(playground.store, { projector: !projector });
    else if (id === 'timing') playground.openScenario(timingChoice(playground.store.getState(), otherTiming));
    else if (id === 'cutPower') sendCommands(playground, [{ type: 'siteReload', flushSequences: {} }]);
    else setUiState(playground.store, { dialog: id });
  };
  return (
    <MenuButton
      className="btn icon help-menu"
      label={strings.header.more}
      choices={[
        { id: 'recentRuns', icon: 'clock', text: strings.runs.title },
        { id: 'cutPower', icon: 'power', text: strings.runs.cutPower },
        { id: 'palette', icon: 'search', text: strings.palette.title },
        { id: 'glossary', icon: 'book', text: strings.glossary.title },
        { id: 'shortcuts', icon: 'info', text: strings.shortcuts.title },
        {
          id: 'projector',
          icon: projector ? 'check' : 'eye',
          text: projector ? strings.theme.withoutProjector : strings.theme.toProjector,
        },
        ...(playground.session.can.changeTiming
          ? [{ id: 'timing', icon: 'clock', text: strings.palette.timing(strings.timing[otherTiming]) } as const]
          : []),
      ]}
      onChoose={choose}
    >
      <Icon name="dots" size={17} />
    </MenuButton>
  );
}
