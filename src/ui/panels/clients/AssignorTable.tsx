import { useMemo } from 'react';
import type { GroupView } from '../../../projection/groups-view.ts';
import { compareAssignors } from '../../../projection/groups/compare-assignors.ts';
import { usePlayground, usePanelStrings } from '../../context/playground-context.tsx';
import { useAlterGroup } from './use-alter-group.ts';
import { useGuard } from '../../components/use-guard.ts';

/**
 * Compares the four assignors on this group by balance and by movement when a member joins or leaves. Clicking one
 * applies it to all members.
 */
export function AssignorTable({ group }: { readonly group: GroupView }) {
  const guard = useGuard();
  const strings = usePanelStrings();
  const alter = useAlterGroup(group.groupId);
  const topics = usePlayground((state) => state.view.topics);
  const { members, offsets } = group;
  const rows = useMemo(
    () => (members.length === 0 || offsets.length === 0 ? [] : compareAssignors(group, topics)),
    [group, topics, members, offsets],
  );
  const { clients } = strings;
  if (rows.length === 0) return null;
  return (
    <section className="sec">
      <h3>{clients.assignors}</h3>
      <table key={rows[0]?.spread.length} className="grid assignors" data-control={clients.assignor}>
        <thead>
          <tr>
            <th scope="col">{clients.assignor}</th>
            <th scope="col">{clients.spread}</th>
            <th scope="col">{clients.movedByJoin}</th>
            <th scope="col">{clients.movedByLeave}</th>
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => (
            <tr key={row.name}>
              <th scope="row">
                <button
                  type="button"
                  className="link mono"
                  aria-pressed={row.name === group.protocolName}
                  {...guard('clients')}
                  onClick={() => alter({ configs: { 'partition.assignment.strategy': row.strategy } })}
                >
                  {row.name}
                </button>
              </th>
              <td className="num">{row.spread.join(' ')}</td>
              <td className="num">{row.movedByJoin}</td>
              <td className="num">{row.movedByLeave ?? '–'}</td>
            </tr>
          ))}
        </tbody>
      </table>
      <p className="note">{clients.assignorsNote}</p>
    </section>
  );
}
