import { useState } from 'react';
import { Fold } from '../subject/OverviewParts.tsx';
import { usePanelStrings, usePlayground } from '../context/playground-context.tsx';

/** Lists the invariants, and says whether each holds. */
function InvariantList() {
  const strings = usePanelStrings();
  const invariants = usePlayground((state) => state.view.invariants);
  const { claims, allowedLoss, oldBugLoss } = strings.invariants;
  const isSound = invariants.every((row) => row.holds);
  const lossNote = usePlayground(({ view }) =>
    isSound && view.lostRecordCount > 0 ? (view.hasLostToOldBug ? oldBugLoss : allowedLoss) : null,
  );
  return (
    <>
      <p className="note">{lossNote ?? strings.header.invariantsHint}</p>
      <ul className="plain-list lights">
        {invariants.map((row) => (
          <li key={row.id} className={row.holds ? 'holds' : 'broken'}>
            <span title={row.id}>{claims[row.id]}</span>
            <b>{row.holds ? strings.panel.holds : strings.panel.broken}</b>
            {row.detail === '' ? null : <p>{row.detail}</p>}
          </li>
        ))}
      </ul>
    </>
  );
}

/** The invariants as a folded section, which starts open if one is violated or records were lost. */
export function InvariantsFold() {
  const { panel, header } = usePanelStrings();
  const count = usePlayground(({ view }) => view.invariants.length);
  const holding = usePlayground(({ view }) => view.invariants.filter(({ holds }) => holds).length);
  // A later loss does not expand the section, because that would push the following ones down.
  const [cameWithLoss] = useState(usePlayground(({ view }) => view.lostRecordCount > 0));
  return (
    <Fold
      title={panel.invariants}
      note={header.invariantsShort(holding, count)}
      section="checks"
      startsOpen={holding < count || cameWithLoss}
    >
      <div className="sec invariants">
        <InvariantList />
      </div>
    </Fold>
  );
}
