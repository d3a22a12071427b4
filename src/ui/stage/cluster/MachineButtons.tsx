import { controllersLevelOf } from '../../../app/store/levels.ts';
import { hasQuorum, voterCountOf } from '../../../projection/view.ts';
import { Icon } from '../../components/Icon.tsx';
import { usePage, usePanelStrings, usePlayground } from '../../context/playground-context.tsx';
import { contextMenuOf, openSubject } from './open-menu.ts';
import { LessonMarks } from '../shared/CardParts.tsx';
import { MachinesMenu } from '../load/MachinesMenu.tsx';

/** The machines' limits, and the button into which the controller's strip folds under load. */
export function MachineButtons({ hasNote }: { readonly hasNote: boolean }) {
  const { store } = usePage().playground;
  const { stage, machinesMenu } = usePanelStrings();
  const mode = usePlayground(({ view }) => view.run.mode);
  const quorum = usePlayground(({ view }) => view.quorum);
  const hasControlPlane = usePlayground(({ uiState }) => uiState.revealed?.controlPlane !== false);
  const subject = { kind: 'quorum' } as const;
  return (
    <section className="machine-buttons">
      <MachinesMenu />
      {hasNote ? <p className="grid-hint">{machinesMenu.onPurpose}</p> : null}
      {hasControlPlane ? (
        <button
          type="button"
          className={hasQuorum(quorum) ? 'controller-button' : 'controller-button bad'}
          onClick={({ currentTarget }) =>
            openSubject(store, subject, currentTarget, controllersLevelOf(store.getState()))
          }
          {...contextMenuOf(store, subject)}
        >
          <b>{stage.simple.strip.names[mode]}</b>
          <Icon name="chevronRight" size={10} />
          <span>
            {quorum.inQuorumCount}/{voterCountOf(quorum)}
          </span>
          <LessonMarks isAt={(target) => target.kind === 'zookeeper'} />
        </button>
      ) : null}
    </section>
  );
}
