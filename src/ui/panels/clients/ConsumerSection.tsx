import { consumerLagOf } from '../../../projection/leading-replica.ts';
import { setUiState } from '../../../app/store/playground-store.ts';
import { usePage, usePlayground, usePanelStrings } from '../../context/playground-context.tsx';
import { Icon } from '../../components/Icon.tsx';
import { LagSection } from './LagSection.tsx';
import { WhyButton } from '../why/WhyButton.tsx';
import { LastReadSection } from './LastReadSection.tsx';
import { highWatermarkOf } from '../../../projection/committed.ts';
import { StartFailure } from '../../components/StartFailure.tsx';
import { useGuard } from '../../components/use-guard.ts';

/** Shows a consumer that assigns its own partitions, or a share consumer. */
export function ConsumerSection({ host }: { readonly host: string }) {
  const guard = useGuard();
  const { playground } = usePage();
  const strings = usePanelStrings();
  const consumer = usePlayground((state) => state.view.consumers.find((row) => row.host === host));
  const brokers = usePlayground((state) => state.view.brokers);
  const partitions = usePlayground((state) => state.view.partitions);
  const commits = usePlayground((state) => state.view.commits);
  if (consumer === undefined) return null;
  const { clients, stage, details } = strings;
  const heading = (
    <h3 className="f15">
      {host}
      <small>{stage.processes[consumer.process]}</small>
      <WhyButton question={{ kind: 'machine', host }} about={host} />
    </h3>
  );
  if (consumer.share !== undefined)
    return (
      <section className="sec">
        {heading}
        <StartFailure host={host} />
        <p>{stage.partitions.group.shareName(consumer.share.spec.group)}</p>
        <p className="dim">{stage.partitions.group.shareNote}</p>
      </section>
    );
  return (
    <>
      <section className="sec">
        {heading}
        <StartFailure host={host} />
        <p className="dim">{clients.withoutGroup}</p>
        <table className="grid">
          <thead>
            <tr>
              <th scope="col">{strings.dialog.partition}</th>
              <th scope="col" className="num">
                {details.position}
              </th>
              <th scope="col" className="num">
                HW
              </th>
              <th scope="col" className="num">
                {stage.unread}
              </th>
            </tr>
          </thead>
          <tbody>
            {consumer.positions.map((row) => (
              <tr key={row.key}>
                <th scope="row" className="mono">
                  {row.key}
                </th>
                <td className="num">{row.position ?? '–'}</td>
                <td className="num">
                  {row.position === null ? '–' : highWatermarkOf({ brokers, partitions, commits }, row.key)}
                </td>
                <td className="num">
                  {row.position === null
                    ? '–'
                    : consumerLagOf({ brokers, partitions, commits, groups: [] }, consumer, row.key)}
                </td>
              </tr>
            ))}
          </tbody>
        </table>
        <div className="actions">
          <button
            type="button"
            className="btn"
            {...guard('clients')}
            onClick={() => setUiState(playground.store, { dialog: 'addConsumer' })}
          >
            <Icon name="plus" size={12} />
            {stage.consumer}
          </button>
        </div>
      </section>
      <LastReadSection hosts={[host]} />
      <LagSection reader={{ kind: 'consumer', host, partitions: consumer.positions.map((row) => row.key) }} />
    </>
  );
}
