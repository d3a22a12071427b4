import type { GroupView } from '../../../projection/groups-view.ts';
import { otherProtocolChoice } from '../../context/other-choices.ts';
import { usePage, usePlayground, usePanelStrings } from '../../context/playground-context.tsx';
import { Icon } from '../../components/Icon.tsx';

/**
 * Shows whether a member or the coordinator (KIP-848) assigns partitions. The other protocol needs a new run, because
 * it is a broker setting.
 */
export function ProtocolSection({ protocol }: Pick<GroupView, 'protocol'>) {
  const { playground } = usePage();
  const { clients } = usePanelStrings();
  const isOurs = usePlayground(
    (state) => state.status?.scenarios.some((one) => one.name === state.view.run.scenario) === true,
  );
  const playOther = (): void => playground.openScenario(otherProtocolChoice(playground.store.getState(), protocol));
  return (
    <section className="sec">
      <h3>{clients.whoAssigns}</h3>
      <p className="note">{clients.assignedBy[protocol]}</p>
      {isOurs ? (
        <button type="button" className="btn" onClick={playOther}>
          <Icon name="play" size={13} />
          {clients.playOtherProtocol[protocol]}
        </button>
      ) : null}
    </section>
  );
}
