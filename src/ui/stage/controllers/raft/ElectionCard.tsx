import { memo, type ReactNode } from 'react';
import { grantedCountOf, majorityOf, type Ballot, type ElectionView } from '../../../../projection/quorum/raft-view.ts';
import { canElectQuorumLeader } from '../../../../projection/story/narration/server-progress.ts';
import { hasQuorum, voterCountOf, type View } from '../../../../projection/view.ts';
import { Icon } from '../../../components/Icon.tsx';
import { usePanelStrings, usePlayground } from '../../../context/playground-context.tsx';
import type { PanelDictionary } from '../../../i18n/panel-strings-en.ts';
import type { Rect } from '../../../layout/geometry.ts';
import { useSubject } from '../../shared/use-subject.ts';
import { boxStyle } from '../../simple/box-style.ts';

type Strings = PanelDictionary['controllers']['election'];

interface ElectionCardProps {
  readonly box: Rect;
  readonly election: ElectionView | null;
  /** Whether each voter has a row, and not a column. */
  readonly isUpright: boolean;
  /** Whether the winner has yet to commit the first record of its epoch. */
  readonly isStarting: boolean;
}

/** One round of one candidate, with a ballot for each voter. */
interface Round {
  readonly name: string;
  readonly candidateId: number;
  readonly kind: 'preVote' | 'vote';
  readonly ballots: readonly Ballot[] | null;
}

/** Shows the pre-votes and votes that have reached the candidates, and how many a majority needs. */
export const ElectionCard = memo(function ElectionCard({ box, election, isUpright, isStarting }: ElectionCardProps) {
  const strings = usePanelStrings().controllers.election;
  const subject = useSubject({ kind: 'election' });
  const note = usePlayground(({ view }) => noteOf(view, isStarting, strings));
  const title = election === null ? strings.none : strings.title(election.epoch);
  const ids = election?.candidates.map(({ id }) => id) ?? [];
  return (
    <section
      className={`control-card election ${isUpright ? 'upright' : 'flat'}`}
      style={boxStyle(box)}
      aria-label={title}
      data-subject={subject}
      data-stage={election?.stage}
    >
      <h3>{title}</h3>
      {election === null ? null : (
        <>
          <p className="control-note candidates">
            {election.stage === 'won' ? strings.winner(ids) : strings.candidates(ids)}
          </p>
          <BallotTable election={election} isUpright={isUpright} />
          <p className="ballot-count">
            <span className="control-figure">
              {strings.count(Math.max(...election.candidates.map(grantedCountOf)), election.voterIds.length)}
            </span>{' '}
            <b>
              {election.stage === 'won' || election.stage === 'split'
                ? strings[election.stage]
                : strings.needs(majorityOf(election.voterIds.length))}
            </b>
          </p>
        </>
      )}
      {election === null || (isUpright && election.voterIds.length <= 3) ? (
        <p className="control-note">{note}</p>
      ) : null}
    </section>
  );
});

function noteOf(view: View, isStarting: boolean, strings: Strings): string {
  if (!hasQuorum(view.quorum) && !canElectQuorumLeader(view)) return strings.noMajority;
  if (!hasQuorum(view.quorum)) return isStarting ? strings.starting : strings.frozen;
  return strings.tolerates(view.quorum.inQuorumCount - majorityOf(voterCountOf(view.quorum)));
}

/** One candidate has its two rounds. Several have one each, so that a split vote can be seen. */
function roundsOf({ candidates, stage }: ElectionView, strings: Strings): readonly Round[] {
  const [only] = candidates;
  if (only === undefined || candidates.length > 1) {
    const kind = stage === 'preVote' ? 'preVote' : 'vote';
    return candidates.map(({ id, preVotes, votes }) => ({
      name: strings.for[kind](id),
      candidateId: id,
      kind,
      ballots: votes ?? preVotes,
    }));
  }
  const vote: Round = { name: strings.vote, candidateId: only.id, kind: 'vote', ballots: only.votes };
  return only.preVotes === null
    ? [vote]
    : [{ ...vote, name: strings.preVote, kind: 'preVote', ballots: only.preVotes }, vote];
}

function BallotTable({
  election,
  isUpright,
}: Pick<ElectionCardProps, 'isUpright'> & { readonly election: ElectionView }) {
  const strings = usePanelStrings().controllers.election;
  const { voterIds } = election;
  // The candidates with the most votes are the ones that can still win.
  const candidates = election.candidates.toSorted((a, b) => grantedCountOf(b) - grantedCountOf(a)).slice(0, 2);
  const rounds = roundsOf({ ...election, candidates: candidates.toSorted((a, b) => a.id - b.id) }, strings);
  const cell = ({ candidateId, kind, ballots }: Round, i: number): ReactNode => {
    const ballot = ballots?.[i];
    return (
      <td
        key={`${candidateId} ${kind} ${i}`}
        className={ballot}
        data-ballot={ballot && `${kind} ${candidateId} ${voterIds[i]} ${ballot}`}
      >
        {ballot === undefined ? null : (
          <span role="img" aria-label={strings.ballots[ballot]} title={strings.ballots[ballot]}>
            <Icon name={BALLOT_ICONS[ballot]} size={13} />
          </span>
        )}
      </td>
    );
  };
  const heads = isUpright ? rounds.map(({ name }) => name) : voterIds;
  const rows = isUpright
    ? voterIds.map((id, i) => ({ head: id, cells: rounds.map((round) => cell(round, i)) }))
    : rounds.map((round) => ({ head: round.name, cells: voterIds.map((_, i) => cell(round, i)) }));
  return (
    <table>
      <thead>
        <tr>
          <th scope="col">{strings.voter}</th>
          {heads.map((head) => (
            <th key={head} scope="col">
              {head}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map(({ head, cells }) => (
          <tr key={head}>
            <th scope="row">{head}</th>
            {cells}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

const BALLOT_ICONS = { granted: 'check', rejected: 'cross', awaited: 'hourglass', silent: 'minus' } as const;
