import type { ReactNode } from 'react';
import { type PartitionView, hasQuorum } from '../../../projection/view.ts';
import { usePage, useStrings, usePlayground } from '../../context/playground-context.tsx';
import { setUiState } from '../../../app/store/playground-store.ts';
import { below, LessonMarks } from '../shared/CardParts.tsx';
import { Icon } from '../../components/Icon.tsx';
import { quorumStatusOf } from '../../i18n/quorum-status.ts';
import { useGuard, actionOfDialog } from '../../components/use-guard.ts';
import { download } from '../../../downloads/download.ts';

const ADD_LABELS = {
  createTopic: 'topic',
  addBroker: 'brokerWord',
  addProducer: 'producer',
  addConsumer: 'consumer',
} as const;

/** Offers to add what a lesson's task needs, or a first topic. */
export function TopicLine({
  partition,
  left,
  subject,
}: {
  readonly subject: ReactNode;
  readonly partition: PartitionView | null;
  /** Where the line may begin if it is in the top right corner of the scene, after the leader's card. */
  readonly left: number | undefined;
}) {
  const guard = useGuard();
  const { playground } = usePage();
  const { stage } = useStrings();
  const revealed = usePlayground((state) => state.uiState.revealed);
  const dialogs = revealed?.dialogs ?? (partition === null ? (['createTopic'] as const) : []);
  return (
    <div className="simple-topic" style={{ left }}>
      {partition === null ? <span>{stage.simple.noTopic}</span> : subject}
      {dialogs.map((dialog) => (
        <button
          key={dialog}
          type="button"
          className="btn"
          aria-label={stage.add(stage[ADD_LABELS[dialog]])}
          {...guard(actionOfDialog(dialog))}
          onClick={() => {
            if (dialog !== 'addBroker') setUiState(playground.store, { dialog });
            else
              download(() => import('../../menus/additions.ts')).then(
                ({ addBroker }) => addBroker(playground),
                reportError,
              );
          }}
        >
          <Icon name="plus" size={12} />
          {stage[ADD_LABELS[dialog]]}
        </button>
      ))}
    </div>
  );
}

export function ControlPlanePill() {
  const { store } = usePage().playground;
  const strings = useStrings();
  const mode = usePlayground((state) => state.view.run.mode);
  const quorum = usePlayground((state) => state.view.quorum);
  // Controllers marks its own parts.
  const isMarked = usePlayground(({ uiState }) => uiState.level !== 'controllers');
  return (
    <span className="marked">
      <LessonMarks
        isAt={(target) =>
          isMarked &&
          (target.kind === 'zookeeper' ||
            (target.kind === 'machine' && quorum.servers.some(({ host }) => host === target.host)))
        }
      />
      <button
        type="button"
        className={hasQuorum(quorum) ? 'control-pill' : 'control-pill bad'}
        aria-haspopup="menu"
        onClick={(event) => setUiState(store, { menu: { kind: 'ensemble', at: below(event) } })}
      >
        <Icon name={hasQuorum(quorum) ? 'hexagon' : 'warning'} size={13} />
        <b>
          {strings.controlPlane.names[mode]} {quorumStatusOf(strings, quorum, mode).short}
        </b>
        <span>· Kafka {mode === 'kraft' ? '4.4' : '3.9'}</span>
        <Icon name="chevronDown" size={12} />
      </button>
    </span>
  );
}
