import type { GroupMemberView, GroupView } from '../../../projection/groups-view.ts';
import type { ConsumerView } from '../../../projection/machines-view.ts';
import { usePlayground, usePanelStrings } from '../../context/playground-context.tsx';
import { Icon } from '../../components/Icon.tsx';
import type { PanelDictionary } from '../../i18n/panel-strings-en.ts';
import { WhyButton } from '../why/WhyButton.tsx';
import { useSend } from '../../menus/use-send.ts';
import { useGuard } from '../../components/use-guard.ts';

/** Lists the group's consumers with their assignments according to the coordinator. */
export function Members({ groupId, group }: { readonly groupId: string; readonly group: GroupView | null }) {
  const strings = usePanelStrings();
  const consumers = usePlayground((state) => state.view.consumers);
  const own = consumers.filter((row) => row.group === groupId);
  if (own.length === 0) return <p className="note">{strings.clients.noMembers}</p>;
  return (
    <ul className="stack members" aria-label={strings.clients.members}>
      {own.map((consumer) => (
        <Member key={consumer.host} consumer={consumer} group={group} />
      ))}
    </ul>
  );
}

/** Returns whether a partition is between owners, as happens in a cooperative rebalance. */
function isHandingOver({ offsets }: GroupView): boolean {
  const read = new Set(offsets.filter((offset) => offset.memberId !== null).map((offset) => offset.topic));
  return offsets.some((offset) => offset.memberId === null && read.has(offset.topic));
}

/** Explains why a member has no partitions. */
function unassignedReason(
  { waits, handedOver, idle }: PanelDictionary['clients'],
  { waitsFor }: GroupMemberView,
  group: GroupView | null,
): string {
  if (waitsFor !== null) return waits[waitsFor];
  if (group?.state !== 'Stable') return waits.assignment;
  return isHandingOver(group) ? handedOver : idle;
}

function Member({ consumer, group }: { readonly consumer: ConsumerView; readonly group: GroupView | null }) {
  const guard = useGuard();
  const strings = usePanelStrings();
  const send = useSend();
  const { clients, menu, stage } = strings;
  const { host, process, application, processor } = consumer;
  const member = group?.members.find((row) => row.host === host) ?? null;
  const runs = process === 'running' || process === 'paused';
  const assignment = member?.assignment ?? [];
  const activity =
    processor === undefined ? clients.application[application.status] : stage.processorSteps[processor.step];
  const joins = runs && processor?.step !== 'starting' && processor?.step !== 'fenced';
  const lagOf = (key: string): number => group?.offsets.find((offset) => offset.key === key)?.lag ?? 0;
  return (
    <li className={runs ? undefined : 'down'}>
      <div className="member-head">
        <b>{host}</b>
        <span className="dim">
          {runs
            ? application.isPaused
              ? clients.isPaused
              : activity
            : member === null
              ? stage.processes[process]
              : clients.sessionRuns}
        </span>
        <span className="spacer" />
        <WhyButton question={{ kind: 'machine', host }} about={host} />
        <button
          type="button"
          className="btn icon small"
          disabled={!runs || application.status === 'closing'}
          aria-label={`${application.isPaused ? clients.resume : clients.pause} ${host}`}
          title={application.isPaused ? clients.resumeHint : clients.pauseHint}
          {...guard('clients')}
          onClick={() => send([{ type: application.isPaused ? 'resumeConsumer' : 'pauseConsumer', client: host }])}
        >
          <Icon name={application.isPaused ? 'play' : 'pause'} size={11} />
        </button>
        <button
          type="button"
          className="btn icon small"
          aria-label={`${runs ? menu.kill : menu.start} ${host}`}
          title={runs ? clients.killHint : menu.startHint}
          {...guard(runs ? 'kill' : 'start')}
          onClick={() => send([{ type: runs ? 'killProcess' : 'start', machine: host }])}
        >
          <Icon name={runs ? 'cross' : 'power'} size={11} />
        </button>
      </div>
      <div key={[assignment, member?.waitsFor, member?.isLeader, group?.state].join()} className="owned">
        {assignment.map((key) => (
          <span key={key} className="owned-partition mono">
            {key}
            <small className={lagOf(key) > 0 ? undefined : 'none'} title={clients.lagOf(key, lagOf(key))}>
              {clients.lagShort(lagOf(key))}
            </small>
          </span>
        ))}
        {assignment.length > 0 ? null : (
          <span className="idle">
            {member === null ? (joins ? clients.joins : clients.notJoined) : unassignedReason(clients, member, group)}
          </span>
        )}
        {member?.isLeader === true ? <span className="chip">{clients.assigns}</span> : null}
      </div>
    </li>
  );
}
