import { Menu } from '@base-ui/react/menu';
import { useId, useState } from 'react';
import { usePlayground, usePanelStrings } from '../context/playground-context.tsx';
import { termsOf } from '../glossary/machine-terms.ts';

/**
 * Lists a machine's terms for keyboard and touch users, and defines the focused one. All definitions share one area to
 * avoid layout shift.
 */
export function MachineTerms({ host }: { readonly host: string }) {
  const id = useId();
  const explanations = usePanelStrings().definitions;
  const terms = usePlayground((state) => termsOf(state.view, host));
  const [chosen, setChosen] = useState(terms[0]);
  return (
    <>
      <Menu.RadioGroup className="cables" role="presentation" value={chosen}>
        {terms.map((term) => (
          <Menu.RadioItem
            key={term}
            value={term}
            aria-describedby={id + term}

            className="peer-chip"
            onFocus={() => setChosen(term)}
            onClick={() => setChosen(term)}
          >
            {explanations[term].name}
          </Menu.RadioItem>
        ))}
      </Menu.RadioGroup>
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
