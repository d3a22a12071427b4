import { useId, useState } from 'react';
import { usePlayground } from '../context/playground-context.tsx';
import { termsOf } from '../glossary/machine-terms.ts';
import { explanationsIn } from '../glossary/TermCard.tsx';

/** The terms that are written on a machine, for keyboard and finger: the one that has the focus is explained. All meanings share one place, so nothing moves. */
export function MachineTerms({ host }: { readonly host: string }) {
  const id = useId();
  const explanations = usePlayground((state) => explanationsIn(state.preferences.language));
  const terms = usePlayground((state) => termsOf(state.view, host));
  const [chosen, setChosen] = useState(terms[0]);
  return (
    <>
      <div className="cables" role="presentation">
        {terms.map((term) => (
          <button
            key={term}
            type="button"
            role="menuitemradio"
            aria-checked={term === chosen}
            aria-describedby={id + term}
            tabIndex={-1}
            className="cable-chip"
            onFocus={() => setChosen(term)}
            onClick={() => setChosen(term)}
          >
            {explanations[term].name}
          </button>
        ))}
      </div>
      <div className="menu-meanings" aria-hidden="true">
        {terms.map((term) => (
          <p key={term} id={id + term} className={term === chosen ? 'chosen' : undefined}>
            {explanations[term].text}
          </p>
        ))}
      </div>
    </>
  );
}
